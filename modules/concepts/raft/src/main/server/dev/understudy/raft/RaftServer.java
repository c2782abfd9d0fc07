package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Position;
import dev.understudy.raft.Admission.Origin;
import dev.understudy.raft.EncodedMachine.Unreadable;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.ServerMessage.Confirm;
import dev.understudy.raft.ServerMessage.ConfirmReply;
import dev.understudy.raft.ServerMessage.Digest;
import dev.understudy.raft.ServerMessage.InstallSnapshot;
import dev.understudy.raft.ServerMessage.InstallSnapshotReply;
import dev.understudy.raft.ServerMessage.Join;
import dev.understudy.raft.ServerMessage.Release;
import dev.understudy.raft.ServerMessage.ReleaseReply;
import dev.understudy.raft.ServerMessage.TimeoutNow;
import dev.understudy.raft.ServerMessage.Welcome;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A long-running Raft server: {@link RaftNode} with your own {@link StateMachine}, log compaction,
 * and membership changes. Applications talk to it through a {@link RaftClient}, and operators
 * through a {@link RaftAdmin}.
 *
 * <pre>{@code
 * cluster.start(() -> new RaftServer(new Counter()), "athens", "byzantium", "cyrene");
 * RaftClient.of(Counter.class, cluster.client("alice")).submit(new Add(1));
 * }</pre>
 *
 * <p>Each addition to {@code RaftNode} is a class. This one says when each has its turn.
 */
public final class RaftServer extends RaftNode {
  /** The families of the messages between members. */
  public static final List<Class<?>> MESSAGES = List.of(RaftMessage.class, ServerMessage.class);

  /**
   * A member as monitoring sees it.
   *
   * @param role its role; a learner is a follower
   * @param term its current term
   * @param leader the leader that it knows, or ""
   * @param logStart the index before the first entry of its log
   * @param commitIndex the last entry that it has applied
   * @param lastIndex the last entry that it has
   * @param sessions the number of clients that it remembers
   * @param members the configuration in force; empty until a new member has a snapshot
   * @param committed the configuration at commitIndex
   * @param isJoining whether it has an empty disk and waits to be added or replaced
   * @param isReady whether it is a member, has a leader, and has caught up with it
   */
  public record Status(
      Role role,
      long term,
      String leader,
      long logStart,
      long commitIndex,
      long lastIndex,
      int sessions,
      Configuration members,
      Configuration committed,
      boolean isJoining,
      boolean isReady) {}

  /**
   * What needs an operator's attention.
   *
   * @param lag on the leader, the number of entries that each other member has not acknowledged
   * @param warnings present troubles, such as a snapshot that fails or states that differ
   * @param versions the library's version on each member when it was last heard. Only an {@code
   *     EmbeddedMember} knows these
   */
  public record Health(
      SortedMap<String, Long> lag, List<String> warnings, SortedMap<String, String> versions) {
    /** The same without versions. */
    public Health(SortedMap<String, Long> lag, List<String> warnings) {
      this(lag, warnings, Collections.emptySortedMap());
    }
  }

  final Host host = new Host();
  final Monitor monitor = new Monitor(this);
  final RaftOptions options;
  final EncodedMachine<?, ?, ?> machine;
  final boolean isKeyValueStore;
  final Sessions sessions = new Sessions();
  final Snapshots snapshots = new Snapshots(this);
  final Captures captures = new Captures(this);
  final LogLimit logLimit = new LogLimit(this);
  final ReadBack readBack = new ReadBack(this);
  final CatchUp catchUp = new CatchUp(this);
  final Followers followers = new Followers(this);
  final Membership membership = new Membership(this);
  final Admission admission = new Admission(this);
  final Transfer transfer = new Transfer(this);
  final ReadIndex reads = new ReadIndex(this);
  final Convoys convoys = new Convoys(this);
  final LongResults longResults = new LongResults(this);
  final OldConvoys oldConvoys = new OldConvoys(this);
  final Releases releases = new Releases(this);
  final ReleaseCheck releaseCheck = new ReleaseCheck(this);
  final Retention retention = new Retention(this);
  final Withdrawals withdrawals = new Withdrawals(this);
  final Exports exports = new Exports(this);
  final CommitNotices commitNotices = new CommitNotices(this);
  private final Watches watches = new Watches(this);
  private final Requests requests = new Requests(this);
  private final Digests digests = new Digests(this);
  private final Vacancy vacancy = new Vacancy(this);

  // Volatile.
  private long syncedIndex; // the end of the log after the turn before this one
  private Duration currentAt; // when it last had all that its leader had committed; null if never
  boolean isSuspended; // it has met something that its release cannot read

  /** Creates a founder with the default options. */
  public RaftServer(StateMachine<?, ?, ?> machine) {
    this(machine, RaftOptions.defaults());
  }

  /**
   * Creates a member.
   *
   * @param machine a new instance for each member and each start, always in the same initial state
   * @throws IllegalArgumentException if a type of the machine cannot be encoded, or another server
   *     has just got this instance
   */
  public RaftServer(StateMachine<?, ?, ?> machine, RaftOptions options) {
    super(options.electionTimeout(), options.heartbeat(), MAX_BATCH);
    this.options = options;
    this.machine = new EncodedMachine<>(machine);
    isKeyValueStore = machine instanceof KeyValueMachine;
    this.machine.showStateAt(this);
    endOfLife().onComplete(end -> monitor.onEnd(end.cause()));
    endOfLife().onComplete(end -> watches.onEnd());
  }

  /**
   * The status after the last turn. A member that has stopped is a follower that is not ready. Any
   * thread may call this, and it copies no data.
   */
  public Status status() {
    return monitor.status();
  }

  /** The health after the last turn. Any thread may call this. */
  public Health health() {
    return monitor.health();
  }

  /**
   * Tells a listener of each change of the leader, the members or the readiness. If a verticle calls
   * this, the listener runs on its context and ends with it; otherwise it must not block. Nothing that it
   * throws stops the member.
   */
  public RaftServer onChange(Consumer<Status> listener) {
    monitor.listen(listener);
    return this;
  }

  /**
   * Tells a listener the result of a read-only command on this member's own copy: as soon as the member
   * has been ready, and after each change. It sees only committed states, in order, and may skip some.
   * If the command throws, the listener is not called and {@link #health} warns. Any thread may call
   * this, and the listener runs and ends as for {@link #onChange}.
   *
   * @param <R> the results of the state machine
   * @return an action that ends the watch; or a failure if the command is not read-only
   */
  @SuppressWarnings("unchecked") // a server has no type arguments
  public <R> Future<Runnable> watch(Object readOnlyCommand, Consumer<R> listener) {
    Objects.requireNonNull(readOnlyCommand, "the command is null");
    Future<Runnable> added = watches.add(
        readOnlyCommand, text -> listener.accept((R) machine.resultOf(text)), endOfLife());
    begin(Promise::complete); // causes a turn
    return added;
  }

  /** Completes when this member ends, and fails with the cause if it has stopped by itself. */
  public Future<Void> stopped() {
    return monitor.stopped(endOfLife());
  }

  /**
   * Replaces this member's log with a snapshot now. Any thread may call this while the member runs.
   *
   * @return the last entry that the snapshot covers; or a failure if the state cannot be written, or
   *     a voter could not read it yet
   */
  public Future<Long> snapshot() {
    return begin(snapshots::demand);
  }

  @Override
  protected List<String> decidingMembers() {
    Status now = status();
    return now.isReady() ? now.members().voters() : List.of();
  }

  @Override
  protected Handlers handlers() {
    Handlers ofNode = super.handlers(); // which refuses the commands of a machine
    return (isKeyValueStore
            ? ofNode
            : longResults.addTo(ofNode).replace(Request.class, this::onRequest))
        .membersOnly(RaftMessage.class, ServerMessage.class, Snapshots.Compacting.class)
        .on(ConnectionRefused.class, (member, _) -> vacancy.onConnectionRefused(member))
        .on(Snapshots.Compacting.class, (_, _) -> snapshots.onCompacting())
        .on(ServerMessage.class, this::onServerMessage);
  }

  private void onServerMessage(String sender, ServerMessage message) {
    switch (message) {
      case InstallSnapshot request -> onInstallSnapshot(sender, request);
      case InstallSnapshotReply reply -> catchUp.onReply(sender, reply);
      case TimeoutNow order -> transfer.onTimeoutNow(sender, order);
      case Confirm request -> reads.onConfirm(sender, request);
      case ConfirmReply reply -> reads.onReply(sender, reply);
      case Release release -> releases.onRelease(sender, release);
      case ReleaseReply reply -> releases.onReply(sender, reply);
      case Digest digest -> digests.onDigest(sender, digest);
      case Join join -> admission.onJoin(sender, join);
      case Welcome welcome -> admission.onWelcome(sender, welcome);
    }
  }

  @Override
  protected void onStart() {
    super.onStart();
    if (isAmongProcesses()) { // in one process, stored seeds must repeat their runs
      vacancy.hurryFirstElection();
    }
  }

  private boolean isAmongProcesses() {
    return !sessionName().equals(self());
  }

  @Override
  void recover() {
    log = openLogAfterSnapshot(Entry.class);
    Origin origin = load(Origin.class).orElseGet(this::firstStart);
    admission.begin(origin, random().nextLong() ^ wallClock().toEpochMilli());
    if (!isKeyValueStore) {
      releases.begin(load(Releases.History.class));
      releaseCheck.begin(load(ReleaseCheck.ReleaseIsNew.class));
    }
    if (log.start() == 0) {
      membership.beginAt(0, Configuration.of(origin.founders()));
      snapshots.keepInitialState();
    } else {
      snapshots.restore(loadSnapshot(Snapshots.Piece.class));
      withdrawals.readLog(log.start(), commitIndex);
    }
    if (!isKeyValueStore) {
      retention.checkStart();
      releaseCheck.onStarted();
      releaseCheck.logAnnotations();
    }
    suspendIfUnreadable(() -> RequestKind.checkKnown(log.entries()));
    convoys.beforeStoring(log.entries()); // a restore may have brought some
    if (admission.isWaiting()) {
      trace("has an empty disk, and waits until an operator adds or replaces it");
    }
  }

  /** The disk is empty, or has the journal of a {@link RaftNode}. */
  private Origin firstStart() {
    List<String> founders = options
        .founders()
        .filter(named -> !named.isEmpty() || currentTerm == 0)
        .orElseGet(() -> Stream.concat(peers().stream(), Stream.of(self())).toList());
    boolean isFounder = founders.contains(self()) && (disk() == 1 || currentTerm > 0);
    Origin origin = isFounder ? new Origin(founders, Position.NONE) : new Origin(List.of(), null);
    save(origin);
    return origin;
  }

  // Elections

  @Override
  protected void onElectionTimeout() {
    if (mayLead()) {
      super.onElectionTimeout();
    } else {
      becomeFollower("");
    }
  }

  boolean mayLead() {
    return !isSuspended
        && membership.mayLead()
        && admission.mayVoteFor(log.lastIndex(), lastLogTerm());
  }

  @Override
  protected boolean isUpToDate(long lastIndex, long lastTerm) {
    return super.isUpToDate(lastIndex, lastTerm) && admission.mayVoteFor(lastIndex, lastTerm);
  }

  @Override
  protected void becomeLeader() {
    followers.becomeLeader();
    membership.becomeLeader();
    requests.becomeLeader();
    withdrawals.becomeLeader();
    super.becomeLeader();
    releases.becomeLeader();
  }

  // Leader

  @Override
  protected void onRequest(String client, Request request) {
    if (!isLeader() && !hasLeader() && !resident().isCalled(client)) {
      vacancy.hold(client, request);
    } else if (!isLeader()) {
      super.onRequest(client, request);
    } else if (transfer.isInProgress()) {
      send(client, new NotLeader(request.sequence(), ""));
    } else {
      requests.onRequest(client, request);
    }
  }

  /**
   * A leader syncs while its followers do (thesis §10.2.1). If it loses these entries in a crash, it
   * never leads this term again. Its own copy counts as soon as it is appended, so nothing leaves
   * early if the commit index includes an entry that is not yet synced, as that of a sole voter does.
   */
  @Override
  protected boolean mayLeaveDuringSync(Record message) {
    boolean isOfLeader =
        message instanceof AppendEntries || message instanceof Done || LongResults.isOne(message);
    return isOfLeader && commitIndex <= syncedIndex && !withdrawals.isPending();
  }

  @Override
  protected void endOfTurn() {
    syncedIndex = status().lastIndex();
    vacancy.endOfTurn();
    if (isLeader()) {
      requests.expireIfCrowded();
      releases.endOfLeadersTurn();
    }
    super.endOfTurn();
    if (isLeader() && !membership.mayLead()) {
      transfer.resign();
    }
    transfer.endOfTurn();
    reads.endOfTurn();
    convoys.endOfTurn();
    catchUp.endOfTurn();
    digests.endOfTurn();
    snapshots.endOfTurn();
    watches.endOfTurn(isReady(), !isLeader() || commitIndex <= syncedIndex);
    commitNotices.endOfTurn(!watches.isEmpty());
    if (isAmongProcesses()) { // only there does a folder outlive its cluster
      exports.noteCommitLater();
    }
    monitor.endOfTurn(new Status(
        role,
        currentTerm,
        leader,
        log.start(),
        commitIndex,
        log.lastIndex(),
        sessions.size(),
        membership.latest(),
        membership.committed(),
        admission.isWaiting(),
        isReady()));
  }

  @Override
  void sendAppendEntries(String follower, long last) {
    long next = nextIndex.get(follower);
    boolean isHeartbeat = last < next;
    if (!catchUp.isNeededBy(follower)) {
      long end = isHeartbeat ? last : followers.nextBatch(follower, last);
      if (isHeartbeat || end >= next) {
        long commit = withdrawals.commitIndexFor(end);
        send(
            follower,
            new AppendEntries(
                currentTerm, next - 1, termAt(next - 1), log.slice(next, end), commit));
        nextIndex.put(follower, end + 1);
      }
    } else if (isHeartbeat) {
      catchUp.sendHeartbeat(follower);
    }
  }

  @Override
  void onAppendEntriesReply(String follower, AppendEntriesReply reply) {
    observeTerm(reply.term());
    if (isReplyToLeader(follower, reply.term())) {
      if (!reply.success()) { // what it acknowledged earlier may have come from a disk that is gone
        matchIndex.merge(follower, reply.index(), Math::min);
      }
      super.onAppendEntriesReply(follower, reply);
      followers.heard(follower);
      catchUp.heard(follower);
    }
  }

  /** False also for the reply of a member that has been removed. */
  boolean isReplyToLeader(String follower, long term) {
    return isLeader() && term == currentTerm && others.contains(follower);
  }

  // Follower

  @Override
  void onAppendEntries(String sender, AppendEntries request) {
    AppendEntries rest = snapshots.withoutCovered(request);
    fromLeader(sender, request.term(), () -> {
      observeTerm(request.term());
      if (request.term() == currentTerm) { // or it would help to commit what it cannot apply
        RequestKind.checkKnown(rest.entries());
        convoys.beforeStoring(rest.entries());
      }
      super.onAppendEntries(sender, rest);
      membership.readLogAfter(rest.prevLogIndex());
      if (request.term() == currentTerm && commitIndex >= request.leaderCommit()) {
        currentAt = now();
      }
    });
  }

  private void onInstallSnapshot(String sender, InstallSnapshot request) {
    fromLeader(sender, request.term(), () -> catchUp.onInstallSnapshot(sender, request));
  }

  /** A member that cannot read what it gets takes nothing more, and waits for its upgrade. */
  private void fromLeader(String sender, long term, Runnable handler) {
    if (admission.isWaiting()) {
      admission.askToJoin(sender);
      return;
    }
    releases.tell(sender, term);
    suspendIfUnreadable(handler);
  }

  private void suspendIfUnreadable(Runnable handler) {
    try {
      if (!isSuspended) {
        handler.run();
      }
    } catch (Unreadable unreadable) {
      isSuspended = true;
      monitor.warn("release", "waits for its upgrade, because " + unreadable.getMessage());
    }
  }

  // All members

  @Override
  void commit(long index) {
    try {
      withdrawals.commit(index, super::commit);
    } catch (Unreadable unreadable) {
      commitIndex--; // that entry was not applied
      throw unreadable;
    }
  }

  @Override
  protected Record apply(Request request, Position position) {
    digests.answerIfAt(position.index() - 1);
    snapshots.applied(request);
    Answer answer = requests.apply(request, position.index());
    return answer == null ? null : longResults.before(request, answer.to(request, position));
  }

  @Override
  long termAt(long index) {
    return index == snapshots.last().index() ? snapshots.last().epoch() : super.termAt(index);
  }

  @Override
  protected SortedMap<String, String> data() {
    return machine.data();
  }

  private boolean isReady() {
    boolean isMember = voters.contains(self()) || admission.isLearner(self());
    boolean isCurrent = isLeader() || (currentAt != null && isWithin(2, currentAt));
    return isMember && !isSuspended && hasLeader() && hasCommittedInTerm() && isCurrent;
  }

  // For the additions

  boolean hasCommittedInTerm() {
    return termAt(commitIndex) == currentTerm;
  }

  Position position() {
    return new Position(termAt(commitIndex), commitIndex);
  }

  /** Appends an entry as the leader, and returns its index. */
  long propose(Request request) {
    log.append(new Entry(currentTerm, request));
    return log.lastIndex();
  }

  void refuse(Request request, String reason) {
    send(request.client(), new Rejected(request.sequence(), reason));
  }

  boolean isWithin(int electionTimeouts, Duration since) {
    return now().minus(since).toNanos()
        < electionTimeouts * options.electionTimeout().toNanos();
  }

  /** The protected methods of {@code Node} that the additions need. */
  final class Host {
    void send(String to, Record message) {
      RaftServer.this.send(to, message);
    }

    void save(Record state) {
      RaftServer.this.save(state);
    }

    Duration now() {
      return RaftServer.this.now();
    }

    void setTimer(String name, Duration delay, Runnable action) {
      RaftServer.this.setTimer(name, delay, action);
    }

    <T> void offload(Supplier<T> work, Consumer<AsyncResult<T>> then) {
      RaftServer.this.offload(work, then);
    }

    boolean servesApplication() {
      return RaftServer.this.servesApplication();
    }

    void trace(String remark) {
      RaftServer.this.trace(remark);
    }
  }
}
