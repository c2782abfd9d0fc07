package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last answer to each client, so that a retry is answered and not applied again (thesis §6.3).
 * Sessions are part of the replicated state: only log entries change them, also when they expire.
 *
 * <p>A request has a stamp, an index that was committed before it could be applied. If it was applied
 * and its session has expired, then sessions have expired beyond its stamp. Such a request gets
 * "outcome unknown". No clock takes part in this argument.
 */
final class Sessions {
  private static final int MOST_CHARACTERS = 8 << 20; // of all answers together
  private static final Answer DROPPED = Answer.forgotten("the result is no longer known");
  private static final Answer EXPIRED = Answer.forgotten(
      "the session has expired, so the cluster cannot tell whether it has applied this command");

  /** The last request of a client, and the index of its entry. */
  record Session(String client, long sequence, long index, Answer answer) {}

  /** All sessions and leases, for a snapshot. */
  record Table(long expiredTo, List<Session> sessions, Map<String, String> leases) {}

  final Leases leases = new Leases();
  private final Map<String, Session> byClient = new LinkedHashMap<>(); // in the order of the log
  private long expiredTo; // the index of the newest session that has expired
  private long characters;

  /** The answer to a request that must not be applied; empty if the request is new. */
  Optional<Answer> known(Request request) {
    Session last = byClient.get(request.client());
    if (last != null) {
      return request.sequence() > last.sequence()
          ? Optional.empty()
          : Optional.of(request.sequence() == last.sequence() ? last.answer() : DROPPED);
    }
    // Only a RaftNode wrote entries without a stamp, and its sessions never expired.
    return RequestKind.stampOf(request).filter(stamp -> stamp < expiredTo).map(stamp -> EXPIRED);
  }

  /** The answer to this request, if it is the last one of its client that was applied. */
  Optional<Answer> answerTo(Request request) {
    return Optional.ofNullable(byClient.get(request.client()))
        .filter(last -> last.sequence() == request.sequence())
        .map(Session::answer);
  }

  Answer remember(Request request, long index, Answer answer) {
    forget(request.client());
    add(new Session(request.client(), request.sequence(), index, answer));
    if (characters > MOST_CHARACTERS) {
      byClient.replaceAll(
          (client, old) -> characters > MOST_CHARACTERS / 2 ? withoutResult(old) : old);
    }
    return answer;
  }

  /** Ends the sessions that were last used at or before this index. */
  void expire(long index) {
    while (hasAnyUpTo(index)) {
      expiredTo = oldest().index();
      forget(oldest().client());
    }
  }

  boolean hasAnyUpTo(long index) {
    return !byClient.isEmpty() && oldest().index() <= index;
  }

  /** The index up to which the older half of the sessions was last used. */
  long medianIndex() {
    return table().sessions().get((size() - 1) / 2).index();
  }

  int size() {
    return byClient.size();
  }

  Table table() {
    return new Table(expiredTo, List.copyOf(byClient.values()), leases.snapshot());
  }

  void restore(Table table) {
    byClient.clear();
    characters = 0;
    expiredTo = table.expiredTo();
    table.sessions().forEach(this::add);
    leases.restore(table.leases());
  }

  private Session oldest() {
    return byClient.values().iterator().next();
  }

  private void add(Session session) {
    byClient.put(session.client(), session);
    characters += session.answer().length();
  }

  private void forget(String client) {
    Session session = byClient.remove(client);
    characters -= session == null ? 0 : session.answer().length();
  }

  private Session withoutResult(Session session) {
    characters += DROPPED.length() - session.answer().length();
    return new Session(session.client(), session.sequence(), session.index(), DROPPED);
  }
}
