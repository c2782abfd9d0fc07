package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.ScenarioContract;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.fencing.scenario.FencingOperator;
import dev.understudy.fencing.scenario.FencingScenarios;
import dev.understudy.fencing.scenario.Lead;
import dev.understudy.fencing.scenario.Leader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FencingScenarioTest extends ScenarioContract {
  private static final int SEEDS = 30;
  private static final List<String> LEADERS = List.of("athens", "byzantium");

  @Override
  protected List<Scenario> scenarios() {
    return FencingScenarios.all();
  }

  @Test
  @DisplayName("L4 A successor that waits for the power switch is never the second leader")
  void waitsForPowerSwitch() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(mostLeaders(seed, 1)).as("leaders at once, seed " + seed).isEqualTo(1);
    }
  }

  @Test
  @DisplayName("Z12 If STONITH is assumed to be successful, there are two leaders until it is")
  void assumesPowerIsOff() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(mostLeaders(seed, 0)).as("leaders at once, seed " + seed).isEqualTo(2);
    }
  }

  @Test
  @DisplayName("A leader notes for how long a majority has granted its lease, once for each round")
  void notesItsLease() {
    try (Cluster cluster = Cluster.simulated(1)) {
      List<String> servers = List.of("x", "y", "z");
      Duration length = Duration.ofMillis(300);
      servers.forEach(server -> cluster.attach(() -> new LeaseServer(length), server));
      cluster.start(
          () -> new Leader(servers, new Lease(3, length, Duration.ofMillis(50)), List.of()),
          "athens");
      cluster.tell("operator", "athens", new Lead(1));
      cluster.runUntil(
          () -> cluster.state("athens", Leader.State.class).mayAct(), length.multipliedBy(3));
      cluster.runFor(Duration.ofMillis(5));
      assertThat(cluster.trace().text()).containsOnlyOnce("note: lease for 24");
    }
  }

  /** The operator loses the connection to athens, orders its power to be cut, and promotes byzantium. */
  private static int mostLeaders(long seed, int confirmations) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      Duration delay = Duration.ofMillis(50 + seed * 10);
      cluster.start(
          () -> new Leader(List.of(), new Lease(0, delay, delay), List.of()),
          LEADERS.toArray(String[]::new));
      cluster.attach(
          () -> new PowerSwitch(delay, machine -> cluster.begin(new Fault.Crash(machine, null))),
          "power");
      FencingOperator operator =
          cluster.join("operator", new FencingOperator(List.of("power"), confirmations));
      operator.replaceBy("athens");
      cluster.runFor(delay);
      cluster.partition("athens", "operator byzantium");
      operator.replaceBy("byzantium");
      int most = 0;
      for (int millis = 0; millis < 1000; millis++) {
        cluster.runFor(Duration.ofMillis(1));
        most = Math.max(most, (int) LEADERS.stream()
            .filter(cluster::isRunning)
            .filter(leader -> cluster.state(leader, Leader.State.class).mayAct())
            .count());
      }
      assertThat(cluster.state("byzantium", Leader.State.class).mayAct()).isTrue();
      return most;
    }
  }
}
