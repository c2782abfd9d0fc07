package dev.understudy.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.understudy.checker.file.JsonLines;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShortenedHistoryTest {
  private static final TraceEvent ROUTINE = Traces.routineMark(1);
  private static final TraceEvent HISTORY = Traces.historyMark(1);

  /** Alice writes a bear, a node crashes, and the auditor finds this value. */
  private static Trace trace(TraceEvent mark, String found) {
    return new Trace(
        0,
        List.of(
            mark,
            new TraceEvent.ClientCalled(2, "alice", 1, new Command.Put("toy", "bear")),
            new TraceEvent.ClientReturned(3, "alice", 1, true, Outcome.ok(null)),
            new TraceEvent.FaultBegan(4, 1, TraceEvent.FaultKind.CRASH, List.of("oslo"), ""),
            new TraceEvent.ClientCalled(5, "auditor", 1, new Command.Get("toy")),
            new TraceEvent.ClientReturned(6, "auditor", 1, true, Outcome.ok(found))),
        0);
  }

  private static void assertRefused(ThrowingCallable check) {
    assertThatIllegalArgumentException()
        .isThrownBy(check)
        .withMessageContainingAll("unknown", "keep(Recorder.Keep.EVENTS)");
  }

  @Test
  @DisplayName("A dropped call of a node's resident shortens the history too")
  void resident() {
    try (Cluster cluster = Cluster.simulated(1)) {
      Node node = cluster.join("oslo", new Node() {
        @Override
        protected Handlers handlers() {
          return Handlers.of().on(Request.class, (from, request) -> {});
        }
      });
      cluster.keep(Keep.NOTHING);
      cluster.await(node.resident().execute(new Command.Get("toy")));
      assertThat(History.of(cluster.trace()).isShortened()).isTrue();
    }
  }

  @Test
  @DisplayName("The history of a cluster that has kept no events is unknown, unlike a quiet hour")
  void notKept() {
    for (Keep keep : List.of(Keep.EVENTS, Keep.NOTHING)) {
      try (Cluster cluster = Cluster.simulated(1)) {
        cluster.keep(keep);
        cluster.client("alice");
        Trace quiet = cluster.trace().between(Duration.ofHours(1), Duration.ofHours(2));
        assertThat(Linearizability.check(History.of(quiet)).text())
            .startsWith(keep == Keep.EVENTS ? "linearizable" : "unknown");
      }
    }
  }

  @Test
  @DisplayName("A shortened history is unknown, whether its rest looks right, wrong or is empty")
  void unknown() {
    for (Trace trace :
        List.of(trace(HISTORY, "bear"), trace(HISTORY, "fox"), new Trace(0, List.of(HISTORY), 0))) {
      assertThat(Linearizability.check(History.of(trace)).text())
          .startsWith("unknown: the history is shortened");
    }
    History<Command, String> ofKey =
        History.of(trace(HISTORY, "bear")).byKey(Command::key).get("toy");
    assertThat(Linearizability.check(ofKey)).isInstanceOf(Verdict.Unknown.class);
  }

  @Test
  @DisplayName("Whatever cannot say unknown refuses a shortened history")
  void refused() {
    Trace trace = trace(HISTORY, "bear");
    History<Command, String> history = History.of(trace);
    assertRefused(() -> NoLostWrite.violations(history, Map.of("toy", "bear")));
    assertRefused(() -> Sessions.violations(history, Map.of("toy", List.of("bear"))));
    assertRefused(() -> Drill.measure(trace, "auditor"));
    assertRefused(() -> JsonLines.text(history));
    var failure = new Verdict.NotLinearizable("toy", List.of(), "", List.of());
    assertRefused(() -> Linearizability.offendingPart(history, new KeyValueModel(), failure, 100));
  }

  @Test
  @DisplayName("Every check stays exact if only routine events were forgotten")
  void exact() {
    History<Command, String> lost = History.of(trace(ROUTINE, null));
    assertThat(Linearizability.check(History.of(trace(ROUTINE, "bear"))))
        .isEqualTo(new Verdict.Linearizable());
    assertThat(Linearizability.check(lost)).isInstanceOf(Verdict.NotLinearizable.class);
    assertThat(NoLostWrite.violations(lost, Map.of())).hasSize(1);
    assertThat(Sessions.violations(lost, Map.of("toy", List.of("bear")))).isEmpty();
    assertThat(Drill.measure(trace(ROUTINE, null), "auditor").lostKeys()).containsExactly("toy");
    assertThat(JsonLines.text(lost)).hasLineCount(5);
  }
}
