package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.ScheduleFile;
import dev.understudy.chaos.Shrinking;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.sim.WakeOrder;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OverdueTimerBrokenTwinTest {
  private final Exhibit twin = Lessons.twin("fencing-2");

  private List<String> broken(Subject subject, WakeOrder order) {
    return LongStream.rangeClosed(1, 8)
        .mapToObj(seed -> twin.draw().of(subject, seed).withWakeOrder(order))
        .flatMap(schedule -> ChaosRun.of(subject, schedule).violation().stream())
        .map(Violation::invariant)
        .toList();
  }

  @Test
  @DisplayName(
      "A plain pause catches a leader that acts on an overdue timer, if timers can be first")
  void plainPause() {
    assertThat(broken(twin.broken(), WakeOrder.SEEDED)).containsOnly("L2");
    assertThat(broken(twin.broken(), WakeOrder.MESSAGES_FIRST)).isEmpty();
    assertThat(broken(twin.sound(), WakeOrder.SEEDED)).isEmpty();
  }

  @Test
  @DisplayName("A file records the wake order, and one that names none puts the messages first")
  void file() {
    ScheduleFile file = new ScheduleFile();
    String text = file.write(twin.broken(), twin.draw().of(twin.broken(), 1));
    String unnamed = text.replace(",\"wakeOrder\":\"seeded\"", "");
    assertThat(ChaosRun.of(twin.broken(), file.read(text, Lessons::subject)).violation())
        .isPresent();
    assertThat(ChaosRun.of(twin.broken(), file.read(unnamed, Lessons::subject)).violation())
        .isEmpty();
  }

  @Test
  @DisplayName("The correct class plays a twin's schedule with its wake order and offload time")
  void sound() {
    Schedule old = Swarm.draw(twin.broken(), 1)
        .withWakeOrder(WakeOrder.MESSAGES_FIRST)
        .withOffloadTime(OffloadTime.FIXED);
    assertThat(twin.soundSchedule(old))
        .extracting(Schedule::wakeOrder, Schedule::offloadTime)
        .containsExactly(WakeOrder.MESSAGES_FIRST, OffloadTime.FIXED);
  }

  @Test
  @DisplayName("Shrinking keeps the wake order")
  void shrinking() {
    for (int seed = 1; seed <= 8; seed++) {
      Schedule whole = Swarm.draw(twin.broken(), seed).withWakeOrder(WakeOrder.MESSAGES_FIRST);
      assertThat(Shrinking.smallest(twin.broken(), whole, 100, any -> true).wakeOrder())
          .isEqualTo(WakeOrder.MESSAGES_FIRST);
    }
  }
}
