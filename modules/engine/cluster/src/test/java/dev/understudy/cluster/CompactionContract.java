package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.trace.Replaced;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a node that shortens its log is promised in every world. */
abstract class CompactionContract {
  @AutoClose
  Cluster cluster;

  Ledger athens; // its newest life

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster();
    cluster.start(() -> athens = new Ledger(), "athens");
    cluster.start(Ledger::new, "byzantium");
  }

  private Ledger.State byzantium() {
    return cluster.state("byzantium", Ledger.State.class);
  }

  /** Waits until this node has written something, and all of it is on its disk. */
  private void awaitDurable(String name) {
    cluster.runUntil(
        () -> {
          List<TraceEvent> writes = cluster.trace().events().stream()
              .filter(event -> event.where().equals(name))
              .toList();
          long saved =
              writes.stream().filter(TraceEvent.Saved.class::isInstance).count();
          long flushed = writes.stream()
              .filter(TraceEvent.Flushed.class::isInstance)
              .mapToLong(event -> ((TraceEvent.Flushed) event).records())
              .sum();
          return saved > 0 && saved == flushed;
        },
        Probe.LONG);
  }

  long remarks(String remark) {
    return cluster.trace().events().stream()
        .filter(
            event -> event instanceof TraceEvent.Noted noted && noted.remark().equals(remark))
        .count();
  }

  @Test
  @DisplayName("A log that was replaced is there after a crash, with what came behind and was cut")
  void replaced() {
    cluster.await(athens.keepAll("alice", 10, 20, 30));
    cluster.await(athens.install("byzantium"));
    awaitDurable("byzantium");
    cluster.crash("byzantium");
    cluster.restart("byzantium");
    assertThat(byzantium()).isEqualTo(new Ledger.State(3, 3, 60, ""));
    assertThat(DurableBeforeVisible.violation(cluster.trace())).isEmpty();
    assertThat(cluster.trace().events())
        .filteredOn(TraceEvent.Saved.class::isInstance)
        .extracting(event -> ((TraceEvent.Saved) event).saved())
        .contains(new Replaced(3, 4));
  }

  @Test
  @DisplayName("The trace tells when a snapshot stands for the front of a log")
  void compacted() {
    cluster.await(athens.keepAll("alice", 10, 20, 30));
    assertThat(cluster.await(athens.compact())).isTrue();
    cluster.await(athens.keepAll("bob", 40, 50));
    cluster.await(athens.takeBack(50));
    awaitDurable("athens");
    cluster.runUntil(() -> remarks("its log begins behind entry 3") == 1, Probe.LONG);
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(cluster.state("athens", Ledger.State.class))
        .isEqualTo(new Ledger.State(3, 4, 100, "bob"));
  }

  @Test
  @DisplayName("What was kept is loaded at the start, and not later")
  void loadedLate() {
    assertThatThrownBy(() -> cluster.await(athens.loadLate()))
        .hasStackTraceContaining("saved records can be loaded only in onStart()");
  }
}
