package dev.understudy.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftServer;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Jobs start and stop slowly, fail to, and end by themselves, while their instances are cut off. */
@Isolated("reads the log of SingletonJob")
class SingletonJobChaosTest {
  private static final Logger LOG = Logger.getLogger(SingletonJob.class.getName());
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final List<String> INSTANCES = List.of("alice", "bob");

  private final Map<String, Job> alive = new TreeMap<>(); // by instance
  private final Set<String> seen = new TreeSet<>();
  private Random random;
  private boolean isCalm;

  private final class Job extends VerticleBase {
    private final String instance;
    private boolean isWarnedOf;

    Job(String instance) {
      this.instance = instance;
    }

    @Override
    public Future<?> start() {
      assertThat(alive.put(instance, this)).as("a second copy on " + instance).isNull();
      assertThat(alive.values().stream().filter(job -> !job.isWarnedOf))
          .as("copies that no warning has named")
          .containsExactly(this);
      if (happens("a part fails to stop")) {
        vertx.deployVerticle(new Stubborn());
      }
      return step("start").onFailure(cause -> alive.remove(instance)).onSuccess(done -> work());
    }

    private void work() {
      vertx.setPeriodic(100, tick -> assertThat(alive).as("timers end").containsValue(this));
      if (happens("it ends by itself")) {
        vertx.setTimer(1 + random.nextInt(1000), timer -> vertx.undeploy(deploymentID()));
      }
    }

    @Override
    public Future<?> stop() {
      return step("stop").andThen(done -> alive.remove(instance));
    }

    private Future<?> step(String name) {
      boolean fails = happens(name + " fails");
      return vertx
          .timer(happens(name + " is slow") ? 10 + random.nextInt(4000) : 10)
          .expecting(done -> !fails);
    }
  }

  private static final class Stubborn extends VerticleBase {
    @Override
    public Future<?> stop() {
      return Future.failedFuture("stubborn");
    }
  }

  private boolean happens(String event) {
    boolean does = !isCalm && random.nextInt(3) == 0;
    if (does) {
      seen.add(event);
    }
    return does;
  }

  @AfterEach
  void releaseLog() {
    LOG.setFilter(null);
  }

  @Test
  @Tag("thorough")
  @DisplayName("An instance never runs two copies, no overlap is silent, and one runs in the end")
  void search() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        play(cluster, seed);
      }
    }
    assertThat(seen).contains("start is slow", "start fails", "stop is slow", "stop fails");
    assertThat(seen).contains("it ends by itself", "a part fails to stop", "a job is late");
  }

  private void play(Cluster cluster, int seed) {
    random = new Random(seed);
    isCalm = false;
    alive.clear();
    List<Throwable> broken = new ArrayList<>();
    LOG.setFilter(warning -> {
      if (warning.getThrown() instanceof AssertionError inStart) {
        broken.add(inStart);
      } else if (warning.getMessage().contains("at the end of its lease")) {
        seen.add("a job is late");
        Optional.ofNullable(alive.get(Vertx.currentContext().config().getString("instance")))
            .ifPresent(job -> job.isWarnedOf = true);
      }
      return false;
    });
    cluster.keep(Keep.NOTHING);
    cluster.start(() -> new RaftServer(new KeyValueMachine()), "athens");
    cluster.awaitLeader();
    INSTANCES.forEach(name -> cluster.join(name, instance(cluster.client(name + "-client"))));
    for (int cut = 0; cut < 8; cut++) {
      cluster.runFor(Duration.ofMillis(1 + random.nextInt(2000)));
      cluster.isolate(INSTANCES.get(random.nextInt(2)) + "-client");
      cluster.runFor(Duration.ofMillis(1 + random.nextInt(2000)));
      cluster.heal();
    }
    isCalm = true;
    cluster.runFor(LEASE.multipliedBy(12));
    assertThat(broken).as("seed " + seed).isEmpty();
    assertThat(alive.values()).as("seed " + seed).hasSize(1).noneMatch(job -> job.isWarnedOf);
  }

  private Node instance(Client client) {
    return new Node() {
      @Override
      protected void onStart() {
        vertx.deployVerticle(
            new SingletonJob(client, "report", LEASE, token -> new Job(self())),
            new DeploymentOptions().setConfig(JsonObject.of("instance", self())));
      }

      @Override
      protected Handlers handlers() {
        return Handlers.of();
      }
    };
  }
}
