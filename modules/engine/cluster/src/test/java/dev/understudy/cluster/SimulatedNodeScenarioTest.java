package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SimulatedNodeScenarioTest extends NodeContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(42);
  }

  /** Saves the answer to its ping within {@code map}, which catches whatever is thrown. */
  private static final class Saver extends Probe {
    @Override
    protected void onStart() {
      ask("athens", new Message.Ping(1), LONG, Message.Pong.class).map(pong -> {
        save(new Number(pong.number()));
        return pong;
      });
    }

    @Override
    protected void endOfTurn() {
      assertThat(instance.life().isKilled())
          .as("a turn goes on after the crash")
          .isFalse();
    }
  }

  @Test
  @DisplayName("A crash within a callback of a request ends the turn")
  void crashInACallback() {
    try (Cluster cluster = newCluster().start(Probe::new, "athens")) {
      cluster.pause("athens");
      cluster.attach(Saver::new, "delphi");
      cluster.begin(new Fault.Failpoint("delphi", Fault.Point.AFTER_SAVE, 1));
      cluster.resume("athens");
      cluster.runFor(Probe.SHORT);
      assertThat(cluster.isRunning("delphi")).isFalse();
    }
  }

  /** Saves and sends in its first turn. */
  private static final class EarlySaver extends Probe {
    @Override
    protected void onStart() {
      save(new Number(1));
      send("athens", new Message.Ping(1));
    }
  }

  static Stream<Fault> deathsInTheFirstTurn() {
    return Stream.of(
        new Fault.Failpoint("delphi", Fault.Point.BEFORE_SAVE, 1),
        new Fault.Failpoint("delphi", Fault.Point.AFTER_SAVE, 1),
        new Fault.Failpoint("delphi", Fault.Point.BEFORE_FLUSH, 1),
        new Fault.Failpoint("delphi", Fault.Point.AFTER_FLUSH, 1),
        new Fault.DiskFull("delphi", 0));
  }

  @ParameterizedTest
  @MethodSource("deathsInTheFirstTurn")
  @DisplayName(
      "A restart returns if the node dies in its first turn, which runs again after the fault")
  void diesInItsFirstTurn(Fault fault) {
    try (Cluster cluster = newCluster().start(Probe::new, "athens")) {
      cluster.attach(EarlySaver::new, "delphi").crash("delphi");
      long begun = cluster.begin(fault);
      cluster.restart("delphi");
      assertThat(cluster.isRunning("delphi")).isFalse();
      cluster.end(begun);
      cluster.runFor(Probe.SHORT);
      assertThat(cluster.isRunning("delphi")).isTrue();
    }
  }

  @Test
  @DisplayName("A mistake in the first turn is still thrown by the call that starts the node")
  void throwsInItsFirstTurn() {
    Probe broken = new Probe() {
      @Override
      protected void onStart() {
        throw new IllegalStateException("no toys");
      }
    };
    try (Cluster cluster = newCluster()) {
      assertThatThrownBy(() -> cluster.start(() -> broken, "athens"))
          .hasMessageContaining("no toys");
    }
  }
}
