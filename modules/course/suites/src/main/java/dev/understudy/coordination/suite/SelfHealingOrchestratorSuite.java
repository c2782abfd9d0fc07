package dev.understudy.coordination.suite;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.coach.Trial;
import dev.understudy.coach.TrialFailure;
import dev.understudy.coordination.Coordination;
import dev.understudy.coordination.Orchestrator;
import dev.understudy.coordination.Session;
import dev.understudy.coordination.WatchMessage.Changed;
import dev.understudy.coordination.scenario.WorkerSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges the program that three workers run, while servers, workers and their leader fail. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class SelfHealingOrchestratorSuite {
  private static final int FEW = 2;
  private static final Duration PATIENCE = Duration.ofMillis(500);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration LATER = Duration.ofSeconds(2);

  private static final String REGISTERS =
      "OR1 every worker has its key worker/NAME, and one of them has the lock \"leader\"";
  private static final String SERVERS = "OR2 a server that fails is replaced soon";
  private static final String ONCE = "OR3 only what has failed is replaced, and once";
  private static final String WORKERS = "OR4 a worker that fails is replaced soon";
  private static final String LEADERS =
      "OR5 when the leader fails another one is elected, and replaces it";
  private static final String GOES_ON = "OR6 a repair that was not finished is begun again";
  private static final String ROLES =
      "OR7 every worker watches the servers, and only the leader watches the workers";
  private static final String NO_CHANGE_LOST = "OR8 a watch continues after the last change seen";
  private static final String PATIENT =
      "OR9 a replacement is ordered at once, and again whenever the patience is over";
  private static final String INDEPENDENT = "OR10 a repair does not wait for another one";
  private static final String ENDED = "OR11 a program whose session has ended orders nothing";

  /** Begins the program of a worker, given its session, what replaces a node, and for how long that takes. */
  protected abstract void start(Coordination session, Consumer<String> replace, Duration patience);

  private static void withSeeds(int many, Trial.Story story) {
    try {
      Trial.withSeeds(many, story);
    } catch (TrialFailure failure) {
      throw failure.without(event -> !(event instanceof TraceEvent.Noted
          || event instanceof TraceEvent.Started
          || event instanceof TraceEvent.FaultBegan
          || event instanceof TraceEvent.FaultEnded));
    }
  }

  /** The nodes, and a record of what the program on trial had replaced. */
  private final class Stage {
    final Cluster cluster;
    final WorkerSite site;
    final List<String> orders = new ArrayList<>();
    String orderedBy = ""; // the last one
    int broken; // the number of orders that will have no effect
    final Set<String> beyondRepair = new TreeSet<>(); // orders for these have no effect
    final List<Duration> times = new ArrayList<>(); // of the orders for server-1

    Stage(Cluster cluster) {
      this(cluster, PATIENCE);
    }

    Stage(Cluster cluster, Duration patience) {
      this.cluster = cluster;
      this.site = new WorkerSite(
          cluster,
          (session, replace) -> start(
              new NotedCoordination(session, cluster),
              node -> order(session.self(), node, replace),
              patience));
      expect(site::isComplete, REGISTERS, "after the start");
    }

    private void order(String worker, String node, Consumer<String> replace) {
      boolean fails = broken > 0 || beyondRepair.contains(node);
      cluster.note(worker, "orders " + node + (fails ? ", which the test keeps down" : ""));
      orders.add(node);
      orderedBy = worker;
      if (node.equals("server-1")) {
        times.add(cluster.now());
      }
      if (broken > 0) {
        broken--;
      } else if (!fails) {
        replace.accept(node);
      }
    }

    /** Loses these messages to these workers while something happens. */
    void losing(String type, List<String> workers, Runnable meanwhile) {
      List<Long> faults = workers.stream()
          .map(worker -> cluster.begin(new Loss(new Traffic("", worker, type), 1)))
          .toList();
      meanwhile.run();
      faults.forEach(cluster::end);
    }

    /** Crashes a node, and waits until its key is gone. */
    void fails(String node) {
      site.crash(node);
      String key = (WorkerSite.SERVERS.contains(node) ? "server/" : "worker/") + node;
      int before = orders.size();
      expect(
          () -> site.value(key) == null || orders.lastIndexOf(node) >= before,
          REGISTERS,
          "after " + node + " has failed");
    }

    /** The next orders for server-1 follow each other at this distance. */
    void expectOrdersEvery(Duration patience) {
      times.clear();
      expect(() -> times.size() >= 3, GOES_ON, "while server-1 does not start");
      for (int i = 1; i < times.size(); i++) {
        long apart = times.get(i).minus(times.get(i - 1)).toMillis();
        InvariantBroken.unless(
            apart >= patience.toMillis() && apart < patience.toMillis() * 3 / 2,
            PATIENT,
            "the patience is " + patience.toMillis() + " ms, and two orders for server-1 are "
                + apart + " ms apart");
      }
    }

    /** A worker fails, and is not replaced until the leader hears of it. */
    void expectOnlyLeaderWatches() {
      String leader = leader();
      String failed = follower();
      orders.clear();
      losing("Changed", List.of(leader), () -> {
        fails(failed);
        cluster.runFor(PATIENCE);
      });
      InvariantBroken.unless(
          !orders.contains(failed) || orderedBy.equals(leader),
          ROLES,
          leader + " leads, and " + orderedBy + " replaces " + failed);
      expect(site::isComplete, WORKERS, "after " + failed + " has failed");
    }

    String leader() {
      return site.value(Orchestrator.LEADER);
    }

    String follower() {
      return WorkerSite.WORKERS.stream()
          .filter(worker -> !worker.equals(leader()))
          .findFirst()
          .orElseThrow();
    }

    void expect(BooleanSupplier isSo, String promise, String when) {
      Duration last = cluster.now().plus(SOON);
      while (!isSo.getAsBoolean()) {
        InvariantBroken.unless(
            cluster.now().compareTo(last) < 0,
            promise,
            () -> SOON.toSeconds() + " s " + when + ", the test still waits; replacements ordered: "
                + orders);
        cluster.runFor(Duration.ofMillis(20));
      }
    }

    /** This node fails; soon all run again, and a while later nothing else was replaced. */
    void failsAndReturns(String node, String promise) {
      int before = orders.size();
      site.crash(node);
      expect(site::isComplete, promise, "after " + node + " has failed");
      cluster.runFor(LATER);
      List<String> since = orders.subList(before, orders.size());
      InvariantBroken.unless(
          since.equals(List.of(node)),
          ONCE,
          () -> node + " failed, and replaced were " + since,
          node);
    }
  }

  @Test
  @Order(11)
  @Tag("servers")
  @DisplayName("A server fails, and one of the three workers that notice it replaces it")
  void server() {
    withSeeds(FEW, cluster -> new Stage(cluster).failsAndReturns("server-1", SERVERS));
  }

  @Test
  @Order(12)
  @Tag("servers")
  @DisplayName("The next failure is repaired too, and so is the next one of the same server")
  void again() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      List.of("server-1", "server-2", "server-1")
          .forEach(server -> stage.failsAndReturns(server, SERVERS));
    });
  }

  @Test
  @Order(13)
  @Tag("servers")
  @DisplayName("Any worker replaces a server, even if no other one hears of the failure")
  void everyWorker() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      for (String worker : List.of(stage.leader(), stage.follower())) {
        List<String> others =
            WorkerSite.WORKERS.stream().filter(other -> !other.equals(worker)).toList();
        stage.losing("Changed", others, () -> {
          stage.site.crash("server-1");
          stage.expect(
              stage.site::isComplete, ROLES, "after only " + worker + " was told of a failure");
        });
        cluster.runFor(PATIENCE.multipliedBy(2));
      }
    });
  }

  @Test
  @Order(14)
  @Tag("servers")
  @DisplayName("Two failures that a watch reports together are both repaired")
  void together() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      cluster.runFor(PATIENCE);
      stage.losing("Changed", WorkerSite.WORKERS, () -> {
        WorkerSite.SERVERS.forEach(stage.site::crash);
        cluster.runFor(LATER);
      });
      stage.expect(stage.site::isComplete, SERVERS, "after both servers have failed");
    });
  }

  @Test
  @Order(15)
  @Tag("servers")
  @DisplayName("A watch misses no change, and does not ask for the same ones indefinitely")
  void nextRevision() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      Session operator = cluster.join("operator", new Session(SOON));
      cluster.runFor(PATIENCE);
      // No other request gets a revision in between, and each change is reported by itself.
      Stream.concat(WorkerSite.SERVERS.stream(), WorkerSite.WORKERS.stream())
          .forEach(node -> cluster.begin(new Loss(new Traffic(node, "", "Request"), 1)));
      for (String server : WorkerSite.SERVERS) {
        cluster.await(operator.delete("server/" + server));
        cluster.runFor(Duration.ofMillis(80));
      }
      cluster.heal();
      stage.expect(
          stage.site::isComplete,
          NO_CHANGE_LOST,
          "after two keys were deleted in consecutive revisions");
      cluster.runFor(LATER);
      int before = cluster.trace().events().size();
      cluster.runFor(PATIENCE);
      InvariantBroken.unless(
          cluster.trace().events().stream()
              .skip(before)
              .noneMatch(event ->
                  event instanceof TraceEvent.Sent sent && sent.message() instanceof Changed),
          NO_CHANGE_LOST,
          "all repairs are over, and the workers are still sent changes");
    });
  }

  @Test
  @Order(21)
  @Tag("watchers")
  @DisplayName("A worker fails, and the leader of the workers replaces it; and the same once more")
  void worker() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      stage.failsAndReturns(stage.follower(), WORKERS);
      stage.failsAndReturns(stage.follower(), WORKERS);
    });
  }

  @Test
  @Order(22)
  @Tag("watchers")
  @DisplayName("The leader fails, another one is elected, and replaces it; and the same once more")
  void leader() {
    withSeeds(FEW, cluster -> {
      Stage stage = new Stage(cluster);
      stage.failsAndReturns(stage.leader(), LEADERS);
      stage.failsAndReturns(stage.leader(), LEADERS);
    });
  }

  @Test
  @Order(23)
  @Tag("watchers")
  @DisplayName("Only the leader replaces workers")
  void onlyLeader() {
    withSeeds(1, cluster -> new Stage(cluster).expectOnlyLeaderWatches());
  }

  @Test
  @Order(31)
  @Tag("goes-on")
  @DisplayName("A replacement that does not start is ordered again")
  void brokenReplacement() {
    withSeeds(1, cluster -> {
      Stage stage = new Stage(cluster);
      stage.broken = WorkerSite.WORKERS.size(); // even if each of them tries once
      stage.site.crash("server-1");
      stage.expect(stage.site::isComplete, GOES_ON, "after server-1 has failed");
    });
  }

  @Test
  @Order(32)
  @Tag("goes-on")
  @DisplayName("The worker that repairs a server fails in the middle, and another one goes on")
  void brokenRepair() {
    withSeeds(FEW, cluster -> {
      Stage stage = new Stage(cluster);
      stage.broken = 1;
      stage.site.crash("server-1");
      stage.expect(() -> !stage.orders.isEmpty(), SERVERS, "after server-1 has failed");
      stage.beyondRepair.add(stage.orderedBy); // or it would return and do the repair itself
      stage.site.crash(stage.orderedBy);
      stage.expect(
          () -> cluster.isRunning("server-1"), GOES_ON, "after the worker has failed for good");
      stage.beyondRepair.clear();
      stage.expect(stage.site::isComplete, GOES_ON, "after the worker has failed as well");
    });
  }

  @Test
  @Order(33)
  @Tag("goes-on")
  @DisplayName("A server and two leaders fail, one after the other, at any distance in time")
  void anyMoment() {
    for (int millis = 0; millis <= 2000; millis += 400) {
      Duration distance = Duration.ofMillis(millis);
      withSeeds(1, cluster -> {
        Stage stage = new Stage(cluster);
        String first = stage.leader();
        stage.site.crash("server-2");
        cluster.runFor(distance);
        stage.site.crash(first);
        cluster.runFor(distance);
        String second = stage.leader();
        if (second != null && cluster.isRunning(second)) {
          stage.site.crash(second);
        }
        stage.expect(stage.site::isComplete, GOES_ON, "after the last of them has failed");
      });
    }
  }

  @Test
  @Order(34)
  @Tag("goes-on")
  @DisplayName("A replacement gets its time to start, and other repairs go on meanwhile")
  void patience() {
    withSeeds(1, cluster -> {
      Duration patience = Duration.ofMillis(800);
      Stage stage = new Stage(cluster, patience);
      stage.beyondRepair.add("server-1");
      stage.fails("server-1");
      cluster.runFor(patience.dividedBy(2));
      InvariantBroken.unless(
          !stage.orders.isEmpty(),
          PATIENT,
          "the key of server-1 has been gone for 400 ms, and nothing is ordered");
      stage.expectOrdersEvery(patience);
      stage.site.crash("server-2");
      stage.expect(
          () -> cluster.isRunning("server-2"),
          INDEPENDENT,
          "after server-2 has failed while server-1 does not start");
    });
  }

  @Test
  @Order(35)
  @Tag("goes-on")
  @DisplayName("When sessions end during a repair, the old programs stop and the new ones go on")
  void sessionsEnd() {
    // The session ends while its worker reads a key, or while it waits.
    for (Duration patience : List.of(PATIENCE, Duration.ofMillis(1300))) {
      withSeeds(1, cluster -> {
        Stage stage = new Stage(cluster, patience);
        stage.beyondRepair.addAll(WorkerSite.WORKERS);
        stage.beyondRepair.add("server-1");
        stage.site.crash("server-1");
        stage.expect(() -> !stage.orders.isEmpty(), SERVERS, "after server-1 has failed");
        stage.orders.clear();
        stage.losing("", WorkerSite.WORKERS, () -> cluster.runFor(Duration.ofMillis(1200)));
        InvariantBroken.unless(
            stage.orders.isEmpty(),
            ENDED,
            "no worker gets an answer, and " + stage.orderedBy + " orders " + stage.orders);
        stage.expectOrdersEvery(patience);
        stage.beyondRepair.clear();
        stage.expect(stage.site::isComplete, GOES_ON, "after server-1 can start again");
        stage.expectOnlyLeaderWatches();
      });
    }
  }
}
