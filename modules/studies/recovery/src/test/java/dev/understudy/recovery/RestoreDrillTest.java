package dev.understudy.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Scenario;
import dev.understudy.recovery.RestoreDrill.Setting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreDrillTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest(name = "seed {0}")
  @Tag("thorough")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @DisplayName("The five steps add up to the outage that clients saw, to the nanosecond")
  void sum(long seed) {
    RestoreRun run = RestoreDrill.run(Setting.ofBytes(MIB), seed);
    assertThat(run.drill().violations()).isEmpty();
    assertThat(run.steps()).containsOnlyKeys(Step.values());
    assertThat(run.total()).isEqualTo(run.drill().rto().orElseThrow());
    assertThat(run.steps().get(Step.DETECT))
        .as("three answers are missing, the last one for a whole interval: seed %d", seed)
        .isBetween(Duration.ofMillis(3000), Duration.ofMillis(4010));
    assertThat(run.steps().get(Step.PROVISION))
        .isBetween(Duration.ofMillis(30_000), Duration.ofMillis(30_010));
    assertVerified(run, Duration.ofNanos(10_000));
    assertThat(run.steps().get(Step.SWITCH)).isLessThan(Duration.ofMillis(4100));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Tag("thorough")
  @DisplayName("Exactly the writes since the last backup are lost")
  void lost(long seed) {
    RestoreRun run = RestoreDrill.run(Setting.ofBytes(MIB), seed);
    assertThat(run.drill().lost()).isPositive().isLessThan(run.drill().acknowledged());
    assertThat(run.drill().rpo()).isBetween(run.sinceBackup().minusMillis(20), run.sinceBackup());
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1_000_015, 1_000_031})
  @DisplayName(
      "A write that is acknowledged just after the failure is lost too, and breaks no promise")
  void acknowledgedAfterTheFailure(long seed) {
    Scenario drill = RecoveryScenarios.all().stream()
        .filter(scenario -> scenario.name().equals("restore-in-five-steps"))
        .findFirst()
        .orElseThrow();
    Scenario.Verdict verdict = drill.run(seed).verdict();
    assertThat(verdict.holds()).as(verdict.seen()).isTrue();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Sixteen times the data takes sixteen times as long to restore; other steps do not grow")
  void growsWithTheData() {
    RestoreRun small = RestoreDrill.run(Setting.ofBytes(MIB), 1);
    RestoreRun large = RestoreDrill.run(Setting.ofBytes(16 * MIB), 1);
    assertThat(large.restoredBytes()).isBetween(16 * MIB, 17 * MIB);
    for (RestoreRun run : List.of(small, large)) {
      double readTwice = 2.0 * run.restoredBytes() / MIB;
      assertThat(run.seconds()[Step.RESTORE.ordinal()]).isBetween(readTwice, readTwice + 0.1);
    }
    assertThat(large.steps().get(Step.PROVISION)).isLessThan(Duration.ofSeconds(31));
    assertThat(large.total()).isGreaterThan(small.total().plusSeconds(29));
  }

  @Test
  @Tag("thorough")
  @DisplayName("Four times the data at four times the rate takes the same time")
  void scales() {
    double small = restore(Setting.ofBytes(2 * MIB));
    double large = restore(Setting.ofBytes(8 * MIB).withBytesPerSecond(4 * MIB));
    assertThat(large).isBetween(small * 0.93, small * 1.07);
  }

  private static double restore(Setting setting) {
    return RestoreDrill.run(setting, 1).seconds()[Step.RESTORE.ordinal()];
  }

  @Test
  @Tag("thorough")
  @DisplayName("A change of one setting changes one step")
  void independentSteps() {
    RestoreRun fastMonitor =
        run(Duration.ofMillis(100), 2, Duration.ofSeconds(30), Duration.ofNanos(10_000));
    RestoreRun ready =
        run(Duration.ofSeconds(1), 3, Duration.ofMillis(5), Duration.ofNanos(10_000));
    RestoreRun slow = run(Duration.ofSeconds(1), 3, Duration.ofSeconds(30), Duration.ofMillis(10));
    assertThat(fastMonitor.steps().get(Step.DETECT))
        .isBetween(Duration.ofMillis(200), Duration.ofMillis(310));
    assertThat(ready.steps().get(Step.PROVISION)).isLessThan(Duration.ofMillis(10));
    assertThat(slow.replayed()).isGreaterThan(256);
    assertVerified(slow, Duration.ofMillis(10));
  }

  private static RestoreRun run(
      Duration heartbeat, int misses, Duration provisioning, Duration perRecord) {
    return RestoreDrill.run(new Setting(MIB, MIB, heartbeat, misses, provisioning, perRecord), 3);
  }

  /** In addition to the replay, opening a store syncs one or two files. */
  private static void assertVerified(RestoreRun run, Duration perRecord) {
    Duration replay = perRecord.multipliedBy(run.replayed());
    assertThat(run.steps().get(Step.VERIFY)).isBetween(replay, replay.plusMillis(5));
  }

  @Test
  @DisplayName(
      "If the monitor never suspects a failure, the outage does not end, and the drill reports it")
  void neverSuspected() {
    RestoreRun run = run(Duration.ofMinutes(30), 1000, Duration.ZERO, Duration.ZERO);
    assertThat(run.steps()).isEmpty();
    assertThat(run.drill().violations())
        .anyMatch(violation -> violation.contains("the database did not come back"));
  }

  @Test
  @DisplayName("The same seed gives the same run")
  void repeatable() {
    Setting setting = Setting.ofBytes(MIB);
    assertThat(RestoreDrill.run(setting, 9)).isEqualTo(RestoreDrill.run(setting, 9));
  }

  @Test
  @DisplayName("Settings with which a run would not end are refused")
  void refused() {
    assertThatThrownBy(() -> Setting.ofBytes(MIB).withBytesPerSecond(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a rate above 0");
  }
}
