package dev.understudy.experiments.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.Kind;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleDrillTest {
  private static final BackupSchedule DAILY = BackupSchedule.weeklyAndDaily();

  @Test
  @DisplayName("If several kinds are due, the largest one is made")
  void due() {
    BackupSchedule schedule = DAILY.withLogEvery(Duration.ofHours(1));
    assertThat(schedule.due(Duration.ofDays(7))).contains(Kind.FULL);
    assertThat(schedule.due(Duration.ofDays(8))).contains(Kind.INCREMENTAL);
    assertThat(schedule.due(Duration.ofHours(25))).contains(Kind.LOG);
    assertThat(schedule.due(Duration.ofMinutes(90))).isEmpty();
    assertThat(schedule.next(Duration.ofMinutes(90))).isEqualTo(Duration.ofHours(2));
    assertThat(schedule.next(Duration.ofHours(2))).isEqualTo(Duration.ofHours(3));
    assertThat(DAILY.next(Duration.ofMinutes(90))).isEqualTo(Duration.ofDays(1));
    assertThat(DAILY.withLogAtEachCommit().next(Duration.ZERO)).isEqualTo(Duration.ofDays(1));
    assertThatThrownBy(() -> DAILY.withLogEvery(Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("log");
  }

  private static void worstIsAbout(
      BackupSchedule schedule, Duration length, Duration interval, Duration pause) {
    ScheduleDrill.Report report = ScheduleDrill.run(schedule, 42, length, pause, 20, Duration.ZERO);
    assertThat(report.worst())
        .as("%s", schedule)
        .isBetween(interval.minus(pause.multipliedBy(2)), interval.plusSeconds(1));
    assertThat(report.median()).isBetween(Duration.ZERO, report.worst());
    assertThat(report.disasters()).anyMatch(disaster -> disaster.lostCommits() > 0);
  }

  @Test
  @DisplayName("A daily backup can lose a day, an hourly one an hour")
  void worst() {
    worstIsAbout(DAILY, Duration.ofDays(9), Duration.ofHours(24), Duration.ofMinutes(10));
    worstIsAbout(
        DAILY.withLogEvery(Duration.ofHours(1)),
        Duration.ofDays(2),
        Duration.ofHours(1),
        Duration.ofMinutes(2));
  }

  @Test
  @Tag("thorough")
  @DisplayName("If each commit is archived, at most the one in progress is lost")
  void continuous() {
    ScheduleDrill.Report report = ScheduleDrill.run(
        DAILY.withLogAtEachCommit(),
        42,
        Duration.ofDays(2),
        Duration.ofMinutes(10),
        30,
        Duration.ZERO);
    assertThat(report.worst()).isLessThan(Duration.ofMillis(100));
    assertThat(report.disasters())
        .anyMatch(disaster -> disaster.lostCommits() == 1)
        .allMatch(disaster -> disaster.lostCommits() <= 1);
  }

  @Test
  @DisplayName("The same seed measures the same losses")
  void repeats() {
    BackupSchedule hourly = DAILY.withLogEvery(Duration.ofHours(1));
    assertThat(ScheduleDrill.run(
            hourly, 7, Duration.ofDays(1), Duration.ofMinutes(20), 10, Duration.ZERO))
        .isEqualTo(ScheduleDrill.run(
            hourly, 7, Duration.ofDays(1), Duration.ofMinutes(20), 10, Duration.ZERO));
  }

  @Tag("thorough")
  @ParameterizedTest(name = "every {0} h for {1} days, {2} disasters")
  @DisplayName("The median loss is half of the interval, however long the run is")
  @CsvSource({"24, 1, 30", "24, 7, 30", "24, 21, 20", "24, 84, 4", "6, 7, 30", "1, 2, 12"})
  void median(int hours, int days, int disasters) {
    Duration interval = Duration.ofHours(hours);
    Duration pause = interval.dividedBy(30);
    ScheduleDrill.Report report = ScheduleDrill.run(
        DAILY.withLogEvery(interval), days, Duration.ofDays(days), pause, disasters, Duration.ZERO);
    Duration half = interval.dividedBy(2);
    assertThat(report.median()).isBetween(half.minus(pause.multipliedBy(2)), half);
    assertThat(report.worst()).isBetween(interval.minus(pause.multipliedBy(2)), interval);
    assertThat(report.disasters())
        .hasSize(disasters)
        .allMatch(disaster -> disaster.at().compareTo(Duration.ofDays(days)) < 0)
        .filteredOn(ScheduleDrill.Disaster::isAtWorstMoment)
        .allMatch(disaster -> disaster.rpo().compareTo(half) > 0);
  }

  @Test
  @Tag("thorough")
  @DisplayName("If each commit is archived, the time of its upload is what can be lost")
  void upload() {
    Duration upload = Duration.ofMinutes(20);
    ScheduleDrill.Report report = ScheduleDrill.run(
        DAILY.withLogAtEachCommit(), 42, Duration.ofDays(1), Duration.ofMinutes(10), 10, upload);
    assertThat(report.worst()).isBetween(upload, upload.plusSeconds(1));
  }
}
