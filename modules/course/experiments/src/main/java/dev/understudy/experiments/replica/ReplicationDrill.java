package dev.understudy.experiments.replica;

import dev.understudy.checker.Drill;
import dev.understudy.checker.DrillClients;
import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.failover.drill.DrillJudge;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.Victim;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulationFailure;
import dev.understudy.sim.WakeOrder;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A failover drill: clients write, a replica fails, an operator reacts after about {@link #REACTION},
 * and at the end an auditor reads every key. The seed decides the number of replicas and clients,
 * when the failure happens, how long it lasts, and which clients are cut off together with the
 * victim. Each side of a partition has at least one.
 *
 * <p>A run breaks a promise if
 *
 * <ul>
 *   <li>the cluster did not recover,
 *   <li>with {@link Mode#QUORUM} or {@link Mode#SYNC} an acknowledged write was lost (R1), or the
 *       history is not linearizable, or the check gave up,
 *   <li>with {@link Mode#ASYNC} the lost writes are not exactly those that the promoted leader had
 *       never saved (R3); losing those is the price of this mode, not a broken promise,
 *   <li>with {@link Mode#SEMI_SYNC} the same, or one of them was acknowledged while the leader did
 *       not report that it continues alone: a drill fails one replica, and that must not cost a
 *       write,
 *   <li>an invariant of the replicas was broken.
 * </ul>
 */
public final class ReplicationDrill {
  /** The operator's reaction time, unless another one is given. A person usually takes minutes. */
  public static final Duration REACTION = Duration.ofSeconds(3);

  /**
   * A cluster that has not recovered this long after the reaction and the fault will not: clients
   * stop, so that the run ends.
   */
  private static final Duration MAX_RECOVERY = Duration.ofSeconds(37);

  private static final Duration MOST_PATIENCE = Client.DEADLINE.plusSeconds(2);

  private final Mode mode;
  private final Failure failure;
  private final Victim victim;
  private final Supplier<? extends Replica> replicas;
  private final Supplier<? extends Operator> operators;
  private final Duration reaction;
  private final Duration faultTime; // null: the seed decides

  /** Creates a drill in which the leader fails. */
  public ReplicationDrill(Mode mode, Failure failure) {
    this(mode, failure, Victim.LEADER);
  }

  /** Creates a drill in which the leader or a follower fails. */
  public ReplicationDrill(Mode mode, Failure failure, Victim victim) {
    this(mode, failure, victim, () -> new Replica(mode), Operator::new);
  }

  /**
   * Creates a drill with other replicas or another operator, to test that it catches broken ones.
   */
  public ReplicationDrill(
      Mode mode,
      Failure failure,
      Victim victim,
      Supplier<? extends Replica> replicas,
      Supplier<? extends Operator> operators) {
    this(mode, failure, victim, replicas, operators, REACTION, null);
  }

  private ReplicationDrill(
      Mode mode,
      Failure failure,
      Victim victim,
      Supplier<? extends Replica> replicas,
      Supplier<? extends Operator> operators,
      Duration reaction,
      Duration faultTime) {
    this.mode = mode;
    this.failure = failure;
    this.victim = victim;
    this.replicas = replicas;
    this.operators = operators;
    this.reaction = reaction;
    this.faultTime = faultTime;
  }

  /** A copy whose operator reacts after this time, give or take a sixth, and at most 0.5 s. */
  public ReplicationDrill withReaction(Duration time) {
    Require.notNegative("the reaction time", time);
    return new ReplicationDrill(mode, failure, victim, replicas, operators, time, faultTime);
  }

  /**
   * A copy whose fault lasts this long. Otherwise it ends within 0.7 s of the operator's reaction, or
   * after 0.4 to 1 s if no operator is needed, and only every second crashed replica restarts.
   */
  public ReplicationDrill withFaultTime(Duration time) {
    Require.positive("the fault's time", time);
    return new ReplicationDrill(mode, failure, victim, replicas, operators, reaction, time);
  }

  /** Without a follower writes continue, except with SYNC: then an operator must remove it. */
  public boolean needsOperator() {
    return victim == Victim.LEADER || mode == Mode.SYNC;
  }

  /** One run and its trace. */
  public record Played(DrillRun run, Trace trace) {
    /** True if the outage ended because the drill ended the fault, and before any promotion. */
    public boolean hasWaitedForMember() {
      return run.rto()
          .flatMap(rto -> Drill.longestDowntime(trace, DrillClients.AUDITOR))
          .filter(downtime -> downtime.endOfFault(trace).isPresent())
          .filter(downtime -> !isPromotedBy(downtime.until()))
          .isPresent();
    }

    private boolean isPromotedBy(Duration time) {
      return trace.events().stream()
          .anyMatch(event -> event instanceof TraceEvent.RoleChanged change
              && change.role().equals("leader")
              && change.epoch() > 1
              && change.atNanos() <= time.toNanos());
    }
  }

  /** Runs the drill once, and keeps the trace. The same seed gives the same run. */
  public Played play(long seed) {
    return play(seed, WakeOrder.SEEDED);
  }

  /** The same with this order after a pause. */
  public Played play(long seed, WakeOrder order) {
    try (Cluster cluster = Cluster.simulated(seed).wakeOrder(order)) {
      String broken = "";
      try {
        new Stage(cluster, seed).play();
      } catch (SimulationFailure invariant) {
        broken = invariant.getMessage();
      }
      Trace trace = cluster.trace();
      return new Played(
          broken.isEmpty()
              ? DrillJudge.judge(mode, trace)
              : DrillJudge.measured(trace).violating(broken),
          trace);
    }
  }

  /**
   * One run: replicas, an operator, and clients that write continuously, each to its own keys and
   * sometimes to a shared one. Then the failure happens.
   */
  final class Stage {
    private final Cluster cluster;
    private final RandomStream random;
    private final List<String> members;
    private final List<String> clients;
    private final String failing;
    private final Operator operator;

    Stage(Cluster cluster, long seed) {
      this.cluster = cluster;
      random = new RandomStream(seed, "drill");
      members = List.of("athens", "byzantium", "cyrene", "delphi", "ephesus")
          .subList(0, random.chance(0.3) ? 5 : 3);
      clients = List.of("alice", "bob", "carol").subList(0, random.nextInt(2, 4));
      failing = members.get(victim == Victim.LEADER ? 0 : random.nextInt(1, members.size()));
      cluster.start(replicas, members.toArray(String[]::new));
      operator = cluster.join("operator", operators.get());
    }

    /** Clients are close; replicas are a few milliseconds farther from each other. */
    private void setDistances() {
      cluster.network().latency(ms(3), ms(6));
      for (String from : members) {
        for (String to : members) {
          cluster.network().latency(from, to, ms(5), ms(25));
        }
      }
    }

    void play() {
      setDistances();
      Duration endOfWriting =
          MAX_RECOVERY.plus(reaction).plus(faultTime == null ? Duration.ZERO : faultTime);
      DrillClients writers = new DrillClients(cluster, clients, random, endOfWriting);
      writeForAWhile();
      Duration reacts = around(reaction, min(ms(500), reaction.dividedBy(6)));
      Duration trouble = trouble(reacts);
      begin(trouble);
      Future<String> promoted =
          needsOperator() ? operator.promoteAfter(reacts) : Future.succeededFuture("nobody");
      writers.writeFor(trouble);
      end();
      if (needsOperator() && reacts.minus(trouble).compareTo(ms(1000)) > 0) {
        writers.writeFor(reacts.minus(trouble));
      }
      cluster.await(promoted);
      writers.awaitService(MOST_PATIENCE); // clients back off while there is no answer
      writeForAWhile();
      writers.finish();
    }

    private Duration trouble(Duration reacts) {
      if (faultTime != null) {
        return faultTime;
      }
      return needsOperator()
          ? around(reacts, min(ms(700), reacts.dividedBy(3)))
          : random.nextDuration(ms(400), ms(1000));
    }

    private Duration around(Duration time, Duration spread) {
      return random.nextDuration(time.minus(spread), time.plus(spread));
    }

    private static Duration min(Duration one, Duration other) {
      return one.compareTo(other) < 0 ? one : other;
    }

    /** Waits longer for modes with slower writes, so that a run has enough of them to lose one. */
    private void writeForAWhile() {
      cluster.runFor(
          random.nextDuration(ms(200), ms(500)).multipliedBy(mode == Mode.ASYNC ? 1 : 3));
    }

    private void begin(Duration trouble) {
      switch (failure) {
        case CRASH -> cluster.crash(failing);
        case PAUSE -> cluster.pause(failing, trouble);
        case PARTITION -> {
          List<String> inside = new ArrayList<>(List.of(failing));
          List<String> outside = new ArrayList<>(members);
          outside.remove(failing);
          outside.add("operator");
          clients.forEach(client -> (random.nextBoolean() ? inside : outside).add(client));
          if (inside.size() == 1) {
            move(clients.get(0), outside, inside); // or no old leader could acknowledge a write
          } else if (inside.containsAll(clients)) {
            move(clients.get(0), inside, outside); // or nobody could notice that service is back
          }
          cluster.partition(String.join(" ", inside), String.join(" ", outside));
        }
      }
    }

    private static void move(String client, List<String> from, List<String> to) {
      from.remove(client);
      to.add(client);
    }

    private void end() {
      if (failure == Failure.CRASH && (faultTime != null || random.nextBoolean())) {
        cluster.restart(failing);
      }
      cluster.heal();
    }

    private static Duration ms(long millis) {
      return Duration.ofMillis(millis);
    }
  }
}
