package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A user's state machine behind a {@link LogReplica}. */
class MachineReplicaScenarioTest {
  private static final String[] NAMES = {"athens", "byzantium", "cyrene"};

  record Payment(int cents) {}

  record Tipped(int cents, int tip) {}

  abstract static class Total<C> implements StateMachine<C, Integer, Integer> {
    int total;

    @Override
    public Integer snapshot() {
      return total;
    }

    @Override
    public void restore(Integer state) {
      total = state;
    }
  }

  static final class Till extends Total<Payment> {
    @Override
    public Integer apply(Payment payment) {
      total += payment.cents();
      return total;
    }
  }

  static final class TillWithTips extends Total<Tipped> {
    @Override
    public Integer apply(Tipped payment) {
      total += payment.cents() + payment.tip();
      return total;
    }
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  @DisplayName(
      "In each mode a promoted follower goes on with the state, and a repeated command counts once")
  void promoted(Mode mode) {
    try (Cluster cluster = Cluster.simulated(1)
        .start(() -> new LogReplica(mode, StateMachine.stores(Till::new)), NAMES)) {
      RaftClient<Payment, Integer> till = RaftClient.of(Till.class, cluster.client("alice"));
      cluster.duplicate(0.9);
      assertThat(cluster.await(till.submit(new Payment(100)))).isEqualTo(100);
      cluster.runFor(Duration.ofSeconds(1));
      cluster.crash("athens");
      String next =
          cluster.await(cluster.join("operator", new Operator()).promoteAfter(Duration.ZERO));
      cluster.restart("athens");
      assertThat(next).isNotEqualTo("athens");
      assertThat(cluster.await(till.submit(new Payment(5)))).isEqualTo(105);
    }
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  @DisplayName(
      "Members with changed types stop instead of skipping the log, and the old types still read it")
  void changedTypes(Mode mode) {
    var release = new AtomicReference<Supplier<? extends StateMachine<?, ?, ?>>>(Till::new);
    try (Cluster cluster = Cluster.simulated(1)
        .start(() -> new LogReplica(mode, StateMachine.stores(release.get())), NAMES)) {
      RaftClient<Payment, Integer> till = RaftClient.of(Till.class, cluster.client("alice"));
      cluster.await(till.submit(new Payment(100)));

      release.set(TillWithTips::new);
      List.of(NAMES).forEach(cluster::crash);
      assertThatThrownBy(() -> {
            List.of(NAMES).forEach(cluster::restart);
            cluster.await(
                RaftClient.of(TillWithTips.class, cluster.client("bob")).submit(new Tipped(1, 1)));
          })
          .hasStackTraceContaining("start it again with those that wrote the log");

      release.set(Till::new);
      List.of(NAMES).forEach(cluster::powerOff);
      List.of(NAMES).forEach(cluster::restart);
      assertThat(cluster.await(till.submit(new Payment(5)))).isEqualTo(105);
    }
  }

  @Test
  @DisplayName("Members must not share one machine, which would apply each command several times")
  void shared() {
    Till only = new Till();
    assertThatThrownBy(() -> StateMachine.stores(() -> only)).hasMessageContaining("new machine");
  }
}
