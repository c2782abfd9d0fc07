package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Retention;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.sim.internal.Blocking;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random stories of writes, failovers, wrong clocks, backups, archives, pruning, and restores with
 * crashes and restarts. Each point that a story has passed is then restored, and compared.
 */
class RestoreChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 4);
  private static final int STEPS = 40;

  private final Map<String, Integer> seen = new TreeMap<>();

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "MACHINE"})
  @Tag("thorough")
  @DisplayName(
      "Each restored state is the one that the cluster had at the point that was asked for")
  void search(Diary diary) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Story story = new Story(diary, seed)) {
        story.play();
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
    assertThat(seen)
        .containsKeys("write", "time", "link", "refusal", "failover", "pruned", "crash in restore");
    if (SEEDS > STEPS) {
      System.out.println(diary + ": " + seen);
    }
  }

  /** A point to ask for, and the text that the cluster had there. */
  private static final class Moment {
    final String kind;
    final Supplier<Restore> point;
    final String text;
    final Link base; // the full backup before it
    boolean isPromised; // if not, it may be refused

    Moment(String kind, Supplier<Restore> point, String text, Link base) {
      this.kind = kind;
      this.point = point;
      this.text = text;
      this.base = base;
    }
  }

  private final class Story implements AutoCloseable {
    private final Diary diary;
    private final Random random;
    private final Mode mode;
    private final String[] names;
    private final BackupTarget vault = DirectoryTarget.inMemory();
    private final List<Moment> moments = new ArrayList<>();
    private final List<Moment> unarchived = new ArrayList<>();
    private Cluster cluster;
    private BlueprintBackups backups;
    private Link base;
    private boolean hadWrongClock; // a long pause carries its doubt to the times of other links
    private int words;

    Story(Diary diary, int seed) {
      this.diary = diary;
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      mode = List.of(Mode.values()).get(seed % Mode.values().length);
      names = seed % 3 == 0 ? new String[] {"a"} : new String[] {"a", "b", "c"};
      start(diary.design(mode), Duration.ZERO);
    }

    private void start(Blueprint design, Duration now) {
      cluster = Cluster.simulated(random.nextInt());
      cluster.runFor(now); // so that its clock goes on from that of the cluster before
      design.start(cluster, names);
      backups = BlueprintBackups.of("diary", vault, BlueprintBackups.clockOf(cluster));
    }

    void play() {
      full();
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(16)) {
          case 0, 1 -> full();
          case 2, 3, 4 -> log();
          case 5, 6 -> failover();
          case 7 -> writeWithWrongClock();
          case 8 -> prune();
          case 9 -> restore();
          case 10, 11 -> noteTime();
          default -> write(() -> {});
        }
      }
      log();
      moments.forEach(this::check);
    }

    private void write(Runnable meanwhile) {
      String word = "<" + ++words + ">";
      var answer = diary.append(cluster.client("client" + random.nextInt(3)), word);
      cluster.runFor(Duration.ofNanos(random.nextInt(8_000_000)));
      meanwhile.run();
      cluster
          .await(answer)
          .ifPresent(before -> note("write", () -> backups.before(Diary.writeOf(word)), before));
    }

    private void note(String kind, Supplier<Restore> point, String text) {
      Moment moment = new Moment(kind, point, text, base);
      moments.add(moment);
      unarchived.add(moment);
    }

    private void noteTime() {
      String text = diary.read(cluster);
      cluster.runFor(Duration.ofMillis(200));
      Instant time = BlueprintBackups.clockOf(cluster).instant();
      cluster.runFor(Duration.ofMillis(200));
      note("time", () -> Restore.from(vault).toTime(time), text);
    }

    private void failover() {
      String leader = cluster.awaitLeader();
      if (names.length == 1) {
        log(); // a single server's times count only if a link has seen that start
      }
      write(() -> {
        cluster.reboot(leader, Duration.ofSeconds(2));
        count("failover");
      });
      cluster.runFor(Duration.ofSeconds(4));
    }

    private void writeWithWrongClock() {
      String leader = cluster.awaitLeader();
      hadWrongClock = true;
      moments.stream().filter(it -> it.kind.equals("time")).forEach(it -> it.isPromised = false);
      cluster.skew(leader, Duration.ofHours(random.nextBoolean() ? 1 : -1));
      write(() -> {});
      if (random.nextBoolean()) {
        log();
      }
      cluster.skew(leader, Duration.ZERO);
    }

    private void full() {
      beginWith(backups.full(cluster));
    }

    private void beginWith(Link link) {
      base = link;
      archived(link);
    }

    private void log() {
      archived(backups.log(cluster));
    }

    /** ASYNC and SEMI_SYNC may have lost a write in a failover, which is then in no archive. */
    private void archived(Link link) {
      String text = diary.read(cluster);
      note("link", () -> Restore.from(vault).toLink(link.id()), text);
      unarchived.forEach(moment -> moment.isPromised =
          text.startsWith(moment.text) && !(hadWrongClock && moment.kind.equals("time")));
      if (mode == Mode.ASYNC || mode == Mode.SEMI_SYNC) {
        unarchived.stream()
            .filter(moment -> !text.startsWith(moment.text))
            .forEach(moments::remove);
        unarchived.stream()
            .filter(it -> it.kind.equals("write"))
            .forEach(it -> it.isPromised = false);
      }
      unarchived.clear();
    }

    private void prune() {
      Backups all = Backups.of(vault, BlueprintBackups.clockOf(cluster));
      for (Link deleted : Blocking.await(() -> all.prune(Retention.keepFull(3)))) {
        count("pruned");
        moments.stream().filter(it -> it.base.equals(deleted)).forEach(it -> it.isPromised = false);
      }
    }

    /** Goes on in a new cluster. A member loses its disk, and crashes while it restores again. */
    private void restore() {
      log();
      List<Moment> promised = moments.stream().filter(it -> it.isPromised).toList();
      Moment moment = promised.get(random.nextInt(promised.size()));
      Blueprint design = diary.design(mode).restoring(moment.point.get());
      Duration now = cluster.now().plusSeconds(1);
      cluster.close();
      start(design, now);
      String victim = names[random.nextInt(names.length)];
      cluster.crash(victim);
      cluster.loseDisk(victim);
      if (Crashes.whileStarting(cluster, victim, 1 + random.nextInt(6))) {
        count("crash in restore");
        cluster.restart(victim);
      }
      assertThat(diary.read(cluster)).isEqualTo(moment.text);
      beginWith(backups.takeOver(cluster));
      write(() -> {});
      cluster.runFor(Duration.ofSeconds(1));
      String text = diary.read(cluster);
      cluster.members().forEach(cluster::crash);
      cluster.members().forEach(cluster::restart);
      cluster.runFor(Duration.ofSeconds(2));
      assertThat(diary.read(cluster)).as("after a restart").isEqualTo(text);
    }

    private void check(Moment moment) {
      try {
        assertThat(diary.at(moment.point.get())).as(moment.kind).isEqualTo(moment.text);
        count(moment.kind);
      } catch (RefusedBackupException refused) {
        assertThat(moment.isPromised).as(refused.getMessage()).isFalse();
        count("refusal");
      }
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  private void count(String event) {
    seen.merge(event, 1, Integer::sum);
  }
}
