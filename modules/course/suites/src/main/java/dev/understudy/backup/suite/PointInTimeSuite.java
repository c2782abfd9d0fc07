package dev.understudy.backup.suite;

import static dev.understudy.backup.Kind.FULL;
import static dev.understudy.backup.Kind.INCREMENTAL;
import static dev.understudy.backup.Kind.LOG;
import static dev.understudy.backup.suite.Promises.OUT_OF_REACH;
import static dev.understudy.backup.suite.Promises.UNDONE;
import static dev.understudy.backup.suite.Promises.UP_TO;

import dev.understudy.backup.Kind;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.coach.Trial;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a restore to a point in time. It must contain exactly the commits up to that time, also if
 * several have the same time, if the clock was set back, or if a link ends at that moment. And it
 * must be able to stop just before a mistake.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class PointInTimeSuite {
  private static final int MANY = 10;

  /** The restored store: the number of its last commit, and all values. */
  public record Found(long lsn, SortedMap<String, String> content) {}

  /** Restores the state at a time. Refuses with {@link RefusedBackupException}. */
  protected abstract Found restoreTo(Archive archive, Instant time);

  /** Restores the state just before the newest delete of a key. Refuses if there is none. */
  protected abstract Found restoreBeforeDeleteOf(Archive archive, String key);

  @Test
  @Order(11)
  @Tag("to-a-time")
  @DisplayName("A restore to a time contains the commits up to that time, and no later ones")
  void upTo() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a").after(1000).append("list", "b").after(1000).backup(FULL);
      past.append("list", "c").after(1000).append("list", "d").after(1000).backup(LOG);
      past.append("list", "e").backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(12)
  @Tag("to-a-time")
  @DisplayName("Commits that are already in the snapshot are not applied again")
  void behindTheSnapshot() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a").after(1000).append("list", "b").snapshot().after(1000);
      past.append("list", "c").after(1000).backup(FULL);
      past.append("list", "d").after(1000).backup(LOG);
      past.append("list", "e").after(1000).backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(13)
  @Tag("to-a-time")
  @DisplayName("Commits of the same millisecond are restored together, or not at all")
  void oneMillisecond() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a").backup(FULL).after(1000);
      past.append("list", "b").append("list", "c").append("list", "d").after(1);
      past.append("list", "e").after(1000).append("list", "f").backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(14)
  @Tag("to-a-time")
  @DisplayName(
      "If a link ends at the requested time, the next one may have more commits of that time")
  void betweenLinks() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a").backup(FULL).after(1000);
      past.append("list", "b")
          .backup(LOG)
          .append("list", "c")
          .append("list", "d")
          .backup(LOG);
      past.append("list", "e").backup(INCREMENTAL).after(1000);
      past.append("list", "f").backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(15)
  @Tag("to-a-time")
  @DisplayName(
      "If the clock was set back, the next commits have the same time, and all are restored")
  void clockStoodStill() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a").backup(FULL).after(60_000).append("list", "b").backup(LOG);
      past.after(-30_000).append("list", "c").backup(LOG).append("list", "d").backup(LOG);
      past.after(20_000).append("list", "e").backup(LOG).after(20_000);
      past.append("list", "f").backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(16)
  @Tag("to-a-time")
  @DisplayName("A time before the newest full link is restored from an older one")
  void olderFull() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a")
          .snapshot()
          .after(1000)
          .append("list", "b")
          .backup(FULL)
          .after(1000);
      past.append("list", "c").after(1000).append("list", "d").backup(LOG).after(1000);
      past.append("list", "e").backup(LOG).snapshot().after(1000);
      past.append("list", "f").backup(FULL).after(1000).append("list", "g").backup(LOG);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(17)
  @Tag("to-a-time")
  @DisplayName("A time before the first snapshot or after the last archived commit is refused")
  void outOfReach() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a")
          .snapshot()
          .after(1000)
          .append("list", "b")
          .backup(FULL)
          .after(1000);
      past.append("list", "c").backup(LOG).after(1000).append("list", "d");
      Instant first = past.bounds().get(0);
      Instant last = past.bounds().get(1);
      expect(past, first);
      expect(past, first.minusMillis(1));
      expect(past, last);
      expect(past, last.plusMillis(1));
    });
  }

  @Test
  @Order(18)
  @Tag("to-a-time")
  @DisplayName("Every kind of commit is replayed, and each of two equal ones")
  void everyKind() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.put("cats", "tom ").snapshot().backup(FULL).after(1000);
      past.delete("cats")
          .after(1000)
          .delete("cats")
          .after(1000)
          .put("dogs", "rex ")
          .backup(LOG);
      past.append("dogs", "ace ").append("dogs", "ace ").backup(INCREMENTAL);
      expectEveryTime(past);
    });
  }

  @Test
  @Order(19)
  @Tag("to-a-time")
  @DisplayName(
      "The time of the last archived commit is restored from the link that reaches farthest")
  void lastMillisecond() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("list", "a");
      expect(past, past.timeOf(1));
      expectEveryTime(past.snapshot().backup(FULL));
      expectEveryTime(past.append("list", "b").backup(LOG));
      expectEveryTime(past.append("list", "c").backup(INCREMENTAL));
      expectEveryTime(past.append("list", "d").snapshot().append("list", "e").backup(FULL));
    });
  }

  @Test
  @Order(21)
  @Tag("undone")
  @DisplayName("A restore to before a mistake contains all earlier commits")
  void undone() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("cats", "tom ")
          .backup(FULL)
          .after(1000)
          .append("cats", "kit ")
          .backup(LOG);
      past.after(1000).append("dogs", "rex ").after(1000).delete("cats").after(1000);
      past.append("dogs", "ace ").backup(LOG);
      expectUndone(past, "cats", 4);
    });
  }

  @Test
  @Order(22)
  @Tag("undone")
  @DisplayName("Commits before the mistake are restored, even those of the same millisecond")
  void sameMillisecond() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("cats", "tom ").backup(FULL).after(1000);
      past.append("dogs", "rex ").append("dogs", "ace ").backup(LOG);
      past.append("cats", "kit ").delete("cats").append("dogs", "pip ").after(1000);
      past.append("dogs", "sam ").backup(LOG);
      expectUndone(past, "cats", 5);
    });
  }

  @Test
  @Order(23)
  @Tag("undone")
  @DisplayName("Of several deletes the newest one is undone, even if a full backup was made since")
  void newestDelete() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("cats", "tom ").append("dogs", "rex ").backup(FULL).after(1000);
      past.delete("cats").after(1000).append("cats", "kit ").backup(LOG).after(1000);
      past.append("cats", "lea ").after(1000).delete("cats").after(1000).backup(INCREMENTAL);
      past.append("cats", "new ").after(1000).delete("dogs").snapshot().backup(FULL);
      past.append("dogs", "ace ").after(1000).backup(LOG);
      expectUndone(past, "cats", 6);
      expectUndone(past, "dogs", 8);
    });
  }

  @Test
  @Order(24)
  @Tag("undone")
  @DisplayName("Without a delete there is nothing to undo")
  void nothingToUndo() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.append("cats", "tom ")
          .backup(FULL)
          .delete("dogs")
          .append("cats", "kit ")
          .backup(LOG);
      expectRefused(() -> undo(past, "cats"), "no commit deletes cats");
    });
  }

  @Test
  @Order(25)
  @Tag("undone")
  @DisplayName(
      "A delete that the oldest snapshot already contains cannot be undone; the next one can")
  void inTheSnapshot() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      past.delete("cats").delete("dogs").snapshot().delete("mice").backup(FULL);
      for (String key : List.of("cats", "dogs")) {
        expectRefused(
            () -> undo(past, key), "the only snapshot already contains the delete of " + key);
      }
      expectUndone(past, "mice", 3);
    });
  }

  @Test
  @Order(26)
  @Tag("undone")
  @DisplayName("The newest delete of exactly this key is found anywhere in any kind of link")
  void anywhere() {
    Trial.onDisks(1, disk -> {
      Past past = new Past(disk);
      expectUndone(past.delete("cats").backup(FULL), "cats", 1);
      for (Kind kind : List.of(LOG, INCREMENTAL, FULL, LOG)) {
        past.put("cats", "tom ")
            .delete("cats")
            .put("cats", "kit ")
            .delete("cats")
            .delete("cats");
        int mistake = past.count();
        past.delete("cat").delete("cats2").delete("Cats").put("cats", "").backup(kind);
        expectUndone(past, "cats", mistake);
      }
    });
  }

  @Test
  @Order(27)
  @Tag("undone")
  @DisplayName("After random writes and backups, the newest delete of each key is undone")
  void afterRandomBackups() {
    Trial.onDisks(3, disk -> {
      Past past = new Past(disk);
      expectRefused(() -> undo(past, "key 0"), "there is no backup");
      past.put("key 0", "").backup(FULL);
      Map<String, Integer> deletes = new TreeMap<>();
      for (int step = 5; step < 45; step++) {
        step(past, disk.random(), step);
        if (disk.random().nextInt(5) == 0) {
          String key = "key " + disk.random().nextInt(3);
          deletes.put(key, past.delete(key).count());
        }
      }
      past.backup(LOG);
      deletes.forEach((key, mistake) -> expectUndone(past, key, mistake));
    });
  }

  @Test
  @Order(31)
  @Tag("survives-chaos")
  @DisplayName("After random writes and backups, exactly the covered times can be restored")
  void chaos() {
    Trial.onDisks(MANY, disk -> {
      Past past = new Past(disk);
      RandomGenerator random = disk.random();
      for (int step = 0; step < 50; step++) {
        step(past, random, step);
      }
      past.backup(LOG);
      expectEveryTime(past);
      expect(past, past.bounds().get(1).plusMillis(1));
    });
  }

  private static void step(Past past, RandomGenerator random, int step) {
    int dice = random.nextInt(20);
    if (step == 4 || dice == 0) {
      past.backup(FULL);
    } else if (dice == 1) {
      past.snapshot();
    } else if (dice < 6 && step > 4) {
      past.backup(random.nextBoolean() ? LOG : INCREMENTAL);
    } else {
      boolean isSetBack = random.nextInt(10) == 0;
      past.after(isSetBack ? -500 : random.nextBoolean() ? 0 : random.nextInt(300));
      past.append("key " + random.nextInt(3), step + " ");
    }
  }

  /** Restores the time of each commit, and a millisecond before and after, if it is covered. */
  private void expectEveryTime(Past past) {
    Set<Instant> times = new TreeSet<>();
    for (long lsn = 1; lsn <= past.count(); lsn++) {
      for (int off = -1; off <= 1; off++) {
        times.add(past.timeOf(lsn).plusMillis(off));
      }
    }
    Archive archive = past.archive();
    times.stream().filter(past::covers).forEach(time -> expect(past, archive, time));
  }

  private void expect(Past past, Instant time) {
    expect(past, past.archive(), time);
  }

  private void expect(Past past, Archive archive, Instant time) {
    past.trace.note("restore to " + Past.time(time));
    if (!past.covers(time)) {
      expectRefused(() -> restoreTo(archive, time), "the backups do not cover " + Past.time(time));
      return;
    }
    Found found;
    try {
      found = restoreTo(archive, time);
    } catch (RefusedBackupException refused) {
      throw new InvariantBroken(
          UP_TO, "the backups cover " + Past.time(time) + ", but: " + refused.getMessage());
    }
    long expected = past.commitsUpTo(time);
    String restored = "restored to " + Past.time(time) + ", ";
    InvariantBroken.unless(
        found.lsn() >= expected,
        UP_TO,
        () -> restored + "commit " + (found.lsn() + 1) + " of "
            + Past.time(past.timeOf(found.lsn() + 1)) + " is missing");
    InvariantBroken.unless(
        found.lsn() <= expected,
        UP_TO,
        () -> restored + "commit " + found.lsn() + " of " + timeOf(past, found.lsn())
            + " is included, but is later");
    expectState(past, found, UP_TO, restored);
  }

  private static String timeOf(Past past, long lsn) {
    return lsn > past.count() ? "no time" : Past.time(past.timeOf(lsn));
  }

  private void expectUndone(Past past, String key, long mistake) {
    String typed = String.valueOf(key.toCharArray()); // equal to the key, but not identical
    Found found;
    try {
      found = undo(past, typed);
    } catch (RefusedBackupException refused) {
      throw new InvariantBroken(
          UNDONE, "commit " + mistake + " deletes " + key + ", but: " + refused.getMessage());
    }
    InvariantBroken.unless(
        found.lsn() == mistake - 1,
        UNDONE,
        () -> "the newest delete of " + key + " is commit " + mistake
            + ", but the last restored one is commit " + found.lsn());
    expectState(past, found, UNDONE, "before commit " + mistake + " ");
  }

  private Found undo(Past past, String key) {
    past.trace.note("restore to just before the delete of " + key);
    return restoreBeforeDeleteOf(past.archive(), key);
  }

  private static void expectState(Past past, Found found, String promise, String when) {
    SortedMap<String, String> expected = past.stateAt(found.lsn());
    InvariantBroken.unless(
        found.content().equals(expected),
        promise,
        () -> when + "the values are " + found.content() + " instead of " + expected);
  }

  private static void expectRefused(Runnable restore, String why) {
    try {
      restore.run();
    } catch (RefusedBackupException refused) {
      return;
    }
    throw new InvariantBroken(OUT_OF_REACH, why + ", but the restore succeeds");
  }
}
