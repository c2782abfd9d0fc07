package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveNode.TooFarAhead;
import dev.understudy.activeactive.ActiveActiveNode.Withdrawn;
import dev.understudy.cluster.protocol.NodeAccess;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the time of a clock that is too far ahead from spreading, and takes it back.
 *
 * <p>Peers refuse the versions of a node whose clock is too far ahead. From the moment that the node
 * can know this, it refuses writes. Once its clock is set right, it withdraws those versions, and
 * writes their values again. {@link Reconciliation} then tells the peers.
 */
final class ClockRepair {
  private final ActiveActiveNode replica;
  private final NodeAccess node;
  private final HybridClock clock;

  // Durable.
  final SortedSet<Dot> withdrawn = new TreeSet<>();

  // Volatile.
  private long refused; // messages with a time too far ahead of the wall clock
  private final SortedMap<String, TooFarAhead> refusals = new TreeMap<>(); // current ones, by peer

  ClockRepair(ActiveActiveNode replica, HybridClock clock) {
    this.replica = replica;
    this.node = NodeAccess.of(replica);
    this.clock = clock;
  }

  void onStart() {
    node.load(Withdrawn.class).ifPresent(saved -> withdrawn.addAll(saved.writes()));
  }

  // Refusing

  /** False if the time that a client has seen is too far ahead, or that of this node. */
  boolean admitsWrite(HybridTime seen) {
    if (isTooFarAhead(seen) || isTooFarAhead(clock.latest()) || isRefusedByAll()) {
      refused++;
      return false;
    }
    return true;
  }

  /** False if a version is too far ahead. The peer is told, and the next sync asks for it again. */
  boolean admitsUpdate(String peer, Update update, VersionVector known) {
    List<Version> ahead = tooFarAhead(update.versions().stream());
    if (!ahead.isEmpty()) {
      refused++;
      node.send(peer, new TooFarAhead(ahead.getFirst().dot(), known));
    }
    return ahead.isEmpty();
  }

  long refused() {
    return refused;
  }

  // Being refused

  /** The node may withdraw versions on its own only if no peer has them. */
  void onTooFarAhead(String peer, TooFarAhead refusal) {
    refusals.put(peer, refusal);
    if (isRefusedByAll()
        && isTooFarAhead(clock.latest())
        && tooFarAhead(logged()).stream().noneMatch(this::hasSpread)) {
      rewind();
    }
  }

  /** A refusal ends when the peer has accepted that write after all. */
  void onSync(String peer, VersionVector known) {
    if (refusals.containsKey(peer) && known.contains(refusals.get(peer).write())) {
      refusals.remove(peer);
    }
  }

  private boolean isRefusedByAll() {
    return !refusals.isEmpty() && refusals.keySet().containsAll(node.peers());
  }

  private boolean hasSpread(Version version) {
    return refusals.values().stream().anyMatch(peer -> peer.known().contains(version.dot()));
  }

  // Withdrawing

  void rewind() {
    Stream<String> keys = logged().map(Version::key).distinct().sorted();
    List<Version> current = tooFarAhead(keys.flatMap(key -> replica.keptVersions(key).stream()));
    tooFarAhead(logged()).forEach(version -> withdrawn.add(version.dot()));
    replica.replayLog();
    current.forEach(version -> replica.write(version.key(), version.value(), version.seen()));
    node.save(new Withdrawn(List.copyOf(withdrawn))); // last, or a crash could lose the values
    refusals.clear();
  }

  /** Takes over the withdrawals of a peer, which has written the values again. */
  void withdraw(List<Dot> writes) {
    if (withdrawn.addAll(writes)) {
      node.save(new Withdrawn(List.copyOf(withdrawn)));
      replica.replayLog();
    }
  }

  /** The versions of an update that were not withdrawn. */
  List<Version> validVersions(Update update) {
    return withdrawn.isEmpty()
        ? update.versions()
        : update.versions().stream().filter(it -> !withdrawn.contains(it.dot())).toList();
  }

  /**
   * The versions whose times the clock needs, also if they were dropped: the latest one, and the latest
   * by the clock of a peer. If the first is withdrawn, its value is written again after the second.
   */
  Stream<Version> latestVersions() {
    String own = replica.replica();
    long ofPeers = logged()
        .filter(version -> !version.dot().replica().equals(own))
        .mapToLong(version -> version.time().millis())
        .reduce(Long.MIN_VALUE, Math::max);
    return Stream.of(logged(), logged().filter(version -> version.time().millis() <= ofPeers))
        .flatMap(versions -> versions.max(Comparator.comparing(Version::time)).stream())
        .distinct();
  }

  private Stream<Version> logged() {
    return replica.compaction.updates().flatMap(update -> validVersions(update).stream());
  }

  List<Version> tooFarAhead(Stream<Version> candidates) {
    return candidates.filter(version -> isTooFarAhead(version.time())).toList();
  }

  private boolean isTooFarAhead(HybridTime time) {
    return clock.isTooFarAhead(time, replica.millis());
  }
}
