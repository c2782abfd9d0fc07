package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.internal.node.NodeInstance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Answers a peer that is far behind in parts, each of which is an ordinary {@link Update}.
 *
 * <p>A part is a stretch of this node's log, and claims what this node knew at its end. So the peer
 * passes through states that this node has had, and any node can take over after any part. A selection
 * of the current versions would not do: it would claim replaced writes without their successors.
 * Only all of them at once will, and they are sent instead of a log that is mostly replaced.
 */
final class CatchUp {
  /** The size of a part, unless a single update of the log is larger. */
  static final int MAX_CHARACTERS = 1_000_000;

  /** Half of what a message between processes may have, because sizes are estimates. */
  private static final int MAX_BYTES_AT_ONCE = 8 << 20;

  /** A peer asks much more often. To repeat a part each time would leave no time for clients. */
  private static final Duration RESEND_AFTER = Duration.ofMillis(500);

  /** The last part that a peer was sent: its end in the log, and the writes up to there. */
  private record Progress(long index, VersionVector known, Duration sentAt) {}

  private final ActiveActiveNode replica;
  private final NodeInstance node;
  private final Function<Update, List<Version>> validVersions;

  // Volatile: without it, a part is looked for from the beginning of the log.
  private final SortedMap<String, Progress> progress = new TreeMap<>(); // by peer

  CatchUp(ActiveActiveNode replica, Function<Update, List<Version>> validVersions) {
    this.replica = replica;
    this.node = EngineAccess.of(replica);
    this.validVersions = validVersions;
  }

  // The sender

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
        || replica.versionsUnknownTo(since).anyMatch(version -> {
          characters[0] += UpdateRecords.characters(version);
          return characters[0] > MAX_CHARACTERS;
        });
  }

  /** The part for a peer that knows these writes; empty while the last one may be in flight. */
  Optional<Update> nextPart(String peer, VersionVector since, VersionVector known) {
    if (isInFlight(peer, since)) {
      return Optional.empty();
    } else if (!isMostlyReplaced(since, known)) {
      return Optional.of(stretchOfLog(peer, since));
    }
    progress.put(peer, new Progress(replica.log().lastIndex(), known, node.now()));
    return Optional.of(new Update(since, replica.versionsUnknownTo(since).toList(), known));
  }

  /** True if less than half of the missing writes are still current, and those fit one message. */
  private boolean isMostlyReplaced(VersionVector since, VersionVector known) {
    long writes = known.numbers().keySet().stream()
        .mapToLong(writer -> Math.max(0, known.last(writer) - since.last(writer)))
        .sum();
    long[] current = {0};
    long[] characters = {0};
    boolean areFew = replica.versionsUnknownTo(since).allMatch(version -> {
      characters[0] += UpdateRecords.characters(version);
      return 2 * ++current[0] < writes && characters[0] <= MAX_BYTES_AT_ONCE;
    });
    return areFew
        && replica.versionsUnknownTo(since).mapToLong(CatchUp::maxBytesOf).sum()
            <= MAX_BYTES_AT_ONCE;
  }

  /** In JSON, a character takes one byte if it is plain ASCII, and otherwise up to six. */
  private static long maxBytesOf(Version version) {
    String text = version.key() + version.value();
    return UpdateRecords.characters(version)
        + 5
            * text.chars()
                .filter(it -> it < ' ' || it > '~' || it == '"' || it == '\\')
                .count();
  }

  private Update stretchOfLog(String peer, VersionVector since) {
    Log<Update> log = replica.log();
    Progress last = progress.get(peer);
    long index = last != null && since.contains(last.known()) ? last.index() : 0;
    List<Version> versions = new ArrayList<>();
    VersionVector known = since;
    long characters = 0;
    while (index < log.lastIndex()) {
      Update next = log.get(index + 1);
      List<Version> unknown = validVersions.apply(next).stream()
          .filter(it -> !since.contains(it.dot()))
          .toList();
      characters += charactersOf(unknown);
      if (characters > MAX_CHARACTERS && !known.equals(since) && endsUpdate(log.get(index))) {
        break;
      }
      versions.addAll(unknown);
      known = known.merge(next.known());
      index++;
    }
    progress.put(peer, new Progress(index, known, node.now()));
    return new Update(since, List.copyOf(versions), known);
  }

  /** Of an update in {@linkplain UpdateRecords several records}, only the last claims writes. */
  private static boolean endsUpdate(Update record) {
    return !record.known().equals(VersionVector.EMPTY);
  }

  private boolean isInFlight(String peer, VersionVector since) {
    Progress last = progress.get(peer);
    return last != null
        && node.now().minus(last.sentAt()).compareTo(RESEND_AFTER) < 0
        && !since.contains(last.known());
  }

  // The receiver

  /** A large update is probably a part, and the next one need not wait for the regular sync. */
  void askForMoreIfLarge(String peer, Update accepted, VersionVector known) {
    if (charactersOf(accepted.versions()) > MAX_CHARACTERS / 2) {
      node.send(peer, new Sync(known));
    }
  }

  private static long charactersOf(List<Version> versions) {
    return versions.stream().mapToLong(UpdateRecords::characters).sum();
  }
}
