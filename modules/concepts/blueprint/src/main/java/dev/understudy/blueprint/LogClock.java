package dev.understudy.blueprint;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Commit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives each request that a leader logs its time. A link compares only the clock of whoever leads at
 * that moment, so a leader checks its own: it gives the time only if most witnesses agree. These are the
 * clocks of its peers, and its own clock as it was at the start or at the last backup. A write without
 * a time leaves the times of its link {@linkplain LinkEnd in doubt}.
 *
 * <p>Members compare clocks only in a cluster that has been backed up.
 */
final class LogClock {
  /** Clocks that differ by no more count as the same. */
  static final long MAX_SKEW_MILLIS = 100;

  private static final long NO_TIME = 0;
  private static final long INTERVAL_MILLIS = 500;
  private static final int FORMAT_LEVEL = 3; // of the two messages

  /** Asks for a peer's clock. The moment is that of the sender's monotonic clock. */
  record TimeRequest(long askedMillis) {}

  /** Answers a {@link TimeRequest}. */
  record TimeReply(long askedMillis, long epochMillis) {}

  /** How far a clock is ahead of this member's monotonic one: between two bounds, as messages take time. */
  private record Witness(long leastMillis, long mostMillis) {
    boolean agrees(long aheadMillis) {
      return aheadMillis >= leastMillis - MAX_SKEW_MILLIS
          && aheadMillis <= mostMillis + MAX_SKEW_MILLIS;
    }
  }

  private final NodeCore node;

  // Volatile: the monotonic clock begins again with each start.
  private final Map<String, Witness> witnesses = new TreeMap<>(); // by member
  private final Map<String, Long> askedMillis = new TreeMap<>(); // by peer
  private boolean isBackedUp;
  private boolean hadAgreedAtMark; // at the last one, before its own clock became the witness

  LogClock(NodeCore node) {
    this.node = node;
  }

  Handlers addTo(Handlers handlers) {
    return handlers
        .on(TimeRequest.class, this::onTimeRequest)
        .on(TimeReply.class, this::onTimeReply)
        .membersOnly(TimeRequest.class, TimeReply.class);
  }

  void start() {
    witnessOwnClock();
  }

  /** Call it with the log at the start, and with the entries that arrive. */
  void onEntries(List<Entry> entries) {
    isBackedUp = isBackedUp
        || entries.stream()
            .anyMatch(it -> it.request() != null && MemberReading.isMark(it.request()));
  }

  /** The request as a leader logs it. */
  Request dated(Request request) {
    if (MemberReading.isMark(request)) { // the link compares this time with that of the backups
      isBackedUp = true;
      hadAgreedAtMark = mostAgreeWith(epochMillis());
      return RecordingStore.dated(request, witnessOwnClock());
    }
    long millis = epochMillis();
    return RecordingStore.dated(request, mostAgreeWith(millis) ? millis : NO_TIME);
  }

  /**
   * A single server has no witness but the links. So the times since the link before are unchecked if its
   * clock has jumped, or if it has written in a start that neither link has seen.
   */
  boolean hasUncheckedTimes(Log<Entry> log, Request mark) {
    if (!node.peers().isEmpty()) {
      return false;
    }
    Set<Long> unseen = new TreeSet<>(); // the epochs of writes; each start has a new one
    for (long index = log.lastIndex(); index > 0; index--) {
      Entry entry = log.get(index);
      Request request = entry.request();
      if (request == null || isSame(request, mark)) {
        continue;
      }
      if (MemberReading.isMark(request)) {
        unseen.remove(entry.epoch());
        break;
      } else if (!request.command().isReadOnly()) {
        unseen.add(entry.epoch());
      }
    }
    boolean hasOwn = unseen.remove(log.get(log.lastIndex()).epoch());
    return !unseen.isEmpty() || (hasOwn && !hadAgreedAtMark);
  }

  /** The write as if its leader had doubted its clock. */
  static Commit withoutTime(Commit write) {
    return new Commit(NO_TIME, write.client(), write.sequence(), write.command());
  }

  private static boolean isSame(Request one, Request other) {
    return one.client().equals(other.client()) && one.sequence() == other.sequence();
  }

  private boolean mostAgreeWith(long epochMillis) {
    long ahead = epochMillis - monotonicMillis();
    int agreeing = 0;
    for (Witness witness : witnesses.values()) {
      agreeing += witness.agrees(ahead) ? 1 : 0;
    }
    return 2 * agreeing > witnesses.size();
  }

  /** Call it when a peer has answered this member, which leads or takes over. */
  void compareWith(String peer) {
    long now = monotonicMillis();
    Long last = askedMillis.get(peer);
    if (isBackedUp && (last == null || now - last >= INTERVAL_MILLIS) && knowsMessages(peer)) {
      askedMillis.put(peer, now);
      node.send(peer, new TimeRequest(now));
    }
  }

  private void onTimeRequest(String peer, TimeRequest request) {
    node.send(peer, new TimeReply(request.askedMillis(), epochMillis()));
  }

  /** A reply that took long would agree with almost any clock. */
  private void onTimeReply(String peer, TimeReply reply) {
    long now = monotonicMillis();
    long asked = reply.askedMillis();
    if (Objects.equals(askedMillis.get(peer), asked) && now - asked < INTERVAL_MILLIS) {
      witnesses.put(peer, new Witness(reply.epochMillis() - now, reply.epochMillis() - asked));
    }
  }

  private long witnessOwnClock() {
    long before = monotonicMillis();
    long millis = epochMillis();
    witnesses.put(node.self(), new Witness(millis - monotonicMillis(), millis - before));
    return millis;
  }

  private boolean knowsMessages(String peer) {
    return node.world()
        .placement()
        .map(it -> it.formatLevelOf(peer) >= FORMAT_LEVEL)
        .orElse(true);
  }

  private long epochMillis() {
    return node.machine().wallClock().millis();
  }

  private long monotonicMillis() {
    return node.now().toMillis();
  }
}
