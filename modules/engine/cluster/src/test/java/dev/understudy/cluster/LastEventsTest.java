package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LastEventsTest {
  private static String after(int count, String remark) {
    List<TraceEvent> events = new ArrayList<>();
    events.add(new TraceEvent.Noted(0, "oslo", "long ago"));
    events.addAll(Collections.nCopies(count, new TraceEvent.Noted(1, "oslo", remark)));
    return new LastEvents(events).getMessage();
  }

  @Test
  @DisplayName("A failure searches only the end of a long or heavy trace")
  void onlyTheEnd() {
    assertThat(after(1000, "tick")).contains("long ago");
    assertThat(after(LastEvents.MAX_SEARCHED, "tick").contains("long ago")).isFalse();
    assertThat(after(50, "x".repeat(100_000)).contains("long ago")).isFalse();
  }
}
