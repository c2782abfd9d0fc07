package dev.understudy.replica;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicaNotes;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Admit;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.ReplicationMessage.CatchingUp;
import dev.understudy.replication.ReplicationMessage.Configure;
import dev.understudy.replication.ReplicationMessage.Configured;
import dev.understudy.replication.ReplicationMessage.Diverged;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.FromFollower;
import dev.understudy.replication.ReplicationMessage.Introduce;
import dev.understudy.replication.ReplicationMessage.Introduced;
import dev.understudy.replication.ReplicationMessage.Missing;
import dev.understudy.replication.ReplicationMessage.NotSwitched;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.SnapshotChunk;
import dev.understudy.replication.ReplicationMessage.SnapshotOffer;
import dev.understudy.replication.ReplicationMessage.SnapshotWanted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import dev.understudy.replication.ReplicationMessage.Superseded;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.ReplicationMessage.Switch;
import dev.understudy.replication.ReplicationMessage.Switched;
import dev.understudy.replication.ReplicationMessage.Written;
import dev.understudy.replication.SemiSync;
import dev.understudy.replication.reads.ReadHost;
import dev.understudy.replication.standby.Root;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A replica of a key-value store. One replica leads: it appends every request to its log and ships
 * the log to the others, which follow. A client gets its answer when the entry has as many copies
 * as the {@link Durability} of the write requires.
 *
 * <p>An epoch has one leader. A replica that has heard of a later epoch accepts nothing from the
 * leader of an earlier one.
 *
 * <p>This class is the node: it handles epochs, and decides which part gets a message. The data of
 * every replica is in {@link ReplicaData}, and that of a leader in {@link Leading}.
 *
 * <p>One message leaves before the data that it reports is durable: {@link Written}. It affects
 * only clients that have requested this durability. {@link #withParallelSync} adds a leader's {@link
 * Append}.
 */
public class Replica extends HostNode {
  private static final Duration HEARTBEAT = Duration.ofMillis(50);
  private static final Duration JOINING = Duration.ofMillis(100);

  /** The state of a replica as seen by tests and tools. */
  public record State(
      String role,
      long epoch,
      String leader,
      long lastIndex,
      long committed,
      long applied,
      Configuration configuration,
      ReplicaData.Front front,
      Following.State receiving,
      List<Entry> log,
      SortedMap<String, String> content,
      Disks disks,
      List<String> introducedTo,
      Leading.State leading,
      Root.State root) {
    /** The last entry that the snapshot in front of the log covers; 0 if there is none. */
    public long logStart() {
      return front.base() == null ? 0 : front.base().index();
    }

    /** The last entry that a snapshot of which it has a part will cover; 0 if there is none. */
    public long receivingUpTo() {
      return receiving.chunks() == 0 ? 0 : receiving.stamp().index();
    }

    /** True if it leads. */
    public boolean isLeading() {
      return leading != null;
    }

    /** False if it lost its disk and has not caught up yet. */
    public boolean isMember() {
      return disks.joined();
    }

    /** The end of its log when it began to lead; -1 while it follows. */
    public long ledFrom() {
      return isLeading() ? leading.ledFrom() : -1;
    }

    /** Whether SEMI_SYNC continues without followers. */
    public boolean isAlone() {
      return isLeading() && leading.isAlone();
    }

    /** How often that has happened while it led. */
    public long fallbacks() {
      return isLeading() ? leading.fallbacks() : 0;
    }

    /** The last entry on this follower's disk, as far as the leader knows; 0 while it follows. */
    public long flushedBy(String follower) {
      return isLeading() ? leading.flushedBy(follower) : 0;
    }
  }

  /** The epoch that a replica follows, and its leader: "" until that is known. */
  record Epoch(long number, String leader) {}

  /** An epoch in which this replica led, and may have shipped entries that its disk never got. */
  record ParallelSync(long epoch) {}

  /** The epoch of a replica that lost its disk, until others have told it theirs. */
  private static final Epoch UNKNOWN = new Epoch(0, "");

  private final Mode firstMode;
  private final SemiSync semiSync;
  private final ReplicaRules rules;
  private Duration sessionTimeout; // null if sessions never expire
  private boolean syncsInParallel;
  private boolean succeedsItself;

  private Epoch epoch; // durable, or a restarted replica would obey a leader that it had given up
  private Configuration configuration; // durable: it decides who may lead
  private Membership membership; // durable, or a replica would count although it lost its disk
  private ReplicaData data; // its log is durable
  private Following following; // durable: what it has received of a snapshot
  private Leading leading; // volatile; null while it follows
  private SessionExpiry expiry; // volatile; null while it follows, or if sessions never expire
  private Succession succession; // volatile; null unless it asks for a new epoch after a restart
  private long syncedIndex; // volatile: the end of the log after the turn before this one
  private long writtenIndex; // volatile: the same for this turn
  private Root root; // volatile, as all that it knows of the standbys below
  private List<String> everybody; // volatile: it follows from the peers
  private volatile List<String> deciding = List.of(); // volatile: as after the last turn

  /** Creates a replica of a cluster that begins with this mode. */
  public Replica(Mode mode) {
    this(mode, SemiSync.DEFAULT, new ReplicaRules());
  }

  /** Creates a replica with these settings for SEMI_SYNC. */
  public Replica(Mode mode, SemiSync semiSync) {
    this(mode, semiSync, new ReplicaRules());
  }

  /** Creates a replica with other rules, for a broken twin. */
  protected Replica(Mode mode, ReplicaRules rules) {
    this(mode, SemiSync.DEFAULT, rules);
  }

  /** Creates a replica with other rules and these settings for SEMI_SYNC, for a broken twin. */
  protected Replica(Mode mode, SemiSync semiSync, ReplicaRules rules) {
    firstMode = mode;
    this.semiSync = semiSync;
    this.rules = rules;
  }

  /**
   * Creates a replica for a cluster that runs for long. It forgets a client that is idle for one to
   * two timeouts; a retry after that gets "outcome unknown". So may, once, a client that outlives lost
   * entries. Since that depends on the mode, the replica refuses to switch it.
   */
  public static Replica withExpiringSessions(Mode mode, Duration timeout) {
    Replica replica = new Replica(mode);
    replica.sessionTimeout = Require.positive("the session timeout", timeout);
    return replica;
  }

  /**
   * Makes this replica, as the leader, sync its disk while its followers sync theirs. A write then
   * waits for one sync instead of two. In return a leader that restarts does not continue its epoch: an
   * {@link Operator} has to promote a leader, as if it had not come back. Call this before the start.
   */
  public final Replica withParallelSync() {
    syncsInParallel = true;
    return this;
  }

  /** Like {@link #withParallelSync}, but a restarted leader asks a majority for a new epoch itself. */
  public final Replica withParallelSyncAndSuccession() {
    succeedsItself = true;
    return withParallelSync();
  }

  @Override
  protected Handlers handlers() {
    return withReads(Root.handlers(() -> root, ReplicationMessage.class, ClientMessage.class))
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .on(Append.class, this::onAppend)
        .on(Written.class, this::onFromFollower)
        .on(Flushed.class, this::onFromFollower)
        .on(Configured.class, this::onFromFollower)
        .on(CatchingUp.class, this::onFromFollower)
        .on(Missing.class, (from, m) -> tellLeader(m.epoch(), lead -> lead.onMissing(from, m)))
        .on(Diverged.class, (from, m) -> tellLeader(m.epoch(), lead -> lead.onDiverged(from)))
        .on(SnapshotWanted.class, (from, m) -> tellLeader(m.epoch(), l -> l.onWanted(from, m)))
        .on(SnapshotOffer.class, (from, m) -> answer(from, m.epoch(), () -> following.onOffer(m)))
        .on(SnapshotChunk.class, (from, m) -> answer(from, m.epoch(), () -> following.onChunk(m)))
        .on(Configure.class, this::onConfigure)
        .on(Introduce.class, this::onIntroduce)
        .on(Introduced.class, this::onIntroduced)
        .on(Admit.class, this::onAdmit)
        .on(Superseded.class, (from, superseded) -> obey(superseded.epoch(), ""))
        .on(Survey.class, this::onSurvey)
        .on(Promote.class, this::onPromote)
        .on(Switch.class, this::onSwitch)
        .on(Standing.class, this::onStanding)
        .answers(Promoted.class, Switched.class, NotSwitched.class)
        .answers(Done.class, NotLeader.class, Rejected.class, Busy.class);
  }

  @Override
  protected void onStart() {
    data =
        new ReplicaData(loadSnapshot(Chunk.class), loadLog(Entry.class), logBounds(), rules, host);
    following = new Following(loadStaged(Chunk.class), data, rules, host);
    root = new Root(data, rules.tree(), host, this::allegiance);
    membership = new Membership(load(Disks.class), disk(), peers(), rules, host);
    serveReads(data, this::roleForReaders, rules.reads());
    everybody = Stream.concat(peers().stream(), Stream.of(self())).sorted().toList();
    boolean isMember = membership.isMember();
    epoch = load(Epoch.class).orElse(isMember ? new Epoch(1, everybody.get(0)) : UNKNOWN);
    // On the disk of a LogReplica, the leader of a later epoch has no configuration either.
    long decidedIn = epoch.leader().equals(self()) ? epoch.number() : 1;
    configuration = load(Configuration.class)
        .orElse(
            isMember ? new Configuration(decidedIn, 0, firstMode, everybody) : Configuration.NONE);
    // Followers may have entries that it lost. In the same epoch, it would reuse their indexes.
    boolean mayHaveLost =
        load(ParallelSync.class).filter(last -> last.epoch() == epoch.number()).isPresent();
    if (epoch.leader().equals(self()) && !mayHaveLost) {
      lead();
    } else {
      traceRole(role(), epoch.number());
    }
    if (mayHaveLost && succeedsItself) {
      succession = new Succession(epoch.number(), self(), peers(), host);
      succession.ask();
    } else if (mayHaveLost) {
      trace("no longer leads, as it may have lost entries that it shipped: promote a leader");
    }
    if (epoch.equals(UNKNOWN)) {
      askAround();
    }
  }

  private String role() {
    return leading != null ? "leader" : membership.isMember() ? "follower" : "joining";
  }

  /**
   * Asks the others which epoch they follow. Repeated, because an answer can get lost and others
   * may be down.
   */
  private void askAround() {
    membership.ask();
    setTimer("join", JOINING, this::askAround);
  }

  private void onStanding(String peer, Standing standing) {
    if (succession != null && succession.onStanding(peer, standing, membership.disks())) {
      Configuration first = succession.first();
      obey(first.epoch(), ""); // its own promise
      leadWith(first);
    }
  }

  private void onIntroduce(String from, Introduce introduce) {
    if (counts(from, introduce.disk())) {
      reply(new Introduced(introduce.disk(), membership.disks(), epoch.number(), configuration));
    }
  }

  private void onIntroduced(String from, Introduced told) {
    if (epoch.equals(UNKNOWN)) {
      membership.onIntroduced(from, told).ifPresent(latest -> {
        cancelTimer("join");
        configure(latest.configuration());
        obey(latest.epoch(), "");
      });
    }
  }

  private void onAdmit(String leader, Admit admit) {
    if (admit.epoch() == epoch.number() && membership.onAdmit(admit)) {
      traceRole(role(), epoch.number());
    }
  }

  /** Becomes the only leader of this epoch. */
  private void lead() {
    traceRole("leader", epoch.number());
    if (syncsInParallel) {
      save(new ParallelSync(epoch.number()));
    }
    Leading.Settings settings =
        new Leading.Settings(semiSync, mostEntriesPerAppend(), mostWaiting(), this::lagWatch);
    leading = new Leading(epoch.number(), peers(), data, settings, rules, host);
    expiry = sessionTimeout == null ? null : new SessionExpiry(sessionTimeout, leading, data, host);
    setTimer("heartbeat", HEARTBEAT, this::beat);
  }

  private void beat() {
    leading.beat();
    if (expiry != null) {
      expiry.beat();
    }
    setTimer("heartbeat", HEARTBEAT, this::beat);
  }

  /** Measures the lag of its followers while this replica leads. */
  protected LagWatch lagWatch() {
    return new LagWatch();
  }

  /** The limits for its log. */
  protected LogBounds logBounds() {
    return LogBounds.DEFAULT;
  }

  /** The committed snapshot in front of its log; null if it has its whole log. */
  protected final Snapshot snapshot() {
    return data.snapshot();
  }

  @Override
  protected void endOfTurn() {
    if (leading != null) {
      leading.endOfTurn();
    }
    root.endOfTurn();
    answerReaders();
    data.shorten(root.isHandingOver() || leading != null && leading.isHandingOver());
    syncedIndex = writtenIndex;
    writtenIndex = data.lastIndex();
    boolean suffices = leading != null && everybody.size() == 2; // for the other one to rejoin
    deciding = suffices ? List.of(self()) : membership.isMember() ? everybody : List.of();
  }

  @Override
  protected List<String> decidingMembers() {
    return deciding;
  }

  /** Followers apply what is committed, so that must not rest on a copy that is not yet synced. */
  @Override
  protected boolean mayLeaveDuringSync(Record message) {
    return syncsInParallel && message instanceof Append append && append.committed() <= syncedIndex;
  }

  /** The leader of its epoch; "" if that is unknown, or was this replica before a restart. */
  private String leader() {
    return leading == null && epoch.leader().equals(self()) ? "" : epoch.leader();
  }

  private void onRequest(String client, Request request) {
    if (leading == null) {
      send(client, new NotLeader(request.sequence(), leader()));
    } else if (expiry != null && !resident().isCalled(client)) { // a resident never retries
      expiry.onRequest(client, request);
    } else {
      leading.onRequest(client, request);
    }
  }

  private void onSwitch(String operator, Switch asked) {
    if (leading == null) {
      send(operator, new NotSwitched(asked.order(), ""));
    } else if (expiry != null) {
      send(operator, new NotSwitched(asked.order(), "the mode is fixed, as sessions expire"));
    } else {
      leading.onSwitch(operator, asked);
    }
  }

  private boolean leads(long number) {
    return leading != null && number == epoch.number();
  }

  /**
   * Ignores messages about an epoch that this replica does not lead, and those from a lost disk.
   */
  private void onFromFollower(String follower, FromFollower said) {
    if (counts(follower, said.disk()) && leads(said.epoch())) {
      leading.onFromFollower(follower, said);
    }
  }

  /** Handles messages that do not count as acknowledgements, but say what a follower needs. */
  private void tellLeader(long number, Consumer<Leading> told) {
    if (leads(number)) {
      told.accept(leading);
    }
  }

  /** True if messages from this disk count, because the replica has no later one. */
  private boolean counts(String name, long disk) {
    if (membership.learn(name, disk) && leading != null) {
      leading.lostItsDisk(name);
    }
    return membership.counts(name, disk);
  }

  private void onAppend(String leader, Append append) {
    if (obeys(append.epoch(), leader)) {
      Record answer = following.take(append);
      if (membership.isMember() && Following.isToldWritten(append)) {
        replyBeforeFlush(membership.written(epoch.number(), data.lastIndex()));
      }
      reply(membership.signed(answer));
    }
  }

  private void answer(String leader, long number, Supplier<Record> answer) {
    if (obeys(number, leader)) {
      reply(membership.signed(answer.get()));
    }
  }

  private void onConfigure(String leader, Configure message) {
    Configuration next = message.configuration();
    if (obeys(next.epoch(), leader)) {
      if (next.isLaterThan(configuration)) {
        configure(next);
      }
      reply(membership.configured(next));
    }
  }

  /**
   * True if this replica accepts messages of this leader. If it has lost its disk, it does not know
   * yet which epoch to follow.
   */
  private boolean obeys(long number, String leader) {
    boolean isLate = number < epoch.number();
    if (isLate) {
      reply(new Superseded(epoch.number()));
    } else if (!epoch.equals(UNKNOWN)) {
      obey(number, leader);
    }
    return !isLate && !epoch.equals(UNKNOWN);
  }

  @Override
  protected final Configuration configuration() {
    return configuration;
  }

  @Override
  protected final void configure(Configuration next) {
    boolean isNews = next.isSync() || next.mode() != configuration.mode();
    configuration = next;
    save(next);
    if (isNews) {
      trace(next.isSync() ? ReplicaNotes.inSync(next.members()) : "the mode is " + next.mode());
    }
  }

  /** Removes the entries from this index on, for a broken twin. */
  protected final void cutFrom(long index) {
    data.cutFrom(index);
  }

  /** Follows a later epoch, or learns who leads the current one. */
  protected void obey(long number, String leader) {
    boolean isLater = number > epoch.number();
    if (!isLater
        && (number < epoch.number() || leader.isEmpty() || leader.equals(epoch.leader()))) {
      return;
    }
    InvariantBroken.unless(
        isLater || epoch.leader().isEmpty(),
        "O1 an epoch has one leader",
        () -> "epoch " + number + " is led by " + epoch.leader() + " and by " + leader);
    follow(new Epoch(number, leader));
    if (leading != null) {
      leading.stepDown();
    }
    leading = null;
    expiry = null;
    succession = null;
    cancelTimer("heartbeat");
    traceRole(role(), number);
  }

  private void follow(Epoch next) {
    epoch = next;
    save(next); // durable before any answer, or after a restart we would obey an earlier epoch
  }

  private void onSurvey(String operator, Survey survey) {
    boolean isPromised = membership.isMember() && rules.mayPromise(survey.epoch(), epoch.number());
    if (isPromised) {
      obey(survey.epoch(), "");
    }
    reply(new Standing(
        isPromised,
        epoch.number(),
        data.log().lastEpoch(),
        data.lastIndex(),
        configuration,
        membership.disks()));
  }

  /** Leads the epoch that it has promised to this operator, if nobody leads it yet. */
  private void onPromote(String operator, Promote promote) {
    Configuration first = promote.configuration();
    if (membership.isMember()
        && first.epoch() == epoch.number()
        && epoch.leader().isEmpty()) {
      leadWith(first);
    }
    if (leads(first.epoch())) {
      reply(new Promoted(epoch.number()));
    }
  }

  private void leadWith(Configuration first) {
    configure(first);
    follow(new Epoch(first.epoch(), self()));
    lead();
  }

  /** The epoch and its leader, for the standbys below this member. */
  private Root.Allegiance allegiance() {
    return new Root.Allegiance(epoch.number(), leader(), leading == null ? -1 : leading.ledFrom());
  }

  private ReadHost.Role roleForReaders() {
    boolean isLeading = leading != null;
    return new ReadHost.Role(
        epoch.number(),
        leader(),
        isLeading ? "" : leader(),
        membership.isMember(),
        isLeading && leading.knowsWhatIsCommitted(),
        isLeading ? peers() : List.of());
  }

  /** The status of this replica, for operators. Only a leader knows about followers. */
  public final Future<Status> status() {
    return begin(promise -> promise.complete(
        leading == null
            ? Status.of(self(), role(), epoch.number(), configuration.mode(), data)
            : leading.status()));
  }

  @Override
  protected void checkInvariants() {
    data.checkInvariants();
  }

  @Override
  public State state() {
    return new State(
        role(),
        epoch.number(),
        leader(),
        data.lastIndex(),
        data.committed(),
        data.applied(),
        configuration,
        data.front(),
        following.state(),
        data.log().all(),
        data.values(),
        membership.disks(),
        membership.introducedTo(),
        leading == null ? null : leading.state(),
        root.state());
  }
}
