package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.storage.ExactlyOnceStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Figure 2 of the Raft paper, as a student might write it. It checks no invariant, and answers only
 * the requests of its current term, so a wrong commit does not show at once.
 */
final class TextbookRaft extends Node {
  record HardState(long term, String votedFor) {}

  record Entry(long term, Request request) {}

  record RequestVote(long term, long lastIndex, long lastTerm) {}

  record Vote(long term, boolean granted) {}

  record Append(long term, long previous, long previousTerm, List<Entry> entries, long commit) {}

  record Appended(long term, boolean success, long index) {}

  private final int timeoutMillis;
  private final boolean hasNoOp;
  private final int maxBatch;
  private final boolean commitsEarlierTerms;

  // Durable.
  private HardState hard;
  private Log<Entry> log;

  // Volatile.
  private final ExactlyOnceStore store = new ExactlyOnceStore();
  private final Set<String> votes = new TreeSet<>();
  private final Map<String, Long> next = new TreeMap<>();
  private final Map<String, Long> match = new TreeMap<>();
  private String leader = "";
  private long commit;

  TextbookRaft(int timeoutMillis, boolean hasNoOp, int maxBatch, boolean commitsEarlierTerms) {
    this.timeoutMillis = timeoutMillis;
    this.hasNoOp = hasNoOp;
    this.maxBatch = maxBatch;
    this.commitsEarlierTerms = commitsEarlierTerms;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(RequestVote.class, this::onRequestVote)
        .on(Vote.class, this::onVote)
        .on(Append.class, this::onAppend)
        .on(Appended.class, this::onAppended);
  }

  @Override
  protected void onStart() {
    hard = load(HardState.class).orElse(new HardState(0, ""));
    log = openLog(Entry.class);
    awaitLeader();
  }

  private void awaitLeader() {
    setTimer("role", Duration.ofMillis(random().nextInt(timeoutMillis, 2 * timeoutMillis)), () -> {
      observe(hard.term() + 1);
      vote(self());
      RequestVote request = new RequestVote(hard.term(), log.lastIndex(), termAt(log.lastIndex()));
      peers().forEach(peer -> send(peer, request));
      onVote(self(), new Vote(hard.term(), true));
    });
  }

  /** Follows a newer term, and returns false for an older one. */
  private boolean observe(long term) {
    if (term > hard.term()) {
      if (isLeader()) {
        awaitLeader();
      }
      hard = new HardState(term, "");
      save(hard);
      leader = "";
      votes.clear();
    }
    return term == hard.term();
  }

  private void vote(String candidate) {
    hard = new HardState(hard.term(), candidate);
    save(hard);
    awaitLeader();
  }

  private void onRequestVote(String from, RequestVote request) {
    long lastTerm = termAt(log.lastIndex());
    boolean granted = observe(request.term())
        && List.of("", from).contains(hard.votedFor())
        && (request.lastTerm() > lastTerm
            || (request.lastTerm() == lastTerm && request.lastIndex() >= log.lastIndex()));
    if (granted) {
      vote(from);
    }
    reply(new Vote(hard.term(), granted));
  }

  private void onVote(String from, Vote vote) {
    boolean counts = observe(vote.term())
        && vote.granted()
        && leader.isEmpty()
        && (from.equals(self()) || votes.contains(self()));
    if (counts && votes.add(from) && isMajority(votes.size())) {
      leader = self();
      peers().forEach(peer -> next.put(peer, log.lastIndex() + 1));
      match.clear();
      if (hasNoOp) {
        log.append(new Entry(hard.term(), null));
      }
      sendHeartbeats();
    }
  }

  private void onRequest(String from, Request request) {
    if (isLeader()) {
      log.append(new Entry(hard.term(), request));
      peers().stream().filter(peer -> next.get(peer) == log.lastIndex()).forEach(this::replicate);
      advanceCommit();
    } else {
      reply(new NotLeader(request.sequence(), leader));
    }
  }

  private void sendHeartbeats() {
    peers().forEach(this::replicate);
    setTimer("role", Duration.ofMillis(timeoutMillis / 3), this::sendHeartbeats);
  }

  private void replicate(String peer) {
    long previous = next.get(peer) - 1;
    List<Entry> entries = log.slice(previous + 1, Math.min(log.lastIndex(), previous + maxBatch));
    send(peer, new Append(hard.term(), previous, termAt(previous), entries, commit));
  }

  private void onAppend(String from, Append append) {
    boolean isCurrent = observe(append.term());
    if (isCurrent) {
      leader = from;
      awaitLeader();
    }
    long index = append.previous();
    if (!isCurrent || index > log.lastIndex() || termAt(index) != append.previousTerm()) {
      reply(new Appended(hard.term(), false, Math.max(0, Math.min(index - 10, log.lastIndex()))));
      return;
    }
    for (Entry entry : append.entries()) {
      if (++index <= log.lastIndex() && termAt(index) != entry.term()) {
        log.truncate(index - 1);
      }
      if (index > log.lastIndex()) {
        log.append(entry);
      }
    }
    applyUpTo(Math.min(append.commit(), index));
    reply(new Appended(hard.term(), true, index));
  }

  private void onAppended(String from, Appended answer) {
    if (!observe(answer.term()) || !isLeader()) {
      return;
    }
    if (answer.success()) {
      match.merge(from, answer.index(), Math::max);
      advanceCommit();
    }
    long wanted =
        Math.max(Math.min(answer.index(), next.get(from) - 1), match.getOrDefault(from, 0L)) + 1;
    if (next.put(from, wanted) != wanted && wanted <= log.lastIndex()) {
      replicate(from);
    }
  }

  private void advanceCommit() {
    long index = match.values().stream().reduce(peers().isEmpty() ? log.lastIndex() : 0, Math::max);
    while (index > commit && !isStoredByMajority(index)) {
      index--;
    }
    if (commitsEarlierTerms || termAt(index) == hard.term()) {
      applyUpTo(index);
    }
  }

  private void applyUpTo(long index) {
    while (commit < index) {
      Request request = log.get(++commit).request();
      if (request != null) {
        var answer = store.apply(request.client(), request.sequence(), request.command());
        if (isLeader() && termAt(commit) == hard.term() && answer.hasResult()) {
          send(request.client(), new Done(request.sequence(), answer.result()));
        }
      }
    }
  }

  private boolean isStoredByMajority(long index) {
    return isMajority(1 + match.values().stream().filter(its -> its >= index).count());
  }

  private boolean isMajority(long nodes) {
    return 2 * nodes > peers().size() + 1;
  }

  private boolean isLeader() {
    return leader.equals(self());
  }

  private long termAt(long index) {
    return index == 0 ? 0 : log.get(index).term();
  }
}
