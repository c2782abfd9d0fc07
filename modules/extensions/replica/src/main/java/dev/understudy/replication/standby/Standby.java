package dev.understudy.replication.standby;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.replica.Following;
import dev.understudy.replica.HostNode;
import dev.understudy.replica.LagWatch;
import dev.understudy.replica.Leading;
import dev.understudy.replica.LogBounds;
import dev.understudy.replica.ReplicaData;
import dev.understudy.replica.ReplicaData.Counts;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Chunk;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Missing;
import dev.understudy.replication.ReplicationMessage.SnapshotChunk;
import dev.understudy.replication.ReplicationMessage.SnapshotOffer;
import dev.understudy.replication.ReplicationMessage.SnapshotWanted;
import dev.understudy.replication.reads.ReadHost;
import dev.understudy.replication.standby.StandbyMessage.Differs;
import dev.understudy.replication.standby.StandbyMessage.Fed;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Handed;
import dev.understudy.replication.standby.StandbyMessage.LabelTold;
import dev.understudy.replication.standby.StandbyMessage.LabelWanted;
import dev.understudy.replication.standby.StandbyMessage.Offer;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Wanted;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A replica that is not a member: it does not count for acknowledgements, and the members' operator
 * does not promote it. It follows an upstream, which is a member or another standby, receives
 * committed entries, and feeds its own downstreams.
 *
 * <p>If it hears no new beat of the leader for some time, it asks the upstreams that it was given
 * and then the members, one after the other. It leaves its old upstream when another one feeds it.
 * Because of its {@link Label} it never follows one of its own downstreams.
 *
 * <p>{@link #promote} makes it the leader of its own epoch, for the case that all members are gone.
 */
public class Standby extends HostNode {
  /**
   * The number of epochs that are left to the members, which may continue unknown to the person who
   * promotes a standby.
   */
  private static final long EPOCHS_OF_MEMBERS = 1000;

  /** The best label that it may ever have sent to another replica. */
  record Told(Label label) {}

  /** The epoch that it leads. */
  record Promotion(long epoch) {}

  /**
   * The state of a standby as seen by tests and tools.
   *
   * @param role standby, or leader after a promotion
   * @param upstream the replica that feeds it; "" if there is none
   * @param label its label, which is always worse than that of its upstream
   * @param bound the best label that it has ever had, or a better one
   * @param front the snapshot in front of its log
   * @param receiving the received part of a snapshot that will replace its log
   * @param log the entries after that, all committed by their leader
   * @param content the state after applying them
   * @param search the replicas that it asks, and for how long
   * @param downstreams the replicas that it feeds
   * @param leading what it knows as a leader; null while it follows
   */
  public record State(
      String role,
      String upstream,
      Label label,
      Label bound,
      ReplicaData.Front front,
      Following.State receiving,
      List<Entry> log,
      SortedMap<String, String> content,
      Place.State search,
      List<Downstreams.State> downstreams,
      Leading.State leading) {
    /** The index before the first entry of the log, up to which a snapshot replaces it. */
    public long logStart() {
      return front.base() == null ? 0 : front.base().index();
    }

    /** The index of its last entry. */
    public long lastIndex() {
      return logStart() + log.size();
    }
  }

  /**
   * The state of a standby, for operators. Its lag is relative to what it has heard from the leader,
   * which is delayed by the way through the tree.
   *
   * @param name the name of the standby
   * @param role standby, or leader after a promotion
   * @param upstream the replica that feeds it; "" if there is none
   * @param depth the number of steps to the leader
   * @param epoch the epoch of the leader from which it hears
   * @param lastIndex the end of its log
   * @param entries the number of committed entries that it is missing
   * @param behind how long it has known of the first of them
   * @param isCutOff whether it has heard nothing new from the leader for longer than expected
   * @param counts its counters since it started
   * @param downstreams the replicas that it feeds
   */
  public record Status(
      String name,
      String role,
      String upstream,
      int depth,
      long epoch,
      long lastIndex,
      long entries,
      Duration behind,
      boolean isCutOff,
      Counts counts,
      List<String> downstreams) {
    public Status {
      downstreams = List.copyOf(downstreams);
    }
  }

  private final List<String> upstreams;
  private final TreeRules rules;

  private ReplicaData data; // its log is durable
  private Following following; // durable: what it has received of a snapshot
  private Place place; // volatile, but for the label that it has told
  private Downstreams downstreams; // volatile: they subscribe again
  private long end; // volatile: the leader's commit index
  private final LagWatch lag = new LagWatch(); // volatile
  private Leading leading; // volatile; null while it follows
  private long ledEpoch; // durable, as its Promotion
  private long leadingBeats;

  /**
   * Creates a standby that looks for an upstream among these, in this order, and then among the
   * members.
   */
  public Standby(String... upstreams) {
    this(new TreeRules(), upstreams);
  }

  /** Creates a standby with other rules, for a broken twin. */
  protected Standby(TreeRules rules, String... upstreams) {
    this.rules = rules;
    this.upstreams = List.of(upstreams);
  }

  @Override
  protected Handlers handlers() {
    Handlers handlers = withReads(Handlers.of(StandbyMessage.class, ClientMessage.class));
    return Downstreams.addTo(handlers, () -> downstreams)
        .on(Subscribe.class, (from, asks) -> downstreams.onSubscribe(from, asks))
        .on(Feed.class, this::onFeed)
        .on(Offer.class, this::onOffer)
        .on(Handed.class, this::onHanded)
        .on(Refused.class, (from, refused) -> place.onRefused(from))
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .answers(LabelWanted.class, LabelTold.class)
        .answers(Done.class, NotLeader.class, Rejected.class, Busy.class);
  }

  @Override
  protected void onStart() {
    ReplicaRules rulesOfCopies = new ReplicaRules();
    data = new ReplicaData(
        loadSnapshot(Chunk.class), loadLog(Entry.class), logBounds(), rulesOfCopies, host);
    data.commit(data.lastIndex(), false); // it was committed when it came
    data.applyUpTo(data.lastIndex(), (index, request, answer) -> {});
    following = new Following(loadStaged(Chunk.class), data, rulesOfCopies, host);
    downstreams = new Downstreams(data, rules, host, this::source);
    serveReads(data, this::role, rules.reads());
    List<String> candidates = Stream.concat(upstreams.stream(), peers().stream())
        .filter(name -> !name.equals(self()))
        .distinct()
        .toList();
    Label told = load(Told.class).map(Told::label).orElse(Label.NONE);
    place = new Place(told, candidates, data, rules, host);
    load(Promotion.class)
        .ifPresentOrElse(promotion -> lead(promotion.epoch()), () -> traceRole("standby", 0));
    beat();
  }

  private void beat() {
    if (leading != null) {
      leading.beat();
      leadingBeats++;
    } else {
      place.beat();
    }
    downstreams.beat();
    setTimer("beat", Downstreams.BEAT, this::beat);
  }

  @Override
  protected void endOfTurn() {
    if (leading != null) {
      leading.endOfTurn();
    }
    downstreams.endOfTurn();
    answerReaders();
    data.shorten(downstreams.isHandingOver());
  }

  /** The limits for its log. */
  protected LogBounds logBounds() {
    return LogBounds.DEFAULT;
  }

  /** A standby is no member, so it confirms no leader. */
  private ReadHost.Role role() {
    boolean isLeading = leading != null;
    return new ReadHost.Role(
        label().epoch(),
        isLeading ? self() : "",
        place.upstream(),
        false,
        isLeading && leading.knowsWhatIsCommitted(),
        List.of());
  }

  /** Its label; as a leader it uses its own beats. */
  private Label label() {
    return leading == null
        ? place.label()
        : new Label(ledEpoch, leading.ledFrom(), leadingBeats, 0);
  }

  private Downstreams.Source source() {
    return new Downstreams.Source(label(), end());
  }

  /** The commit index of the leader, as far as it is known here. */
  private long end() {
    return leading == null ? end : data.committed();
  }

  private void onFeed(String from, Feed feed) {
    if (isTaken(from, feed.label(), feed.end())) {
      answer(following.take(rules.placed(feed.asAppend(), data)));
    }
  }

  private void onOffer(String from, Offer offer) {
    if (isTaken(from, offer.label(), offer.end())) {
      answer(following.onOffer(new SnapshotOffer(label().epoch(), offer.stamp())));
    }
  }

  private void onHanded(String from, Handed handed) {
    if (isTaken(from, handed.label(), handed.end())) {
      answer(following.onChunk(new SnapshotChunk(label().epoch(), handed.chunk())));
    }
  }

  /** True if the message of this upstream is accepted. A leader has no upstream. */
  private boolean isTaken(String from, Label theirs, long newEnd) {
    if (!place.isFedBy(from, theirs)) {
      return false;
    }
    end = newEnd;
    lag.mark(end, now());
    return true;
  }

  /** Sends the upstream what a follower would send to its leader. */
  private void answer(Record said) {
    if (said instanceof Flushed flushed) {
      reply(new Fed(flushed.index()));
    } else if (said instanceof Missing missing) {
      place.subscribeFrom(missing.after());
    } else if (said instanceof SnapshotWanted wanted) {
      reply(new Wanted(wanted.stamp(), wanted.chunk()));
    } else {
      reply(new Differs());
    }
  }

  /**
   * Makes it the leader of a new epoch, in which it acknowledges writes alone. Use this only when
   * all members are permanently lost. No other node is asked, and entries that this standby does
   * not have are lost. Its downstreams follow the new epoch, and remove entries that it does not
   * have.
   *
   * @return the epoch, which leaves room for those that the members may have had in the meantime
   */
  public final Future<Long> promote() {
    return begin(promise -> {
      if (leading == null) {
        long latest = Math.max(place.bound().epoch(), data.log().lastEpoch());
        Promotion promotion = new Promotion(latest + EPOCHS_OF_MEMBERS);
        save(promotion);
        lead(promotion.epoch());
      }
      promise.complete(ledEpoch);
    });
  }

  private void lead(long epoch) {
    traceRole("leader", epoch);
    place.end();
    ledEpoch = epoch;
    leading =
        new Leading(epoch, List.of(), data, Leading.Settings.DEFAULT, new ReplicaRules(), host);
  }

  private void onRequest(String client, Request request) {
    if (leading == null) {
      send(client, new NotLeader(request.sequence(), ""));
    } else {
      leading.onRequest(client, request);
    }
  }

  @Override
  protected Configuration configuration() {
    return new Configuration(ledEpoch, 0, Mode.ASYNC, List.of(self()));
  }

  @Override
  protected void configure(Configuration next) {
    throw new IllegalStateException("a promoted standby has no members to agree with on " + next);
  }

  /** The status of this standby, for operators. */
  public final Future<Status> status() {
    return begin(promise -> promise.complete(new Status(
        self(),
        leading == null ? "standby" : "leader",
        place.upstream(),
        label().depth(),
        label().epoch(),
        data.lastIndex(),
        Math.max(0, end() - data.lastIndex()),
        lag.behind(data.lastIndex(), end(), now()),
        place.isCutOff(),
        data.counts(),
        downstreams.state().stream().map(Downstreams.State::name).toList())));
  }

  @Override
  protected void checkInvariants() {
    data.checkInvariants();
  }

  @Override
  public State state() {
    return new State(
        leading == null ? "standby" : "leader",
        place.upstream(),
        label(),
        leading == null ? place.bound() : label(),
        data.front(),
        following.state(),
        data.log().all(),
        data.values(),
        place.state(),
        downstreams.state(),
        leading == null ? null : leading.state());
  }
}
