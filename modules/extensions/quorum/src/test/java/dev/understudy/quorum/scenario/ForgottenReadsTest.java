package dev.understudy.quorum.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ForgottenReadsTest {
  @Test
  @DisplayName("Stale reads are unknown if calls were forgotten, but need no messages")
  void refused() {
    Trace shortened = new Trace(0, List.of(Traces.historyMark(1)), 0);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Staleness.of(shortened))
        .withMessageContaining("is unknown, because the trace has forgotten");
    assertThat(Staleness.of(new Trace(0, List.of(Traces.routineMark(1)), 0)).reads())
        .isZero();
  }
}
