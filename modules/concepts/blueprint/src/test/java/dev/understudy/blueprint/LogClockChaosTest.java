package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** B3 for a blueprint: leaders and their clocks come and go between two links. */
class LogClockChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 3);
  private static final Diary DIARY = Diary.KEYS;
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** How a leader comes to have a wrong clock. */
  enum Mistake {
    JUMP,
    AT_START,
    DRIFT
  }

  private static final class Story implements AutoCloseable {
    private final BackupTarget vault = DirectoryTarget.inMemory();
    private final SortedMap<Instant, String> texts = new TreeMap<>();
    private final Cluster cluster;
    private final BlueprintBackups backups;
    private String text = "";

    Story(long seed, String... members) {
      cluster = DIARY.design(Mode.QUORUM).start(Cluster.simulated(seed), members);
      backups = BlueprintBackups.of("diary", vault, BlueprintBackups.clockOf(cluster));
      backups.full(cluster);
      cluster.runFor(Duration.ofSeconds(12));
    }

    void write() {
      noteTime();
      text = DIARY.write(cluster, "x") + "x";
      noteTime();
    }

    private void noteTime() {
      cluster.runFor(Duration.ofMillis(250));
      texts.put(BlueprintBackups.clockOf(cluster).instant(), text);
      cluster.runFor(Duration.ofMillis(250));
    }

    void restart(String member) {
      cluster.crash(member);
      cluster.restart(member);
      cluster.runFor(PAUSE);
    }

    /** Checks each time that a restore accepts, and counts the others. */
    int refusedTimes(String what) {
      cluster.runFor(Duration.ofSeconds(12));
      backups.log(cluster);
      int refused = 0;
      for (var then : texts.entrySet()) {
        try {
          RestoredLog restored = RestoredLog.read(Restore.from(vault).toTime(then.getKey()));
          assertThat(restored.content().data().getOrDefault("text", ""))
              .as(what)
              .isEqualTo(then.getValue());
        } catch (RefusedBackupException doubt) {
          assertThat(doubt).hasMessageContaining("a clock was wrong");
          refused++;
        }
      }
      return refused;
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"JUMP, -1", "JUMP, 1", "AT_START, -1", "AT_START, 1", "DRIFT, -1", "DRIFT, 1"})
  @DisplayName(
      "The times of a leader with a wrong clock are refused, although it has crashed since")
  void crashedLeader(Mistake mistake, int sign) {
    try (Story story = new Story(1, "a", "b", "c")) {
      if (mistake == Mistake.DRIFT) {
        story.cluster.begin(new Fault.Drift("c", 1 + sign * 0.1));
        story.cluster.runFor(Duration.ofSeconds(20));
      } else {
        story.cluster.skew("c", Duration.ofSeconds(sign * 10L));
      }
      if (mistake == Mistake.AT_START) {
        story.restart("c");
      }
      assertThat(story.cluster.awaitLeader()).isEqualTo("c");
      story.write();
      story.cluster.crash("c");
      assertThat(story.refusedTimes("")).isEqualTo(2);
    }
  }

  @Test
  @DisplayName("A single server notices a clock that was wrong only between two links")
  void oneServer() {
    try (Story story = new Story(1, "a")) {
      story.cluster.skew("a", Duration.ofSeconds(-10));
      story.write();
      story.cluster.skew("a", Duration.ZERO);
      assertThat(story.refusedTimes("")).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, false, 0", "-10, false, 2", "-10, true, 2"})
  @DisplayName("The times of a single server count only if a link has seen the clock of that start")
  void oneServerRestarts(long skewSeconds, boolean restartsAgain, int refused) {
    try (Story story = new Story(1, "a")) {
      story.cluster.skew("a", Duration.ofSeconds(skewSeconds));
      story.restart("a");
      story.write();
      story.cluster.skew("a", Duration.ZERO);
      if (restartsAgain) {
        story.restart("a");
      }
      assertThat(story.refusedTimes("")).isEqualTo(refused);
    }
  }

  @Test
  @DisplayName("A follower's wrong clock costs no time")
  void follower() {
    try (Story story = new Story(1, "a", "b", "c")) {
      story.cluster.skew("a", Duration.ofSeconds(20));
      story.cluster.runFor(PAUSE);
      story.write();
      assertThat(story.refusedTimes("")).isZero();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("With right clocks no time is refused, and with one wrong clock none is wrong")
  void search() {
    int refused = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(play(seed, false)).as("seed %d", seed).isZero();
      refused += play(seed, true);
    }
    assertThat(refused).isPositive();
  }

  private static int play(int seed, boolean hasWrongClock) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    try (Story story = new Story(seed, "a", "b", "c")) {
      Cluster cluster = story.cluster;
      String wrong = List.of("b", "c").get(random.nextInt(2));
      for (int step = 0; step < 8; step++) {
        String leader = cluster.awaitLeader();
        long skewMillis = (random.nextInt(5) - 2) * random.nextLong(500, 10_000);
        switch (random.nextInt(6)) {
          case 0 -> cluster.reboot(leader, PAUSE.dividedBy(2));
          case 1 -> cluster.pause(leader, PAUSE.dividedBy(2));
          case 2 -> cluster.members().forEach(member -> cluster.reboot(member, Duration.ZERO));
          case 3 -> story.backups.log(cluster);
          default -> cluster.skew(wrong, Duration.ofMillis(hasWrongClock ? skewMillis : 0));
        }
        story.write();
        cluster.runFor(PAUSE);
      }
      return story.refusedTimes("seed " + seed);
    }
  }
}
