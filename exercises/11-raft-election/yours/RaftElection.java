import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.PreVote;
import dev.understudy.raft.RaftMessage.PreVoteReply;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Raft, with the election left to you. A node that hears from no leader asks the others whether
 * they would vote for it. If a majority would, it begins a new term and asks for their votes.
 *
 * <p>Everything that a handler saves is on disk before anything that it sends leaves the node.
 * Your class of E12 extends this one, and uses the members that are not private.
 */
public class RaftElection extends Node {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);
  static final int MAX_BATCH = 2; // entries per message in E12

  /** What is saved next to the log. */
  record HardState(long currentTerm, String votedFor) {}

  // Durable. Change the first two with saveVote, which also saves them.
  long currentTerm;
  String votedFor = ""; // in the current term; "" if it has not voted
  Log<Entry> log; // indexes start at 1

  // Volatile.
  Role role = Role.FOLLOWER;
  String leader = ""; // "" if it has not heard from one within an election timeout
  private long reportedTerm = -1; // the last in which it reported that it follows
  long commitIndex;
  private final ExactlyOnceStore store = new ExactlyOnceStore(); // has applied up to commitIndex
  final SortedSet<String> supporters = new TreeSet<>(); // voted for us or replied to us

  // Volatile on leaders, by follower.
  final SortedMap<String, Long> nextIndex = new TreeMap<>(); // the next entry to send
  final SortedMap<String, Long> matchIndex = new TreeMap<>(); // known to be stored there

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Request.class, this::onRequest).on(RaftMessage.class, this::onMessage);
  }

  private void onMessage(String sender, RaftMessage message) {
    switch (message) {
      case PreVote request -> onPreVote(request);
      case PreVoteReply reply -> onPreVoteReply(sender, reply);
      case RequestVote request -> onRequestVote(sender, request);
      case RequestVoteReply reply -> onRequestVoteReply(sender, reply);
      case AppendEntries request -> onAppendEntries(sender, request);
      case AppendEntriesReply reply -> onAppendEntriesReply(sender, reply);
    }
  }

  @Override
  protected void onStart() {
    load(HardState.class).ifPresent(state -> {
      currentTerm = state.currentTerm();
      votedFor = state.votedFor();
    });
    log = openLog(Entry.class);
    resetElectionTimer();
  }

  /** Begins a new term. Called when a majority would vote for this node. */
  private void startElection() {
    // Every other node must learn that you stand for election, and how recent your log is. No
    // rival may get your vote in that term, even if you crash.
  }

  /** A candidate asks for a vote in its term. */
  private void onRequestVote(String candidate, RequestVote request) {
    // A term must never have two leaders, and no leader may lack a committed entry. Every
    // candidate gets an answer; only one that gets your vote may delay your own campaign.
  }

  /** A node answers a candidate. The answer may be late, and may come twice. */
  private void onRequestVoteReply(String voter, RequestVoteReply reply) {
    // You may lead only with votes for the election that you are holding now. A voter may
    // also know something that ends it.
  }

  /** Whether a log that ends with this index and term is at least as up to date as ours. */
  private boolean isUpToDate(long lastIndex, long lastTerm) {
    // A log that passes this test at a majority must contain every committed entry.
    return false;
  }

  /** A node without a leader asks whether it would be elected, before it begins a new term. */
  private void onPreVote(PreVote request) {
    // A node that could not win, or would depose a working leader, must be told so. Being
    // asked commits you to nothing.
  }

  // The code below is complete. Use it, and leave it as it is.

  /** A newer term in any message makes this node a follower. */
  void observeTerm(long term) {
    if (term > currentTerm) {
      saveVote(term, "");
      becomeFollower("");
    }
  }

  /** Saves the vote. It is durable before any message of this turn leaves. */
  void saveVote(long term, String candidate) {
    currentTerm = term;
    votedFor = candidate;
    save(new HardState(term, candidate));
  }

  void becomeFollower(String newLeader) {
    if (reportedTerm != currentTerm) {
      reportedTerm = currentTerm;
      traceRole("follower", currentTerm);
    }
    role = Role.FOLLOWER;
    leader = newLeader;
    cancelTimer("heartbeat");
    resetElectionTimer();
  }

  void resetElectionTimer() {
    long least = ELECTION_TIMEOUT.toMillis();
    Duration timeout = Duration.ofMillis(random().nextLong(least, 2 * least));
    setTimer("election", timeout, this::onElectionTimeout);
  }

  private void onElectionTimeout() {
    leader = "";
    campaign(Role.PRE_CANDIDATE, new PreVote(log.lastIndex(), lastLogTerm()));
  }

  /** Asks all other nodes, and restarts the election timer in case nobody wins. */
  private void campaign(Role newRole, Record request) {
    if (newRole == Role.CANDIDATE) {
      traceRole("candidate", currentTerm);
    }
    role = newRole;
    supporters.clear();
    resetElectionTimer();
    peers().forEach(peer -> send(peer, request));
    countVote(self());
  }

  private void onPreVoteReply(String voter, PreVoteReply reply) {
    if (role == Role.PRE_CANDIDATE && reply.voteGranted()) {
      countVote(voter);
    }
  }

  /** Counts a vote or a pre-vote for this node. With a majority, it takes the next step. */
  private void countVote(String voter) {
    supporters.add(voter);
    if (isMajority(supporters.size())) {
      if (role == Role.PRE_CANDIDATE) {
        startElection();
      } else {
        becomeLeader();
      }
    }
  }

  private void becomeLeader() {
    role = Role.LEADER;
    leader = self();
    traceRole("leader", currentTerm);
    for (String follower : peers()) {
      nextIndex.put(follower, log.lastIndex() + 1);
      matchIndex.put(follower, 0L);
    }
    log.append(new Entry(currentTerm, null)); // commits the entries of earlier terms
    sendHeartbeats();
    checkQuorum();
  }

  /** Steps down if no majority has replied within an election timeout. */
  private void checkQuorum() {
    if (isMajority(supporters.size())) {
      supporters.clear();
      supporters.add(self());
      setTimer("election", ELECTION_TIMEOUT, this::checkQuorum);
    } else {
      becomeFollower("");
    }
  }

  private void onRequest(String client, Request request) {
    if (role == Role.LEADER) {
      log.append(new Entry(currentTerm, request));
    } else {
      send(client, new NotLeader(request.sequence(), leader));
    }
  }

  @Override
  protected void endOfTurn() {
    if (role == Role.LEADER) {
      advanceCommitIndex();
      for (String follower : peers()) {
        if (nextIndex.get(follower) <= log.lastIndex()) {
          sendAppendEntries(follower, MAX_BATCH);
        }
      }
    }
  }

  private void sendHeartbeats() {
    peers().forEach(follower -> sendAppendEntries(follower, 0));
    setTimer("heartbeat", ELECTION_TIMEOUT.dividedBy(3), this::sendHeartbeats);
  }

  /**
   * Applies the entries up to this index, in order and once each. A leader also answers the
   * clients.
   */
  void commit(long index) {
    while (commitIndex < index) {
      Entry entry = log.get(++commitIndex);
      if (entry.request() != null) {
        apply(entry.term(), entry.request());
      }
    }
  }

  private void apply(long term, Request request) {
    Answer answer = store.apply(request.client(), request.sequence(), request.command());
    if (role == Role.LEADER && term == currentTerm && answer.hasResult()) {
      send(request.client(), new Done(request.sequence(), answer.result()));
    }
  }

  // The simplest replication that is safe: every message carries the leader's whole log. E12
  // overrides these four methods.

  void sendAppendEntries(String follower, int most) {
    send(follower, new AppendEntries(currentTerm, 0, 0, log.entries(), commitIndex));
    nextIndex.put(follower, log.lastIndex() + 1);
  }

  void onAppendEntries(String sender, AppendEntries request) {
    if (request.term() < currentTerm) {
      reply(new AppendEntriesReply(currentTerm, false, 0));
      return;
    }
    observeTerm(request.term());
    becomeFollower(sender);
    List<Entry> whole = request.entries();
    int common = Arrays.mismatch(log.entries().toArray(), whole.toArray());
    if (common >= 0 && common < whole.size()) {
      log.truncate(common);
      whole.subList(common, whole.size()).forEach(log::append);
    }
    commit(request.leaderCommit());
    reply(new AppendEntriesReply(currentTerm, true, whole.size()));
  }

  void onAppendEntriesReply(String follower, AppendEntriesReply reply) {
    observeTerm(reply.term());
    if (role != Role.LEADER || reply.term() < currentTerm) {
      return;
    }
    supporters.add(follower);
    if (reply.index() == log.lastIndex()) {
      matchIndex.put(follower, log.lastIndex());
    }
  }

  void advanceCommitIndex() {
    if (isMajority(1 + Collections.frequency(matchIndex.values(), log.lastIndex()))) {
      commit(log.lastIndex());
    }
  }

  // Helpers.

  long lastLogTerm() {
    return termAt(log.lastIndex());
  }

  /** The term of the entry with this index; 0 for index 0, which is before the first entry. */
  long termAt(long index) {
    return index == 0 ? 0 : log.get(index).term();
  }

  boolean isMajority(int nodes) {
    return nodes > (peers().size() + 1) / 2;
  }

  @Override
  public State state() {
    return new State(
        role,
        currentTerm,
        votedFor,
        leader,
        log.entries(),
        commitIndex,
        new TreeSet<>(supporters),
        new TreeMap<>(nextIndex),
        new TreeMap<>(matchIndex),
        store.snapshot());
  }
}
