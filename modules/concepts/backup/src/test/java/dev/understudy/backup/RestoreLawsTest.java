package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.SMALL;
import static dev.understudy.backup.internal.RememberedStore.SYSTEM;
import static dev.understudy.backup.internal.RememberedStore.opened;
import static dev.understudy.backup.internal.RememberedStore.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.internal.SettableClock;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random commits, snapshots, backups, restores and prunes against a model, which remembers the
 * state at each moment and the commits in each link. Then every time and every index is restored.
 */
class RestoreLawsTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 12);
  private static final Pattern RANGE = Pattern.compile("(?:reach|;) from (.*?) to (.*?)(?=;|\\. )");
  private static final Pattern LAST_TIME = Pattern.compile(".*(\\d{4}-\\S+Z)");

  /** A commit. Each one appends a word of its own, so the value names the whole history. */
  private record State(State before, long lsn, Instant time, String value) {
    State at(long index) {
      return lsn > index ? before.at(index) : this;
    }
  }

  /** A store that ran from its restore until the next one. */
  private record Life(Instant began, List<State> states) {
    State at(Instant time) {
      return states.stream()
          .filter(state -> !state.time().isAfter(time))
          .reduce(states.get(0), (older, newer) -> newer);
    }
  }

  /** A link: the life that made it, its commits, and its date. */
  private record Made(Link link, Life life, long from, State to, Instant date) {}

  private final Map<String, Integer> seen = new TreeMap<>();

  @Test
  @Tag("thorough")
  @DisplayName("B3: a restore gives the state of that time or index, or names what it can give")
  void stores() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      new Run(seed, false).play();
    }
    assertThat(seen)
        .containsKeys("fork", "pruned", "abandoned", "idle", "refused", "shared index", "lost");
  }

  @Test
  @DisplayName("B3: so does a vault of single moments, as blueprints and clusters write it")
  void moments() {
    for (int seed = 1; seed <= Math.max(1, SEEDS / 4); seed++) {
      new Run(seed, true).play();
    }
    assertThat(seen).containsKeys("fork", "abandoned", "refused");
  }

  private static Disk disk() {
    return new SimulatedDisk(new Random(1));
  }

  private final class Run {
    private final long seed;
    private final boolean isOfMoments;
    private final Random random;
    private final SettableClock clock = new SettableClock();
    private final Instant start = clock.instant();
    private final List<Life> lives = new ArrayList<>();
    private final List<Made> vault = new ArrayList<>();
    private final List<Made> ever = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private BackupTarget target = DirectoryTarget.on(disk(), "the vault");
    private DurableStore store = result(DurableStore.open(disk(), SMALL, clock, SYSTEM));
    private State state = new State(null, 0, Instant.EPOCH, "");
    private int words;

    Run(long seed, boolean isOfMoments) {
      this.seed = seed;
      this.isOfMoments = isOfMoments;
      this.random = new Random(seed * 7919);
      lives.add(new Life(Instant.EPOCH, new ArrayList<>(List.of(state))));
    }

    void play() {
      for (int step = 0; step < 45; step++) {
        clock.forward(Duration.ofMillis(random.nextInt(3)));
        switch (random.nextInt(20)) {
          case 0, 1 -> result(store.snapshot());
          case 2, 3 -> backUp(Kind.FULL);
          case 4, 5 -> backUp(Kind.INCREMENTAL);
          case 6, 7 -> backUp(Kind.LOG);
          case 8, 9 -> fork();
          case 10 -> prune();
          default -> commit();
        }
      }
      backUp(Kind.FULL);
      TreeSet<Instant> given = new TreeSet<>();
      Map<Instant, String> refused = new TreeMap<>();
      for (Instant time = start; time.isBefore(now().plusMillis(3)); time = time.plusMillis(1)) {
        checkTime(time, given, refused);
      }
      refused.forEach((time, message) -> checkRefusal(time, message, given, refused));
      checkIndexes();
      assertThat(valueOf(Restore.from(target))).as("seed %d", seed).isEqualTo(state.value());
    }

    private Instant now() {
      return clock.instant();
    }

    private void tell(String what) {
      story.add(Duration.between(start, now()).toMillis() + " ms: " + what);
    }

    private Life life() {
      return lives.get(lives.size() - 1);
    }

    private void commit() {
      String word = ++words + " ";
      result(store.execute("alice", words, new Command.Append("key", word)));
      state = new State(state, state.lsn() + 1, now(), state.value() + word);
      life().states().add(state);
      tell("commit " + state.value());
    }

    private void backUp(Kind kind) {
      DurableStore source = store;
      if (isOfMoments) {
        commit();
        var data = ExactlyOnceStore.of(store.content(), new TreeMap<>());
        source = result(DurableStore.begin(disk(), SMALL, clock, SYSTEM, state.lsn(), data));
      }
      Backups backups = Backups.of(target, clock);
      boolean isCopy =
          !ever.isEmpty() && !ever.getLast().life().began().equals(life().began());
      Future<Link> made = isCopy && !isOfMoments
          ? backups.takeOver(source)
          : backups.create(isOfMoments ? Kind.FULL : kind, source::hold);
      assertThat(source.backedUpTo()).as("the log is not pinned").isEqualTo(-1);
      Link link = result(made.failed() ? backups.full(source) : made);
      if (vault.stream().noneMatch(old -> old.link().equals(link))) {
        vault.add(new Made(link, life(), link.manifest().from().lsn(), state, now()));
        tell(link.id() + " from " + link.manifest().from().lsn());
        ever.add(vault.get(vault.size() - 1));
        assertThat(valueOf(Restore.from(target))).as("seed %d", seed).isEqualTo(state.value());
      }
    }

    /** Replaces the store by one that is restored to a commit of any link. */
    private void fork() {
      if (vault.isEmpty()) {
        return;
      }
      Made made = vault.get(random.nextInt(vault.size()));
      long index = random.nextLong(made.from(), made.to().lsn() + 1);
      boolean isWhole = random.nextBoolean();
      Disk place = disk();
      Restore restore = Restore.from(target);
      result((isWhole ? restore.toLink(made.link().id()) : restore.toIndex(index)).into(place));
      state = isWhole ? made.to() : newestWith(index).orElseThrow();
      clock.forward(Duration.ofMillis(1));
      store = result(DurableStore.open(place, SMALL, clock, SYSTEM));
      lives.add(new Life(now(), new ArrayList<>(List.of(state))));
      tell("restore " + state.value());
      count("fork");
    }

    private void prune() {
      Backups backups = Backups.of(target, clock);
      List<Link> gone = result(backups.prune(Retention.keepFull(1 + random.nextInt(3))));
      if (vault.removeIf(made -> gone.contains(made.link()))) {
        tell("prune " + gone.stream().map(Link::id).toList());
        count("pruned");
        target = DirectoryTarget.on(disk(), "abroad");
        result(backups.copyTo(target));
      }
    }

    private void checkTime(
        Instant time, NavigableSet<Instant> given, Map<Instant, String> refused) {
      Life ran = lives.stream()
          .filter(life -> !life.began().isAfter(time))
          .reduce((older, newer) -> newer)
          .orElseThrow();
      String what = "seed %d, %s".formatted(seed, time);
      Restore restore = Restore.from(target).toTime(time.plusNanos(random.nextInt(1_000_000)));
      Disk place = disk();
      Optional<String> refusal = refusalOf(restore, place);
      if (refusal.isPresent()) {
        assertThat(hasAnswer(ran, time))
            .as("%s: %s %s", what, refusal.get(), story)
            .isFalse();
        refused.put(time, refusal.get());
        count("refused");
        return;
      }
      given.add(time);
      String value = valueOn(place);
      if (!value.equals(ran.at(time).value())) {
        assertThat(unknowable(ran, time)).as("%s: %s", what, story).contains(value);
        count("lost");
      } else if (ran.at(time).time().isBefore(time) && ran.at(time).equals(state)) {
        count("idle");
      } else if (!state.value().startsWith(value)) {
        count("abandoned");
      }
    }

    /** The store that ran then made a link then or later, and is known to have run by then. */
    private boolean hasAnswer(Life ran, Instant time) {
      State wanted = ran.at(time);
      List<Made> own = vault.stream().filter(made -> made.life().equals(ran)).toList();
      boolean isKnownToRun = ran.equals(lives.get(0))
          || !wanted.equals(ran.states().get(0))
          || own.stream().anyMatch(made -> !made.date().isAfter(time));
      boolean isCovered = own.stream()
          .anyMatch(made -> made.from() <= wanted.lsn() && !made.date().isBefore(time));
      return (isKnownToRun && isCovered)
          || own.stream().anyMatch(made -> made.date().equals(time));
    }

    /**
     * What else is right because no backup ever saw otherwise: commits after the last backup of a
     * store are lost with it, and commits may follow a backup within its millisecond.
     */
    private List<String> unknowable(Life ran, Instant time) {
      List<String> values = new ArrayList<>();
      ever.stream()
          .filter(made -> made.date().equals(time) || made.to().time().equals(time))
          .filter(made -> made.life().equals(ran) && !isKept(ran.at(time)))
          .forEach(made -> values.add(made.to().value()));
      if (ever.stream()
          .noneMatch(made -> made.life().equals(ran) && !made.date().isBefore(time))) {
        for (Made made : vault) {
          State last = made.to();
          while (last.time().isAfter(time)) {
            last = last.before();
          }
          Made newest = ever.stream()
              .filter(old -> !old.date().isAfter(time))
              .reduce((older, newer) -> newer)
              .orElse(null);
          if (newest == null
              || last.equals(newest.to())
              || !last.time().isBefore(newest.date())
              || (!vault.contains(newest) && last.value().startsWith(newest.to().value()))) {
            values.add(last.value());
          }
        }
      }
      if (ran.at(time).time().equals(time) && !isKept(ran.at(time))) {
        for (State old = ran.at(time); old.time().equals(time); old = old.before()) {
          values.add(old.value());
        }
      }
      return values;
    }

    private boolean isKept(State wanted) {
      return vault.stream()
          .anyMatch(
              made -> made.from() <= wanted.lsn() && made.to().at(wanted.lsn()).equals(wanted));
    }

    /** The ranges have exactly the times that can be restored, and the advice is the nearest. */
    private void checkRefusal(
        Instant time, String message, NavigableSet<Instant> given, Map<Instant, String> refused) {
      String what = "seed %d: %s".formatted(seed, message);
      for (Matcher range = RANGE.matcher(message); range.find(); ) {
        Instant since = timeIn(range.group(1));
        Instant until = timeIn(range.group(2));
        assertThat(refused.keySet())
            .as(what)
            .noneMatch(t -> !t.isBefore(since) && !t.isAfter(until));
      }
      Optional<Instant> earlier = advice(message, "earlier", "the time (\\S+Z)", Instant::parse);
      assertThat(earlier.filter(t -> !t.isBefore(start)).orElse(null))
          .as(what)
          .isEqualTo(given.lower(time));
      assertThat(advice(message, "later", "the time (\\S+Z)", Instant::parse).orElse(null))
          .as(what)
          .isEqualTo(given.higher(time));
      earlier
          .filter(t -> t.plusMillis(1).equals(time)) // once for each gap
          .ifPresent(t -> checkEarlier(message, Restore.from(target).toTime(t)));
    }

    /** Each way to ask for the nearest earlier point gives the point that the message names. */
    private void checkEarlier(String message, Restore advised) {
      Restored restored = result(advised.into(disk()));
      assertThat(message).as("seed %d", seed).contains("point is " + restored.reached() + ": ");
      advice(message, "earlier", "toLink\\(\"(.*?)\"", Restore.from(target)::toLink)
          .ifPresent(link -> assertThat(valueOf(link)).isEqualTo(valueOf(advised)));
    }

    private void checkIndexes() {
      TreeSet<Long> kept = new TreeSet<>();
      for (long index = 0; index <= words; index++) {
        newestWith(index).ifPresent(found -> kept.add(found.lsn()));
      }
      for (long index = -1; index <= kept.last() + 1; index++) {
        Restore restore = Restore.from(target).toIndex(index);
        String what = "seed %d, index %d".formatted(seed, index);
        if (kept.contains(index)) {
          State wanted = newestWith(index).orElseThrow();
          assertThat(valueOf(restore)).as(what).isEqualTo(wanted.value());
          if (vault.stream()
              .anyMatch(made -> made.to().lsn() == wanted.lsn() && !made.to().equals(wanted))) {
            count("shared index");
          }
          continue;
        }
        String message = refusalOf(restore, disk()).orElseThrow(() -> new AssertionError(what));
        Optional<Long> earlier = advice(message, "earlier", "toIndex\\((\\d+)", Long::valueOf);
        assertThat(earlier.orElse(null)).as(what).isEqualTo(kept.lower(index));
        assertThat(advice(message, "later", "toIndex\\((\\d+)", Long::valueOf).orElse(null))
            .as(what)
            .isEqualTo(kept.higher(index));
        earlier.ifPresent(lsn -> checkEarlier(message, Restore.from(target).toIndex(lsn)));
      }
    }

    /** The commit with this index in the newest link that has one. */
    private Optional<State> newestWith(long index) {
      return vault.stream()
          .filter(made -> made.from() < index
              || (made.from() == index && made.link().manifest().kind() == Kind.FULL))
          .filter(made -> index <= made.to().lsn())
          .max(Comparator.comparing(made -> made.link().id()))
          .map(made -> made.to().at(index));
    }
  }

  private static <T> Optional<T> advice(
      String message, String side, String pattern, Function<String, T> parse) {
    Matcher found =
        Pattern.compile("nearest " + side + "(?:(?!nearest).)*?" + pattern).matcher(message);
    return found.find() ? Optional.of(parse.apply(found.group(1))) : Optional.empty();
  }

  private static Instant timeIn(String point) {
    Matcher time = LAST_TIME.matcher(point);
    return time.find() ? Instant.parse(time.group(1)) : Instant.EPOCH;
  }

  private static Optional<String> refusalOf(Restore restore, Disk place) {
    return Optional.ofNullable(restore.into(place).cause()).map(cause -> {
      assertThat(cause).isInstanceOf(RefusedBackupException.class);
      return cause.getMessage();
    });
  }

  private static String valueOf(Restore restore) {
    Disk place = disk();
    result(restore.into(place));
    return valueOn(place);
  }

  private static String valueOn(Disk place) {
    return opened(place).content().getOrDefault("key", "");
  }

  private void count(String what) {
    seen.merge(what, 1, Integer::sum);
  }
}
