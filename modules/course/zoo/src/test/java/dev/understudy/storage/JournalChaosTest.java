package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.zoo.storage.JournalChaos;
import dev.understudy.zoo.storage.JournalChaos.Seen;
import dev.understudy.zoo.storage.JournalStep;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalChaosTest {
  private static final JournalTwin REAL = new JournalTwin() {};

  @Test
  @DisplayName(
      "Whatever the disk does, acknowledged records are recovered, and no others are invented")
  void chaos() {
    Map<Seen, Integer> seen = new EnumMap<>(Seen.class);
    for (long seed = 0; seed < 1000; seed++) {
      run(REAL, seed).forEach((what, times) -> seen.merge(what, times, Integer::sum));
    }
    assertThat(seen.get(Seen.CRASH)).as("crashes").isGreaterThan(1000);
    assertThat(seen.get(Seen.LOST_RECORD)).as("unacknowledged records lost").isGreaterThan(1000);
    assertThat(seen.get(Seen.TORN_TAIL)).as("torn tails").isGreaterThan(300);
    assertThat(seen.get(Seen.FAILED_FLUSH)).as("failed flushes").isGreaterThan(100);
    assertThat(seen.get(Seen.INTERRUPTED_RECOVERY)).as("interrupted").isGreaterThan(100);
    assertThat(seen.get(Seen.ROT_REFUSED)).as("rot refused").isGreaterThan(100);
    assertThat(seen.get(Seen.ROT_CUT)).as("rot cut").isGreaterThan(100);
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(ints = {10_000, 500, 1})
  @DisplayName(
      "A journal truncated at any byte opens with the records before it, or explains its refusal")
  void cutEverywhere(int segmentBytes) {
    assertThat(new JournalRot(REAL, segmentBytes).cutEverywhere()).isGreaterThan(2000);
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(ints = {10_000, 500})
  @DisplayName("Every flipped bit is noticed: acknowledged records are refused, others truncated")
  void flipEveryBit(int segmentBytes) {
    assertThat(new JournalRot(REAL, segmentBytes).flipEveryBit()).isGreaterThan(16_000);
  }

  /** Plays the run of a seed. */
  static Map<Seen, Integer> run(JournalTwin journal, long seed) {
    try {
      return run(journal, JournalStep.life(seed));
    } catch (AssertionError broken) {
      throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
    }
  }

  /** Plays these steps, and then cuts the power. */
  static Map<Seen, Integer> run(JournalTwin journal, List<JournalStep> steps) {
    JournalChaos chaos = new JournalChaos(journal);
    steps.forEach(chaos::step);
    return chaos.end();
  }
}
