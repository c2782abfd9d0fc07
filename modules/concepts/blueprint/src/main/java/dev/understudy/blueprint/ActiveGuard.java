package dev.understudy.blueprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.HybridTime;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The {@link LineageGuard} of a member without a leader, and its restore. The lineage is a replica in
 * the member's version vector, so each request for versions has it.
 */
final class ActiveGuard extends LineageGuard {
  /** The replica in the dots of restored values. That of a member has a slash in its name. */
  static final String RESTORED = "backup";

  private static final String LINEAGE = Lineage.CLIENT + " ";

  /** How long after its start a member lets clients wait for the values of its backup. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private final Supplier<VersionVector> known;
  private final Consumer<Update> store;
  private List<Entry> restored;
  private Duration waitsUntil;
  private final Set<String> peersWithoutMore = new TreeSet<>(); // volatile: of the backup's values
  private boolean hasMetPeer; // volatile: one with the same lineage, since the start

  ActiveGuard(ActiveReplica member, Supplier<VersionVector> known, Consumer<Update> store) {
    super(EngineAccess.of(member));
    this.known = known;
    this.store = store;
  }

  /** A member that lost its disk asks its peers first: the backup has keys that were deleted since. */
  void start(List<Entry> restored) {
    this.restored = restored;
    waitsUntil = node.now().plus(MAX_WAIT);
    start(restored, !known.get().equals(VersionVector.EMPTY), () -> {
      if (!restored.isEmpty() && !own().isBackup()) {
        adopt(Lineage.of(restored));
      }
      if (node.disk() == 1 || node.peers().isEmpty()) {
        restore();
      }
    });
  }

  /** True if these writes began with a backup, and lack some of its values. */
  static boolean lacksValues(VersionVector writes) {
    return writes.last(RESTORED) < lineageIn(writes).entries() - 1;
  }

  /** If all members have lost their disks, nobody can give the values, and each needs the backup. */
  private void restoreIfNobodyCan(String peer, VersionVector ofPeer) {
    if (!restored.isEmpty()
        && lacksValues(known.get())
        && ofPeer.last(RESTORED) <= known.get().last(RESTORED)
        && peersWithoutMore.add(peer)
        && peersWithoutMore.containsAll(node.peers())) {
      restore();
    }
  }

  /** Goes on after the values that the log has, so a restart brings nothing back. */
  private void restore() {
    List<Command.Put> values = restored.stream()
        .skip(1)
        .map(entry -> (Command.Put) entry.request().command())
        .toList();
    int done = (int) known.get().last(RESTORED);
    VersionVector mark = done < values.size() ? markOf(values) : VersionVector.EMPTY;
    for (; done < values.size(); done++) {
      Version version = restoredVersion(values.get(done), done + 1, mark);
      store.accept(new Update(
          VersionVector.EMPTY, List.of(version), VersionVector.EMPTY.with(version.dot())));
    }
  }

  /** A write that is named after the backup's content. A context of a restored value has seen it. */
  private static VersionVector markOf(List<Command.Put> values) {
    CRC32C checksum = new CRC32C();
    values.forEach(put -> checksum.update((put.key() + "\0" + put.value() + "\0").getBytes(UTF_8)));
    return VersionVector.EMPTY.with(new Dot(RESTORED + "+" + checksum.getValue(), 1));
  }

  /** All members give it the same dot, so it is no conflict, and any write is later. */
  static Version restoredVersion(Command.Put put, long number, VersionVector seen) {
    Dot dot = new Dot(RESTORED, number);
    return new Version(put.key(), put.value(), dot, seen, Long.MIN_VALUE, HybridTime.ZERO);
  }

  static boolean isLineage(String replica) {
    return replica.startsWith(LINEAGE);
  }

  static Lineage lineageIn(VersionVector writes) {
    return writes.numbers().entrySet().stream()
        .filter(replica -> isLineage(replica.getKey()))
        .map(it -> new Lineage(it.getKey().substring(LINEAGE.length()), it.getValue()))
        .findFirst()
        .orElse(Lineage.NONE);
  }

  @Override
  Lineage own() {
    return lineageIn(known.get());
  }

  private void adopt(Lineage lineage) {
    Dot mark = new Dot(LINEAGE + lineage.backup(), lineage.entries());
    store.accept(new Update(VersionVector.EMPTY, List.of(), VersionVector.EMPTY.with(mark)));
  }

  @Override
  boolean isServing() {
    return hasMetPeer;
  }

  @Override
  public Object inbound(String from, Object message) {
    if (message instanceof Sync sync && node.peers().contains(from)) {
      if (!lineageIn(sync.known()).equals(own())) {
        onOtherLineage(from, sync.known());
        return null;
      }
      hasMetPeer = true;
      restoreIfNobodyCan(from, sync.known());
    }
    if (message instanceof Request
        && node.now().compareTo(waitsUntil) < 0
        && lacksValues(known.get())) {
      return null; // the client asks again
    }
    if (message instanceof Update update) {
      if (!lineageIn(update.since()).equals(own())) {
        return null; // it answers a request from before this member had its lineage
      } else if (!lineageIn(update.known()).equals(own())) {
        onConflict(from, lineageIn(update.known()), false); // release 1.6.0 answers anybody
        return null;
      }
    }
    return message;
  }

  /**
   * A peer without a lineage decides for itself, when it is asked for versions. If it has lost its
   * disk, it may have taken writes before it reached a member with data. These belong to the cluster.
   */
  private void onOtherLineage(String peer, VersionVector ofPeer) {
    Lineage theirs = lineageIn(ofPeer);
    if (!theirs.isBackup()) {
      return;
    }
    VersionVector own = known.get();
    boolean isRejoining = node.disk() > 1 && !own().isBackup() && own.last(RESTORED) == 0;
    boolean hasAllValues = ofPeer.last(RESTORED) == theirs.entries() - 1;
    if (own.equals(VersionVector.EMPTY) || (isRejoining && hasAllValues)) {
      adopt(theirs);
    } else if (!isRejoining || hasMetPeer) {
      ask(peer);
    }
  }
}
