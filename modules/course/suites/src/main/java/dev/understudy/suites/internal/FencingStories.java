package dev.understudy.suites.internal;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.fencing.scenario.FencingOperator;
import dev.understudy.fencing.scenario.Lead;
import dev.understudy.fencing.scenario.Leader;
import dev.understudy.fencing.suite.EpochsAndLeasesSuite.Holder;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The stories of a pair of leaders that write to a shared storage. */
public final class FencingStories {
  private static final String NO_OLD_WRITE = "L2 a storage accepts no write of an old epoch";
  private static final String STORAGE = Blueprint.STORAGE;
  private static final List<String> LOCKS = List.of("lock-1", "lock-2", "lock-3");
  private static final List<String> VOTERS = List.of("vote-athens", "vote-byzantium", "witness");
  private static final Duration LEASE = Duration.ofMillis(600);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final int WRITES = 20; // enough to be seen in a picture

  /** Creates the holder's side of a lease. */
  @FunctionalInterface
  public interface Leases {
    /** A lease that no server has granted yet. */
    Holder create(int servers, Duration length, Duration margin);
  }

  /** Starts a failover. */
  @FunctionalInterface
  public interface Failovers {
    /** Joins it as "failover", and returns what replaces the leader by the node of a name. */
    Function<String, Future<Void>> join(
        Cluster cluster, String power, List<String> voters, String leader);
  }

  /** A {@link Leader} never steps down. This one has that role only while it may act. */
  private static final class Shown extends Node {
    private final Leader leader;
    private String role = ""; // volatile: as traced last

    Shown(Leader leader) {
      this.leader = leader;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().hosts("leader", leader, reported -> {});
    }

    @Override
    protected void endOfTurn() {
      Leader.State state = state();
      String now = state.mayAct() ? "leader" : state.epoch() > 0 ? "no lease" : "standby";
      if (!now.equals(role)) {
        role = now;
        traceRole(role, state.epoch());
      }
    }

    @Override
    public Leader.State state() {
      return leader.state();
    }
  }

  private FencingStories() {}

  /** A paused leader is replaced. Its lease ends, and the storage refuses its late write. */
  public static LiveStory lateWrite(
      Supplier<Node> storage, Function<Duration, Node> server, Leases leases) {
    return new LiveStory("Your epochs and leases", stage -> {
      Cluster cluster = stage.cluster;
      cluster.attach(storage, STORAGE);
      cluster.attach(() -> server.apply(LEASE), LOCKS.toArray(String[]::new));
      startPair(cluster, () -> {
        Holder lease = leases.create(LOCKS.size(), LEASE, LEASE.dividedBy(10));
        return new Leader(LOCKS, lease.onGranted(), lease.isValid(), List.of(STORAGE));
      });
      List<String> fences = Stream.concat(LOCKS.stream(), Stream.of(STORAGE)).toList();
      FencingOperator operator = cluster.join("operator", new FencingOperator(fences, 3));
      operator.replaceBy("athens");
      awaitWrites(stage, "athens");
      stage.tell("Athens gets a lease from your three servers, and keeps writing to your storage.");

      cluster.crash("lock-3");
      cluster.pause("athens");
      cluster.cut("byzantium", STORAGE); // its first write would tell the storage the new epoch
      Duration paused = cluster.now();
      operator.replaceBy("byzantium");
      stage.await("byzantium gets the lease", () -> leader(cluster, "byzantium").mayAct());
      unless(
          !leader(cluster, "athens").mayAct(),
          "L3 at most one leader holds the lease",
          "byzantium has got it, and that of athens is still valid");
      stage.tell("One server crashes, and athens is paused. After "
          + cluster.now().minus(paused).toMillis()
          + " ms its lease has ended, and byzantium has one from the other two.");

      cluster.crash(STORAGE);
      stage.linger(200);
      cluster.restart(STORAGE);
      cluster.resume("athens");
      expectRefusal(stage, new StorageMessage.Write(1, Long.MAX_VALUE));
      stage.tell("Your storage restarts before it has heard from byzantium. Athens wakes up, and"
          + " sends a write for which it had checked its lease before the pause. It is refused.");

      cluster.mend("byzantium", STORAGE);
      awaitWrites(stage, "byzantium");
      expectNoOverwrite(cluster);
      stage.tell("Byzantium reaches your storage, which accepts its writes.");
    });
  }

  private static void expectRefusal(LiveStage stage, StorageMessage.Write late) {
    Cluster cluster = stage.cluster;
    int refused = leader(cluster, "athens").refused();
    cluster.tell("athens", STORAGE, late);
    stage.await("your storage refuses the late write of athens", () -> {
      boolean isRefused = leader(cluster, "athens").refused() > refused;
      unless(
          !stored(cluster).accepted().contains(late),
          NO_OLD_WRITE,
          "it has accepted one of epoch 1, after it had confirmed epoch 2 and restarted");
      return isRefused;
    });
  }

  /** One failover has to wait for the witness, and the next for the power switch. */
  public static LiveStory stonith(Failovers failovers) {
    return new LiveStory("Your STONITH and witness", stage -> {
      Cluster cluster = stage.cluster;
      cluster.attach(OpenStorage::new, STORAGE);
      cluster.attach(() -> new LeaseServer(SHORT), VOTERS.toArray(String[]::new));
      cluster.attach(() -> PowerSwitch.oncePerOrder(SHORT, cluster::powerOff), "power");
      startPair(cluster, () -> new Leader(List.of(), new Lease(0, SHORT, SHORT), List.of(STORAGE)));
      Function<String, Future<Void>> replaceBy = failovers.join(cluster, "power", VOTERS, "athens");
      cluster.tell("operator", "athens", new Lead(1));
      awaitWrites(stage, "athens");
      stage.tell("Athens leads, and writes to a storage that checks nothing.");

      cluster.partition("athens vote-athens witness", "byzantium vote-byzantium failover");
      cluster.await(replaceBy.apply("byzantium"));
      stage.linger(800);
      unless(
          leader(cluster, "byzantium").epoch() == 0,
          "Q3 nobody is promoted without a majority of the votes",
          "byzantium leads, and only one of three voters could be reached");
      unless(
          cluster.isRunning("athens"),
          "Q3 nobody is switched off without a majority of the votes",
          "athens is off, and only one of three voters could be reached");
      stage.tell("A partition leaves your failover with one vote of three. It promotes nobody, and"
          + " athens goes on.");

      cluster.partition("athens vote-athens", "byzantium vote-byzantium failover witness");
      awaitTakeover(stage, "athens", "byzantium");
      stage.tell("The witness can be reached again. Byzantium is promoted, and athens is off.");

      cluster.heal();
      cluster.restart("athens");
      cluster.isolate("power");
      cluster.await(replaceBy.apply("athens"));
      stage.linger(800);
      expectOneLeader(cluster, "byzantium", "athens");
      stage.tell(
          "Athens restarts, and is to lead again. Your failover reaches all voters but not the"
              + " power switch, and promotes nobody.");

      cluster.heal();
      awaitTakeover(stage, "byzantium", "athens");
      stage.tell("The switch can be reached again. Athens is promoted, and byzantium is off.");
    });
  }

  static void expectNoOverwrite(Cluster cluster) {
    int overwritten = stored(cluster).overwritten();
    unless(
        overwritten == 0,
        NO_OLD_WRITE,
        "it has accepted " + overwritten + " after a write of a later one");
  }

  private static void startPair(Cluster cluster, Supplier<Leader> leader) {
    cluster.start(() -> new Shown(leader.get()), "athens", "byzantium");
  }

  private static void awaitTakeover(LiveStage stage, String old, String successor) {
    stage.await(
        successor + " is promoted", () -> leader(stage.cluster, successor).epoch() > 0);
    expectOneLeader(stage.cluster, old, successor);
    awaitWrites(stage, successor);
  }

  /** A machine that is off stays off, so it is read last. */
  private static void expectOneLeader(Cluster cluster, String old, String successor) {
    unless(
        leader(cluster, successor).epoch() == 0 || !cluster.isRunning(old),
        "L4 nobody is promoted before the old leader is off",
        successor + " leads, and " + old + " still runs");
  }

  private static void awaitWrites(LiveStage stage, String name) {
    LongSupplier writes = () -> {
      long epoch = leader(stage.cluster, name).epoch();
      return stored(stage.cluster).accepted().stream()
          .filter(one -> one.epoch() == epoch)
          .count();
    };
    long before = writes.getAsLong();
    stage.await(
        "the storage accepts " + WRITES + " more writes of " + name,
        () -> writes.getAsLong() >= before + WRITES);
  }

  private static Leader.State leader(Cluster cluster, String name) {
    return cluster.state(name, Leader.State.class);
  }

  static FencedStorage.State stored(Cluster cluster) {
    return cluster.state(STORAGE, FencedStorage.State.class);
  }
}
