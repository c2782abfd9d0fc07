package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FailuresScenarioTest extends FailuresContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  @DisplayName("A snapshot that cannot be encoded fails the run, although no turn waits for it")
  void snapshot() {
    go(node -> {
      node.append(new Pong());
      node.compactLog(1, List.of(new Anything(new Object())));
    });
    assertThatThrownBy(() -> cluster.runFor(LONG)).hasMessageContaining("cannot write Anything");
  }

  @Test
  @DisplayName("A snapshot that ends during a later flush is no failure")
  void snapshotEndsDuringFlush() {
    for (int entry = 1; entry <= 100; entry++) {
      long last = entry;
      cluster.await(till.begin(done -> {
        till.append(new Pong());
        till.compactLog(last, List.of(new Pong())); // unless the one before is being written
        done.complete();
      }));
    }
    assertThat(cluster.trace().text()).contains("its log begins behind entry");
  }

  @Test
  @DisplayName("A crash inside a callback is no failure, whatever its future makes of it")
  void failpoint() {
    cluster.begin(new Fault.Failpoint("till", Fault.Point.BEFORE_SAVE, 1));
    go(node -> node.ping()
        .map(pong -> {
          node.save(pong);
          return pong;
        })
        .onFailure(crashed -> bug()));
    cluster.runFor(LONG);
    assertThat(cluster.isRunning("till")).isFalse();
    assertThat(cluster.failure("till")).isEmpty();
  }
}
