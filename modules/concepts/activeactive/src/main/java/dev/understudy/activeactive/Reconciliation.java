package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.protocol.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the nodes agree again after {@link ClockRepair} has withdrawn versions.
 *
 * <p>A sync cannot do that, because it never sends a write that the peer knows. But a node may have
 * dropped that write for a version that is now withdrawn, and a peer may still keep a withdrawn version.
 * So each node that learns of a withdrawal offers all its versions to every peer, once.
 */
final class Reconciliation {
  private static final Duration RESEND_AFTER = Duration.ofMillis(500);

  /** Marks an update in the log whose versions count although their writes are known. */
  private static final VersionVector RECOVERED =
      new VersionVector(new TreeMap<>(Collections.singletonMap("recovered", 0L)));

  /** Some versions of a node that knows these writes. The peer answers with the receipt. */
  record Offer(
      List<Dot> withdrawn, VersionVector known, List<Version> versions, OfferReceipt receipt) {}

  /** The versions that a peer has taken since the sender knew of this number of withdrawals. */
  record OfferReceipt(int withdrawals, VersionVector taken, boolean isLast) {}

  /** Every peer has taken all versions since this number of withdrawals. */
  record Reconciled(int withdrawals) {}

  private final ActiveActiveNode replica;
  private final NodeAccess node;

  // Durable.
  private int reconciled;

  // Volatile: after a restart, the offers begin again.
  private final SortedMap<String, OfferReceipt> receipts = new TreeMap<>(); // by peer
  private final SortedMap<String, Duration> resendAt = new TreeMap<>(); // by peer

  Reconciliation(ActiveActiveNode replica) {
    this.replica = replica;
    this.node = NodeAccess.of(replica);
  }

  void onStart() {
    reconciled = node.load(Reconciled.class).map(Reconciled::withdrawals).orElse(0);
  }

  static boolean isRecovered(Update update) {
    return update.since().equals(RECOVERED);
  }

  // Offering

  /** An offer follows the answer to a sync, because the peer then knows all that this node knows. */
  void afterSync(String peer) {
    if (reconciled < withdrawals()
        && node.peers().contains(peer)
        && !receiptOf(peer).isLast()
        && node.now().compareTo(resendAt.getOrDefault(peer, Duration.ZERO)) >= 0) {
      resendAt.put(peer, node.now().plus(RESEND_AFTER));
      node.send(peer, offerAfter(receiptOf(peer).taken()));
    }
  }

  private Offer offerAfter(VersionVector taken) {
    Iterator<Version> rest = replica.index.unknownTo(taken).iterator();
    List<Version> versions = new ArrayList<>();
    VersionVector offered = taken;
    for (long characters = 0; characters < CatchUp.MAX_CHARACTERS && rest.hasNext(); ) {
      Version version = rest.next();
      versions.add(version);
      offered = offered.with(version.dot());
      characters += UpdateRecords.characters(version);
    }
    OfferReceipt receipt = new OfferReceipt(withdrawals(), offered, !rest.hasNext());
    return new Offer(
        List.copyOf(replica.clockRepair.withdrawn), replica.known(), versions, receipt);
  }

  void onReceipt(String peer, OfferReceipt receipt) {
    receipts.put(peer, receipt);
    resendAt.remove(peer);
    if (node.peers().stream().allMatch(one -> receiptOf(one).isLast())) {
      reconciled = withdrawals();
      node.save(new Reconciled(reconciled));
    }
  }

  /** A further withdrawal makes earlier receipts void. */
  private OfferReceipt receiptOf(String peer) {
    OfferReceipt last = receipts.get(peer);
    return last != null && last.withdrawals() == withdrawals()
        ? last
        : new OfferReceipt(withdrawals(), VersionVector.EMPTY, false);
  }

  private int withdrawals() {
    return replica.clockRepair.withdrawn.size();
  }

  // Taking

  void onOffer(String peer, Offer offer) {
    if (!replica.known().contains(offer.known())) {
      return; // this node may lack the writes that replace the withdrawn ones
    }
    replica.clockRepair.withdraw(offer.withdrawn());
    List<Version> missing = offer.versions().stream().filter(this::isMissing).toList();
    if (replica.clockRepair.tooFarAhead(missing.stream()).isEmpty()) {
      if (!missing.isEmpty()) {
        replica.acceptUpdate(new Update(RECOVERED, missing, replica.known()));
      }
      node.send(peer, offer.receipt());
    }
  }

  private boolean isMissing(Version version) {
    if (replica.index.has(version.dot()) || replica.clockRepair.withdrawn.contains(version.dot())) {
      return false;
    }
    Stream<Version> kept = replica.keptVersions(version.key()).stream();
    return replica
        .strategy
        .keep(Stream.concat(kept, Stream.of(version)).toList())
        .contains(version);
  }
}
