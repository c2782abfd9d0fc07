package dev.understudy.failover;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.failover.FailoverMessage.Approve;
import dev.understudy.failover.FailoverMessage.Check;
import dev.understudy.failover.FailoverMessage.HandOver;
import dev.understudy.failover.FailoverMessage.Opinion;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.failover.FailoverMessage.Routed;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replaces a leader that has failed.
 *
 * <p>A failover passes through the {@link Phase}s in order. Each phase repeats its messages until
 * it gets the answers that it needs. There is no timeout after which it continues without them: a
 * cluster without a leader is unavailable, one with two leaders damages its data.
 */
public final class Orchestrator extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMillis(300);

  /** The phases of a failover; the orchestrator is in one of them. */
  public enum Phase {
    /** Observes the leader. */
    WATCH,
    /** An observer suspects the leader; waits for others to agree. */
    CONFIRM,
    /** Enough observers agree, but it may not act alone; waits for {@link Approve}. */
    APPROVE,
    /** Prevents the old leader from doing harm. */
    FENCE,
    /** Compares the logs of the members. */
    SURVEY,
    /** Waits until the best candidate leads. */
    PROMOTE,
    /** Directs the clients to the new leader. */
    REROUTE
  }

  /**
   * The settings.
   *
   * @param observers the nodes that check the leader
   * @param suspicions how many of them have to suspect it
   * @param fences the nodes that can stop a leader
   * @param confirmations how many of them have to confirm that they did
   * @param lossBudget with {@link Mode#ASYNC} and {@link Mode#SEMI_SYNC}, how many of the entries
   *     that observers saw on the leader a candidate may lack. Later ones are lost even with 0
   * @param router the node that forwards the requests of clients
   * @param quietPeriod how long after a promotion the next failover needs approval, so that two
   *     members that fail in turn are not promoted in turn; with {@link #MANUAL} each one needs it
   */
  public record Settings(
      List<String> observers,
      int suspicions,
      List<String> fences,
      int confirmations,
      long lossBudget,
      String router,
      Duration quietPeriod) {
    /** Refuses settings that make no sense. */
    public Settings {
      Require.between("suspicions", suspicions, Math.min(1, observers.size()), observers.size());
      Require.between("confirmations", confirmations, 0, fences.size());
      Require.atLeast("lossBudget", lossBudget, 0);
      Require.notNegative("quietPeriod", quietPeriod);
    }

    /** The quiet period of a cluster in which an operator approves each failover. */
    public static final Duration MANUAL = Duration.ofDays(36_500);
  }

  /** The latest epoch, the last member told to lead, when that was, and if it is being replaced. */
  record Leadership(long epoch, String leader, long promotedMillis, boolean isReplaced) {}

  /**
   * A completed failover or switchover.
   *
   * @param lost 0 if the new leader has all that was acknowledged in the cluster's mode, unless a
   *     disk was lost; otherwise how many of the leader's entries it lacks at least, or UNKNOWN
   * @param began when each phase first began
   */
  public record Failover(
      long epoch, String leader, long lost, Map<Phase, Duration> began, Duration ended) {
    /** The loss if no entry is known to be missing, but the old leader may have acknowledged more. */
    public static final long UNKNOWN = -1;
  }

  /** The state as seen by tests and tools. */
  public record State(Phase phase, long epoch, String leader, List<Failover> failovers) {}

  private final Settings settings;
  private final Duration surveyTimeout;

  // Durable.
  private long epoch; // the latest one used; none is used twice
  private String leader; // the last one that was told to lead
  private long promotedMillis; // when that was, by the wall clock, which outlasts a restart
  private String successor = ""; // the member that a switchover prefers, during its survey

  // Volatile.
  private Phase phase;
  private long leaderIndex; // the last known index of the leader's log
  private Mode mode = Mode.QUORUM; // the one that the last candidate reported
  private final SortedMap<String, Opinion> opinions = new TreeMap<>(); // by observer
  private final SortedSet<String> stopped = new TreeSet<>(); // fences that have confirmed
  private final SortedMap<String, Standing> standings = new TreeMap<>(); // by member

  // Volatile: reports on the failover under way, and on those before.
  private long lost;
  private final Map<Phase, Duration> began = new EnumMap<>(Phase.class);
  private final List<Failover> failovers = new ArrayList<>();

  /** Creates an orchestrator. With QUORUM or SYNC, it waits rather than lose a write with a disk. */
  public Orchestrator(Settings settings) {
    this(settings, PATIENCE);
  }

  /** The same for members whose answers to a survey take longer than 300 ms. */
  public Orchestrator(Settings settings, Duration surveyTimeout) {
    this.settings = settings;
    this.surveyTimeout = Require.positive("surveyTimeout", surveyTimeout);
  }

  /** The same as the constructor. */
  public static Orchestrator withSafeSurvey(Settings settings) {
    return new Orchestrator(settings);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Opinion.class, this::onOpinion)
        .on(Approve.class, this::onApprove)
        .on(HandOver.class, this::onHandOver)
        .on(Stopped.class, this::onStopped)
        .on(Standing.class, this::onStanding)
        .on(Promoted.class, this::onPromoted)
        .on(Routed.class, this::onRouted);
  }

  @Override
  protected void onStart() {
    Leadership last =
        load(Leadership.class).orElse(new Leadership(1, Collections.min(peers()), 0, false));
    epoch = last.epoch();
    leader = last.leader();
    promotedMillis = last.promotedMillis();
    if (!last.isReplaced()) {
      promote();
    } else { // continues the switchover or the failover that was under way
      load(HandOver.class)
          .filter(it -> it.epoch() == epoch)
          .ifPresentOrElse(this::handOver, this::fence);
    }
  }

  private void beginEpoch() {
    epoch++;
    save(new Leadership(epoch, leader, promotedMillis, true));
  }

  private void enter(Phase next) {
    if (phase != next) {
      phase = next;
      traceRole(next.name().toLowerCase(Locale.ROOT), epoch);
    }
    began.putIfAbsent(next, now());
  }

  // Detect and confirm

  /**
   * Asks the observers, and repeats messages that the leader and the router may have missed.
   * Opinions count until the next check only, or an observer that has failed itself could decide.
   */
  private void check() {
    opinions.clear();
    settings.observers().forEach(observer -> send(observer, new Check(epoch, leader)));
    send(leader, new Promote(new Configuration(epoch, 0, mode, peers())));
    if (phase == Phase.REROUTE) {
      send(settings.router(), new Route(epoch, leader));
    }
    setTimer("next", INTERVAL, this::check);
  }

  private void onOpinion(String observer, Opinion opinion) {
    if (phase == Phase.FENCE || phase == Phase.SURVEY || opinion.epoch() != epoch) {
      return;
    }
    leaderIndex = Math.max(leaderIndex, opinion.lastIndex());
    opinions.put(observer, opinion);
    long suspicions = opinions.values().stream().filter(Opinion::isSuspected).count();
    if (phase == Phase.WATCH && suspicions > 0) {
      enter(Phase.CONFIRM);
    }
    if (suspicions >= settings.suspicions()) {
      if (mayActAlone()) {
        fence();
      } else {
        enter(Phase.APPROVE);
      }
    } else if (suspicions == 0
        && (phase == Phase.CONFIRM || phase == Phase.APPROVE)
        && opinions.size() == settings.observers().size()) {
      if (began.containsKey(Phase.PROMOTE)) {
        promote(); // a false alarm, which has interrupted a promotion
      } else {
        watch(); // a false alarm
      }
    }
  }

  /** The candidate of a failover is replaced at once if it fails during its promotion. */
  private boolean mayActAlone() {
    long quietUntil = promotedMillis + settings.quietPeriod().toMillis();
    return began.containsKey(Phase.FENCE) || wallClock().toEpochMilli() >= quietUntil;
  }

  private void onApprove(String operator, Approve approve) {
    if (phase == Phase.APPROVE && approve.epoch() == epoch) {
      fence();
    }
  }

  private void watch() {
    enter(Phase.WATCH);
    began.clear();
  }

  // Fence

  private void fence() {
    enter(Phase.FENCE);
    successor = "";
    beginEpoch();
    stopped.clear();
    sendStop();
  }

  private void sendStop() {
    settings.fences().forEach(fence -> send(fence, new Stop(leader, epoch)));
    setTimer("next", PATIENCE, this::sendStop);
    surveyOnceFenced();
  }

  private void onStopped(String fence, Stopped message) {
    if (phase == Phase.FENCE && message.epoch() == epoch) {
      stopped.add(fence);
      surveyOnceFenced();
    }
  }

  private void surveyOnceFenced() {
    if (stopped.size() >= settings.confirmations()) {
      survey();
    }
  }

  // Promote

  /** Replaces a working leader. It promises the next epoch itself, so no fence is needed. */
  private void onHandOver(String operator, HandOver request) {
    if (phase == Phase.WATCH && request.epoch() == epoch) {
      handOver(request);
    }
  }

  private void handOver(HandOver request) {
    successor = request.successor();
    survey();
  }

  /** To go on without the leader's answer is a failover, which may need approval. */
  private void awaitLeader() {
    if (mayActAlone()) {
      fence();
    } else {
      enter(Phase.APPROVE);
      send(leader, new Survey(epoch));
      setTimer("next", PATIENCE, this::awaitLeader);
    }
  }

  /** Each survey needs a new epoch, because a member promises an epoch once. */
  private void survey() {
    enter(Phase.SURVEY);
    beginEpoch();
    if (!successor.isEmpty()) {
      save(new HandOver(epoch, successor));
    }
    standings.clear();
    peers().forEach(member -> send(member, new Survey(epoch)));
    setTimer("next", surveyTimeout, this::choose);
  }

  private void onStanding(String member, Standing standing) {
    boolean isAwaited = phase == Phase.APPROVE && !successor.isEmpty() && member.equals(leader);
    if (phase != Phase.SURVEY && !isAwaited) {
      return;
    }
    if (standing.promised() && standing.epoch() == epoch) {
      standings.put(member, standing);
      if (isAwaited || standings.size() == peers().size()) {
        choose();
      }
    } else if (isAwaited && standing.epoch() >= epoch) {
      survey(); // the leader is back, and cannot promise this epoch any more
    } else if (standing.epoch() > epoch) {
      epoch = standing.epoch(); // the next survey will have a later one
      standings.clear();
    }
  }

  /** Chooses the member with the most recent log; if too much would be lost, asks again. */
  private void choose() {
    Standings answers = new Standings(standings, peers().size());
    answers.dropEmptied(leader);
    if (!successor.isEmpty() && !standings.containsKey(leader)) {
      awaitLeader();
      return;
    }
    Optional<String> best = answers.mostRecent(successor);
    long missing = best.map(it -> answers.lossWith(it, leaderIndex)).orElse(Long.MAX_VALUE);
    if (best.isPresent() && missing <= settings.lossBudget()) {
      LossReport report = new LossReport(standings, peers().size(), best.get());
      lost = report.lost(missing, successor.isEmpty() ? "" : leader);
      leader = best.get();
      successor = "";
      mode = standings.get(leader).configuration().mode();
      promotedMillis = wallClock().toEpochMilli();
      trace(report.text(lost));
      leaderIndex = standings.get(leader).lastIndex();
      save(new Leadership(
          epoch, leader, promotedMillis, false)); // once it is told to lead, it has to be fenced
      promote();
    } else if (standings.size() == peers().size()) {
      setTimer("next", PATIENCE, this::survey); // nobody else can answer, but logs may grow
    } else {
      survey();
    }
  }

  /** If the candidate fails, observers suspect it like a leader, and the next failover begins. */
  private void promote() {
    enter(Phase.PROMOTE);
    check();
  }

  // Re-route

  private void onPromoted(String member, Promoted message) {
    if (phase == Phase.PROMOTE && message.epoch() == epoch) {
      enter(Phase.REROUTE);
      check();
    }
  }

  private void onRouted(String router, Routed message) {
    if (phase == Phase.REROUTE && message.epoch() == epoch) {
      if (began.containsKey(Phase.SURVEY)) {
        failovers.add(new Failover(epoch, leader, lost, new EnumMap<>(began), now()));
      }
      watch();
    }
  }

  @Override
  public State state() {
    return new State(phase, epoch, leader, List.copyOf(failovers));
  }
}
