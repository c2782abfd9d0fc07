package dev.understudy.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Subject;
import dev.understudy.benchmarks.harness.Writes;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ModesBenchmarkTest {
  private static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");

  /** Shorter than the timeout after which semi-sync goes on alone, or Raft elects another leader. */
  private static final Duration WAIT = Duration.ofMillis(100);

  private final Writes writes = new Writes(16);

  static Stream<Subject> rows() {
    return Stream.of(ModesBenchmark.SUMMARY, ModesBenchmark.ALL)
        .flatMap(rows -> Subject.round(rows).stream())
        .filter(row -> row.setting() == Setting.DISK)
        .distinct();
  }

  @ParameterizedTest
  @EnumSource(names = {"DISK", "DISTANT"})
  @DisplayName("The short table has three modes of LogReplica, and no row of the large Replica")
  void summary(Setting setting) {
    assertThat(Subject.summary(setting))
        .map(row -> ModesBenchmark.replica(row, null).getClass().getSimpleName() + " " + row.mode())
        .containsExactly(
            "LastWriterWins ASYNC",
            "LogReplica ASYNC",
            "LogReplica QUORUM",
            "RaftServer QUORUM",
            "LogReplica SYNC");
  }

  @ParameterizedTest
  @MethodSource("rows")
  @DisplayName("The write of each row needs as many followers as its mode says")
  void followers(Subject row) {
    int needed = switch (row.mode()) {
      case ASYNC -> 0;
      case SEMI_SYNC, QUORUM -> 1;
      case SYNC -> 2;
    };
    try (Cluster cluster = Cluster.simulated(1)) {
      List<Node> nodes = start(cluster, row);
      Node leader =
          nodes.stream().filter(it -> writesTo(cluster, it)).findFirst().orElseThrow();
      List<String> followers = new ArrayList<>(NAMES);
      followers.remove(nodes.indexOf(leader));

      cluster.isolate(followers.get(0));
      assertThat(writesTo(cluster, leader)).as("with one follower").isEqualTo(needed <= 1);
      cluster.isolate(followers.get(1));
      assertThat(writesTo(cluster, leader)).as("with no follower").isEqualTo(needed == 0);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A write to a LogReplica allocates no more at the end of a long log than at its start")
  void longLog() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Node leader = start(
              cluster, new Subject(Setting.DISK, ModesBenchmark.LOG_REPLICA, Mode.QUORUM))
          .get(0);
      allocatedBy(cluster, leader, 100); // loads the classes
      long first = allocatedBy(cluster, leader, 500);
      allocatedBy(cluster, leader, ModesBenchmark.MAX_LOG_WRITES);

      assertThat(allocatedBy(cluster, leader, 500)).isLessThan(first * 3 / 2);
      assertThat(((LogReplica) leader).state().commitIndex())
          .isGreaterThan(ModesBenchmark.MAX_LOG_WRITES);
    }
  }

  private static List<Node> start(Cluster cluster, Subject row) {
    List<Node> nodes = new ArrayList<>();
    cluster.keep(Keep.NOTHING);
    cluster.start(
        () -> {
          nodes.add(ModesBenchmark.replica(row, null));
          return nodes.get(nodes.size() - 1);
        },
        NAMES.toArray(String[]::new));
    cluster.runFor(Duration.ofSeconds(1)); // Raft elects its leader
    return nodes;
  }

  private boolean writesTo(Cluster cluster, Node node) {
    Future<Outcome<String>> write = node.resident().execute(writes.next());
    return cluster.waitFor(write::isComplete, WAIT) && write.result().isOk();
  }

  /** A simulated cluster runs on the caller's thread. */
  private long allocatedBy(Cluster cluster, Node leader, int count) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < count; i++) {
      assertThat(writesTo(cluster, leader)).isTrue();
    }
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
