package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class HybridClockLawsTest {
  @Property
  @Label("C1, C3 Each time is later than all before it, whatever the wall clock shows")
  void increases(@ForAll @Size(max = 30) List<@IntRange(max = 5) Integer> steps) {
    HybridClock clock = new HybridClock(Duration.ofSeconds(1));
    HybridTime latest = HybridTime.ZERO;
    long highest = 0;
    for (int step : steps) {
      highest = Math.max(highest, step);
      if (step == 4) {
        HybridTime received = new HybridTime(latest.millis(), latest.counter() + 3);
        clock.observe(received);
        latest = received;
      }
      HybridTime next = clock.next(step);
      assertThat(next).isGreaterThan(latest);
      assertThat(next.millis()).isEqualTo(highest); // no further ahead than a wall clock was
      latest = next;
    }
  }
}
