package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.SMALL;
import static dev.understudy.backup.internal.RememberedStore.SYSTEM;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.internal.SettableClock;
import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits and backups, one per hour, of which some are dated by a wrong clock. */
class WrongClockLawsTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 60);
  private static final int EVENTS = 16;

  private static SimulatedDisk disk() {
    return new SimulatedDisk(new Random(1));
  }

  private static Instant hour(double hour) {
    return new SettableClock().instant().plus(Duration.ofMinutes(Math.round(60 * hour)));
  }

  private static final class Shop {
    final SettableClock clock = new SettableClock();
    final BackupTarget vault = DirectoryTarget.inMemory();
    final Backups backups = Backups.of(vault, clock);
    final DurableStore store = result(DurableStore.open(disk(), SMALL, clock, SYSTEM));
    final List<Instant> trueTimes = new ArrayList<>();

    Shop showing(Instant time) {
      clock.forward(Duration.between(clock.instant(), time));
      return this;
    }

    void write(Instant trueTime) {
      trueTimes.add(trueTime);
      result(store.execute("alice", trueTimes.size(), new Command.Append("key", "x")));
    }

    void backUp(Kind kind) {
      Future<Link> made = backups.create(kind, store::hold);
      result(made.failed() ? backups.full(store) : made);
    }

    Future<Restored> restore(Instant time) {
      return Restore.from(vault).toTime(time).into(disk());
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("B3: after a wrong clock a restore to a time is right or refused")
  void rightOrRefused() {
    int doubts = 0;
    int given = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Random random = new Random(seed * 7919L);
      int first = random.nextInt(EVENTS - 8);
      int last = first + random.nextInt(8);
      int error =
          first == 0 ? 1500 : (random.nextBoolean() ? 1 : -1) * (random.nextBoolean() ? 3 : 1500);
      Shop shop = new Shop();
      for (int hour = 0; hour <= EVENTS; hour++) {
        shop.showing(hour(hour >= first && hour <= last ? hour + error : hour));
        act(shop, hour, random);
      }
      for (double hour = 0; hour < EVENTS; hour += 0.5) {
        Instant time = hour(hour);
        String what = "seed %d, hour %s".formatted(seed, hour);
        Future<Restored> restored = shop.restore(time);
        if (restored.succeeded()) {
          given++;
          assertThat(restored.result().reached().lsn())
              .as(what)
              .isEqualTo(shop.trueTimes.stream().filter(t -> !t.isAfter(time)).count());
        } else {
          assertThat(restored.cause()).as(what).isInstanceOf(RefusedBackupException.class);
          doubts += restored.cause().getMessage().contains("a clock was wrong") ? 1 : 0;
        }
      }
    }
    assertThat(doubts).isGreaterThan(SEEDS);
    assertThat(given).isGreaterThan(SEEDS);
  }

  /** Each event leaves a time in the vault. */
  private static void act(Shop shop, int hour, Random random) {
    if (random.nextInt(8) == 0) {
      shop.backUp(Kind.LOG);
      result(shop.store.snapshot());
    }
    int links = shop.backups.list().links().size();
    if (hour == EVENTS || random.nextInt(3) == 0) {
      shop.backUp(List.of(Kind.values()).get(random.nextInt(3)));
      if (shop.backups.list().links().size() == links) {
        shop.backUp(Kind.FULL);
      }
    } else {
      shop.write(hour(hour));
    }
  }

  @Test
  @DisplayName("B3: the refusal names both commits, and an index still works")
  void refusal() {
    Shop shop = new Shop();
    for (int shown : new int[] {1, 2, 9, 4, 7, 10, 11}) {
      shop.showing(hour(shown)).write(hour(shown));
    }
    shop.backUp(Kind.FULL);
    assertThat(shop.restore(hour(5)).cause())
        .hasMessageContaining("the times in the log go backwards: record 4 of " + hour(4)
            + " comes after record 3 of " + hour(9))
        .hasMessageContaining("toIndex(N) or --to-index N");
    assertThat(result(shop.restore(hour(2))).reached().lsn()).isEqualTo(2);
    assertThat(result(shop.restore(hour(10))).reached().lsn()).isEqualTo(6);
    assertThat(
            result(Restore.from(shop.vault).toIndex(4).into(disk())).reached().lsn())
        .isEqualTo(4);
  }

  @Test
  @DisplayName("B3: a commit that was in flight during a backup is no sign of a wrong clock")
  void inFlight() {
    Shop shop = new Shop();
    shop.showing(hour(1).plusMillis(300)).backUp(Kind.FULL);
    shop.showing(hour(1)).write(hour(1));
    shop.showing(hour(2)).backUp(Kind.LOG);
    shop.showing(hour(3).plusSeconds(20)).backUp(Kind.FULL);
    shop.showing(hour(3)).write(hour(3));
    shop.showing(hour(4)).backUp(Kind.LOG);
    assertThat(result(shop.restore(hour(1))).reached().lsn()).isEqualTo(1);
    assertThat(result(shop.restore(hour(3.5))).reached().lsn()).isEqualTo(2);
  }

  @Test
  @DisplayName(
      "A backup of one moment is restored by its own time, whatever the log after it shows")
  void exactMoment() {
    Shop shop = new Shop();
    shop.showing(hour(5)).write(hour(5));
    result(shop.store.snapshot());
    shop.backUp(Kind.FULL);
    shop.showing(hour(1)).write(hour(6));
    shop.showing(hour(7)).write(hour(7));
    shop.backUp(Kind.LOG);
    assertThat(result(shop.restore(hour(5))).reached().lsn()).isEqualTo(1);
    assertThat(shop.restore(hour(5.5)).cause()).hasMessageContaining("a clock was wrong");
  }

  @Test
  @DisplayName("B3: among backups of single moments, a wrong date is not taken for the last one")
  void moments() {
    Shop shop = new Shop();
    long lsn = 0;
    for (int shown : new int[] {1, 3, 5, 2, 7}) {
      shop.showing(hour(shown));
      var state = ExactlyOnceStore.of(new TreeMap<>(), new TreeMap<>());
      result(shop.backups.full(
          result(DurableStore.begin(disk(), SMALL, shop.clock, SYSTEM, ++lsn, state))));
    }
    List<Link> links = shop.backups.list().links();
    assertThatThrownBy(() -> new Goal.ToTime(hour(4)).lastWholeOf(links))
        .hasMessageContaining("a clock was wrong");
    assertThat(shop.restore(hour(2)).cause()).hasMessageContaining("a clock was wrong");
    assertThat(new Goal.ToTime(hour(8)).lastWholeOf(links)).hasToString("000005-full");
  }
}
