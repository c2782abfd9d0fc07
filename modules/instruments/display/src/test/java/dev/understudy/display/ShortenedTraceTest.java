package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShortenedTraceTest {
  private static final long SECOND = 1_000_000_000;
  private static final String ROUTINE = "forgotten messages, timers, saves and notes up to 9.000 s";
  private static final String HISTORY = "forgotten calls, roles and faults up to 5.000 s";
  private static final Trace TRACE = new Trace(
      0,
      List.of(
          Traces.historyMark(5 * SECOND),
          Traces.routineMark(9 * SECOND),
          new TraceEvent.Joined(1, "oslo", false),
          new TraceEvent.Joined(2, "lima", false),
          new TraceEvent.ClientReturned(6 * SECOND, "alice", 7, true, "ok(bear)"),
          new TraceEvent.FaultEnded(7 * SECOND, 1, TraceEvent.FaultKind.PAUSE, List.of("lima")),
          new TraceEvent.Delivered(10 * SECOND, 1, "lima", "oslo", "Orphan[]"),
          new TraceEvent.Dropped(10 * SECOND, 2, "lima", "oslo", "Orphan[]", "loss"),
          new TraceEvent.Sent(11 * SECOND, 3, "oslo", "lima", "Ping[]"),
          new TraceEvent.Delivered(12 * SECOND, 3, "oslo", "lima", "Ping[]")),
      0);

  @Test
  @DisplayName("A diagram says what the trace has forgotten, and invents no start for an arrow")
  void diagram() {
    SpaceTimeDiagram diagram = Display.diagram(TRACE);
    for (SpaceTimeDiagram each : List.of(diagram, diagram.inFull(), diagram.explaining("lost"))) {
      assertThat(each.svg()).contains(ROUTINE, HISTORY, "Ping").doesNotContain("Orphan");
    }
  }

  @Test
  @DisplayName("The viewer and the log for ShiViz say it too")
  void exports() {
    assertThat(TraceViewer.html(TRACE, "")).contains(ROUTINE, HISTORY).doesNotContain("Orphan");
    assertThat(ShiViz.log(TRACE)).contains(ROUTINE, HISTORY);
  }
}
