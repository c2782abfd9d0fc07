package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.SimulationFailure;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a learner does with a node that has nothing but handlers. */
class OwnNodeRealTimeTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  record Note(long term, String text) {}

  static class Diary extends Node {
    final List<Note> log = new ArrayList<>();
    final Object pen = new Object();

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Note.class, (from, note) -> {
        log.add(note);
        traceRole("leader", note.term());
        reply(note);
      });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "In both worlds a cluster shows roles, logs, faults and who is down, also once closed")
  void showsItself(boolean isSimulated) {
    Cluster cluster = isSimulated ? Cluster.simulated(1) : Cluster.local();
    String expected = """
        a: leader, epoch 1
          log [e1 bear]
          pen=(Object)
        b: down, was leader, epoch 2
          log [e2 fox]
          pen=(Object)
        c: paused
          pen=(Object)
        ! partition: a | b c""";
    try (cluster) {
      cluster.start(Diary::new, "a", "b", "c");
      cluster.tell("anna", "a", new Note(1, "bear"));
      cluster.tell("anna", "b", new Note(2, "fox"));
      cluster.runUntil(() -> cluster.leaders().size() == 2, PATIENCE);
      assertThat(cluster.awaitLeader()).isEqualTo("b");
      cluster.crash("b");
      cluster.pause("c");
      cluster.partition("a", "b c");

      assertThat(cluster.leaders()).containsExactly("a");
      assertThat(cluster.read(Diary.class, node -> node.log.size())).hasToString("{a=1, c=0}");
      assertThatThrownBy(() -> cluster.read(Client.class, node -> 0))
          .hasMessageStartingWith("no node of this cluster is a Client");
      assertThatThrownBy(() -> cluster.runUntil("pigs fly", () -> false, Duration.ofMillis(3)))
          .hasMessageStartingWith("Waited 3 ms until pigs fly, but")
          .hasMessageEndingWith(expected);
    }
    assertThat(cluster.toString()).contains("[e1 bear]");
  }

  @Test
  @DisplayName("A future that never completes shows the nodes")
  void awaitsInVain() {
    try (Cluster cluster = Cluster.simulated(1).start(Diary::new, "a")) {
      assertThatThrownBy(() -> cluster.await(Promise.promise().future()))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContainingAll("never completes", "a: up");
    }
  }

  @Test
  @DisplayName(
      "A restarting node is read as it was until it has loaded its data, and sends nothing")
  void restarting() {
    try (Cluster cluster = Cluster.simulated(1).start(Diary::new, "a", "b")) {
      cluster.tell("anna", "a", new Note(1, "bear"));
      cluster.awaitLeader();
      cluster.end(cluster.begin(new Fault.Crash("a", null)));
      cluster.tell("a", "b", new Note(1, "ghost"));
      List<Note> before = cluster.read("a", Diary.class, node -> node.log);
      assertThat(before).hasSize(1);
      cluster.runFor(PATIENCE);
      assertThat(cluster.read(Diary.class, node -> node.log)).hasToString("{a=[], b=[]}");
    }
  }

  static final class Compacted extends Node {
    record State(List<Note> log) {}

    Log<Note> log;

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      log = openLogAfterSnapshot(Note.class);
      log.replace(40, List.of(new Note(1, "snapshot")));
      log.append(new Note(2, "owl"));
    }

    @Override
    public State state() {
      return new State(log.entries());
    }
  }

  @Test
  @DisplayName("Entries after a snapshot keep their indexes")
  void compacted() {
    try (Cluster cluster = Cluster.simulated(1).start(Compacted::new, "a")) {
      assertThat(cluster).hasToString("a: up\n  log (40 earlier) [t2 owl]");
    }
  }

  @Test
  @DisplayName("A handler can be replaced, but only one that exists")
  void replaces() {
    List<Note> heard = new ArrayList<>();
    new Diary()
        .handlers()
        .replace(Note.class, (from, note) -> heard.add(note))
        .table
        .handle("a", "b", new Note(1, ""));
    assertThat(heard).hasSize(1);
    assertThatThrownBy(() -> Handlers.of().replace(Note.class, (from, note) -> {}))
        .hasMessageContaining("no handler for Note");
  }

  @Test
  @DisplayName("Without state() a node has no situation, so the explorer refuses it")
  void noSituation() {
    try (Cluster cluster = Cluster.simulated(1).start(Diary::new, "a")) {
      Steps steps = Steps.of(cluster);
      assertThatThrownBy(() -> steps.situation("a")).hasMessageContaining("'a' has no state()");
    }
  }
}
