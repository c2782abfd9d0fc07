package dev.understudy.stateless;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ForgottenRetriesTest {
  @Test
  @DisplayName("Retries are unknown if messages were forgotten")
  void refused() {
    Trace shortened = new Trace(0, List.of(Traces.routineMark(1)), 0);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Served.of(shortened))
        .withMessageContaining("is unknown, because the trace has forgotten");
  }
}
