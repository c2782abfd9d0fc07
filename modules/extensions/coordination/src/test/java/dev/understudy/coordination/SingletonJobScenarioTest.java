package dev.understudy.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SingletonJobScenarioTest {
  private static final Duration LEASE = Duration.ofSeconds(2);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1)
      .start(
          () -> new RaftServer(
              new KeyValueMachine(),
              RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(150))),
          "athens",
          "byzantium",
          "cyrene");

  private final List<String> events = new ArrayList<>();
  private final List<Long> tokens = new ArrayList<>();

  /** An instance of an application. */
  private final class Instance extends Node {
    private final Client client;
    private final Duration lease;

    Instance(Client client, Duration lease) {
      this.client = client;
      this.lease = lease;
    }

    @Override
    protected void onStart() {
      vertx.deployVerticle(new SingletonJob(client, "report", lease, token -> new VerticleBase() {
        @Override
        public Future<?> start() {
          tokens.add(token);
          events.add(self() + " starts");
          return self().equals("broken")
              ? Future.failedFuture("no printer")
              : Future.succeededFuture();
        }

        @Override
        public Future<?> stop() {
          events.add(self() + " stops");
          return Future.succeededFuture();
        }
      }));
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    public Record state() {
      return client.state();
    }
  }

  private void start(String name, Duration lease) {
    cluster.join(name, new Instance(cluster.client(name + "-client"), lease));
    cluster.runFor(Duration.ofSeconds(1));
  }

  @Test
  @DisplayName(
      "A holder that is cut off stops before the next one starts, even one with a shorter lease")
  void neverTwo() {
    start("alice", LEASE);
    start("bob", LEASE.dividedBy(4));
    cluster.runFor(LEASE.multipliedBy(2));
    assertThat(events).containsExactly("alice starts");
    cluster.isolate("alice-client");
    cluster.runFor(LEASE.multipliedBy(2));
    cluster.heal();
    cluster.runFor(LEASE.multipliedBy(2));
    assertThat(events).containsExactly("alice starts", "alice stops", "bob starts");
  }

  @Test
  @DisplayName("A job that a late renewal has stopped starts again only with a higher token")
  void lateRenewal() {
    start("alice", LEASE);
    for (long millis = 1000; millis <= 1800; millis += 50) {
      cluster.pause("alice-client", Duration.ofMillis(millis));
      cluster.runFor(LEASE.multipliedBy(3));
    }
    assertThat(tokens).hasSizeGreaterThan(2).isSorted().doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Slow answers do not delay the renewals, so the job goes on")
  void slowAnswers() {
    Duration delay = Duration.ofMillis(160); // a client waits 200 ms before it asks again
    start("alice", Duration.ofMillis(500));
    cluster.begin(new Fault.Delay(new Traffic("", "alice-client", "Done"), delay, delay, 0));
    cluster.runFor(LEASE.multipliedBy(5));
    assertThat(events).containsExactly("alice starts");
  }

  @Test
  @DisplayName("A lease whose answer comes after its end starts no job")
  void lateAnswer() {
    cluster.client("alice-client");
    cluster.begin(new Fault.Loss(new Traffic("", "alice-client", "Done"), 1));
    start("alice", LEASE);
    start("bob", LEASE);
    cluster.runFor(LEASE);
    cluster.heal();
    cluster.runFor(LEASE.multipliedBy(2));
    assertThat(events).containsExactly("bob starts");
  }

  @Test
  @DisplayName("A job that fails to start passes to another instance")
  void failedStart() {
    start("broken", LEASE);
    start("bob", LEASE);
    cluster.runFor(LEASE.multipliedBy(3));
    assertThat(events).containsExactly("broken starts", "bob starts");
  }

  @Test
  @DisplayName("The token rises although a restore has taken the lease back")
  void afterRestore() {
    Client operator = cluster.client("operator");
    start("alice", LEASE);
    String backup = ((Outcome.Ok<String>) cluster.await(operator.get("report"))).value();
    cluster.isolate("alice-client");
    start("bob", LEASE);
    cluster.runFor(LEASE.multipliedBy(2));
    cluster.isolate("bob-client");
    cluster.await(operator.put("report", backup));
    start("carol", LEASE);
    cluster.runFor(LEASE.multipliedBy(2));
    assertThat(tokens).hasSize(3).isSorted().doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("The token rises although the clock is behind the last one")
  void clockBehind() {
    long future = Long.MAX_VALUE / 2;
    String lease = "{\"token\":" + future + ",\"renewal\":0,\"millis\":100}";
    cluster.await(cluster.client("operator").put("report", lease));
    start("alice", LEASE);
    cluster.runFor(LEASE);
    assertThat(tokens).containsExactly(future + 1);
  }
}
