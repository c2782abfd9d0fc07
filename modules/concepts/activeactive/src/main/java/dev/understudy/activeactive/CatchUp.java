package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.protocol.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers a peer that is far behind in parts, each of which is an {@link Update}.
 *
 * <p>The parts are the versions that this node had when the transfer began, in the order of their dots.
 * Each claims the writes up to its last dot, so the peer's next sync says where to go on. That includes
 * replaced writes whose successors are in a later part. So a part names the goal of the transfer, and
 * the peer's {@link PartBuffer} applies nothing before that is reached.
 */
final class CatchUp {
  /** The size of a part, unless a single version is larger. */
  static final int MAX_CHARACTERS = 1_000_000;

  /** A peer asks much more often. To repeat a part each time would leave no time for clients. */
  private static final Duration RESEND_AFTER = Duration.ofMillis(500);

  /** A transfer holds versions that may be replaced by now, so it ends if the peer gets no further. */
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The dot of the version that carries the goal. No write has the number 0, so every node counts it as
   * known. That lets release 1.6.0 take a part as an ordinary update.
   */
  private static final Dot GOAL = new Dot("goal", 0);

  /** The versions that take a peer from the writes {@code since} to the writes {@code goal}. */
  private record Transfer(VersionVector since, List<Version> versions, VersionVector goal) {}

  /** What the last part has claimed. */
  private record Progress(VersionVector claimed, Duration sentAt) {}

  private final ActiveActiveNode replica;
  private final NodeAccess node;

  // Volatile: after a restart, the next sync begins another transfer.
  private final SortedMap<String, Transfer> transfers = new TreeMap<>(); // by peer
  private final SortedMap<String, Progress> progress = new TreeMap<>(); // by peer

  CatchUp(ActiveActiveNode replica) {
    this.replica = replica;
    this.node = NodeAccess.of(replica);
  }

  /**
   * True if the peer misses too much for one answer. It reads only as many versions as fit. Anybody
   * but a member, such as a backup, asks only once, and so gets everything.
   */
  boolean needsParts(String peer, VersionVector since) {
    if (!node.peers().contains(peer)) {
      return false;
    }
    long[] characters = {0};
    return isInFlight(peer, since)
        || replica.index.unknownTo(since).anyMatch(version -> {
          characters[0] += UpdateRecords.characters(version);
          return characters[0] > MAX_CHARACTERS;
        });
  }

  /** The part for a peer that knows these writes; empty while the last one may be in flight. */
  Optional<Update> nextPart(String peer, VersionVector since) {
    if (isInFlight(peer, since)) {
      return Optional.empty();
    }
    Transfer transfer = transfers.get(peer);
    if (transfer == null || !since.contains(transfer.since()) || since.contains(transfer.goal())) {
      transfer = beginTransfer(since);
      keep(peer, transfer);
    } else if (since.contains(progress.get(peer).claimed())) {
      keep(peer, transfer);
    }
    Update part = partOf(transfer, since);
    progress.put(peer, new Progress(part.known(), node.now()));
    return Optional.of(part);
  }

  /** A version that is here but not yet known cannot be claimed, so it goes into the last part. */
  private Transfer beginTransfer(VersionVector since) {
    VersionVector goal = replica.known();
    Comparator<Version> knownFirst = Comparator.comparing(version -> !goal.contains(version.dot()));
    return new Transfer(since, replica.index.unknownTo(since).sorted(knownFirst).toList(), goal);
  }

  private void keep(String peer, Transfer transfer) {
    transfers.put(peer, transfer);
    node.setTimer("transfer to " + peer, TRANSFER_TIMEOUT, () -> transfers.remove(peer));
  }

  private static Update partOf(Transfer transfer, VersionVector since) {
    List<Version> versions = new ArrayList<>();
    SortedMap<String, Long> claimed = new TreeMap<>(since.numbers());
    long characters = 0;
    for (Version version : transfer.versions()) {
      Dot dot = version.dot();
      if (since.contains(dot)) {
        continue;
      }
      characters += UpdateRecords.characters(version);
      if (characters > MAX_CHARACTERS && !versions.isEmpty() && transfer.goal().contains(dot)) {
        versions.add(new Version("", null, GOAL, transfer.goal(), 0, HybridTime.ZERO));
        return new Update(since, List.copyOf(versions), new VersionVector(claimed));
      }
      versions.add(version);
      claimed.put(dot.replica(), dot.number());
    }
    return new Update(since, List.copyOf(versions), transfer.goal());
  }

  /** Empty for the last part, and for an update that is no part. */
  static Optional<VersionVector> goalOf(Update update) {
    return update.versions().stream()
        .filter(version -> version.dot().equals(GOAL))
        .map(Version::seen)
        .findFirst();
  }

  private boolean isInFlight(String peer, VersionVector since) {
    Progress last = progress.get(peer);
    return last != null
        && node.now().minus(last.sentAt()).compareTo(RESEND_AFTER) < 0
        && !since.contains(last.claimed());
  }
}
