package dev.understudy.experiments.backup;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Retention;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.World;
import dev.understudy.storage.Command;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures how much a backup schedule can lose. It simulates weeks of a store. At many moments it
 * assumes that the store is destroyed, restores its backups, and counts the acknowledged writes
 * that are missing.
 */
public final class ScheduleDrill {
  private static final Instant MONDAY = Instant.parse("2026-01-05T00:00:00Z");
  private static final int KEYS = 100;
  private static final String SYSTEM = "5ced01e05ced01e05ced01e05ced01e0";

  /**
   * The loss of the store at one moment.
   *
   * @param at when it was lost, since the beginning
   * @param lostCommits how many acknowledged commits are not in the restored store
   * @param rpo how long ago the first of them was acknowledged; zero when none is lost
   * @param isAtWorstMoment true if the moment was chosen to lose as much as possible
   */
  public record Disaster(Duration at, long lostCommits, Duration rpo, boolean isAtWorstMoment) {}

  /** The result of one run. */
  public record Report(BackupSchedule schedule, long seed, List<Disaster> disasters) {

    /** Copies the list. */
    public Report {
      disasters = List.copyOf(disasters);
    }

    /** The greatest RPO. */
    public Duration worst() {
      return disasters.stream().map(Disaster::rpo).max(Duration::compareTo).orElseThrow();
    }

    /** The RPO that half of the disasters at ordinary moments do not exceed. */
    public Duration median() {
      List<Duration> sorted = disasters.stream()
          .filter(disaster -> !disaster.isAtWorstMoment())
          .map(Disaster::rpo)
          .sorted()
          .toList();
      return sorted.get((sorted.size() - 1) / 2);
    }
  }

  /** A moment at which the backups are restored. */
  private record Moment(Duration at, boolean isWorst) {}

  /** The last commit that the backups had at a moment. */
  private record Saved(Moment moment, int lsn) {}

  private final BackupSchedule schedule;
  private final Duration pauseBetweenWrites;
  private final World world;
  private final Clock clock;
  private final RandomStream random;
  private final BackupTarget target;
  private final SimulatedDisk disk;
  private final Backups backups;
  private final List<Duration> acknowledged = new ArrayList<>(); // by LSN - 1
  private DurableStore store;
  private Future<?> jobs = Future.succeededFuture();
  private boolean isLogQueued;
  private Promise<Void> nextAcknowledged = Promise.promise();

  private ScheduleDrill(BackupSchedule schedule, long seed, Duration pauseBetweenWrites) {
    this.schedule = schedule;
    this.pauseBetweenWrites = pauseBetweenWrites;
    this.world = World.fromSeed(seed);
    this.clock = ((InstantSource) () -> MONDAY.plus(world.now())).withZone(ZoneOffset.UTC);
    this.random = world.random("drill");
    this.disk = new SimulatedDisk(world.random("disk"), () -> after(Duration.ofMillis(1)));
    this.target = DirectoryTarget.on(
        new SimulatedDisk(world.random("vault"), () -> after(Duration.ofMillis(5))), "the vault");
    this.backups = Backups.of(target, clock);
  }

  /**
   * Runs a schedule. About half of the disasters strike at ordinary moments, which are spread evenly
   * over the time between two backups. The others strike at the worst one: just before a backup is
   * due, or just after a commit if each commit is archived.
   *
   * @param length the virtual time of the run; disasters strike after the backups of its second half
   * @param pauseBetweenWrites how long the client waits on average
   * @param upload how long a finished backup takes to reach a place that survives the disaster
   */
  public static Report run(
      BackupSchedule schedule,
      long seed,
      Duration length,
      Duration pauseBetweenWrites,
      int disasters,
      Duration upload) {
    if (disasters < 1 || upload.isNegative()) {
      throw new IllegalArgumentException(
          "a drill needs at least 1 disaster and an upload time of 0 or more, but has " + disasters
              + " and " + upload);
    }
    ScheduleDrill drill = new ScheduleDrill(schedule, seed, pauseBetweenWrites);
    try (drill.world) {
      return new Report(schedule, seed, drill.measure(length, disasters, upload));
    }
  }

  private List<Disaster> measure(Duration length, int disasters, Duration upload) {
    store = world.await(DurableStore.open(disk, DurableStore.Options.defaults(), clock, SYSTEM));
    world.await(make(Kind.FULL));
    write();
    backUp();
    List<Saved> saved = new ArrayList<>();
    for (Moment moment : moments(length, disasters)) {
      if (moment.at().compareTo(world.now()) > 0) {
        world.runFor(moment.at().minus(world.now()));
      }
      if (moment.isWorst() && schedule.isContinuous()) {
        world.await(nextAcknowledged.future());
      }
      saved.add(new Saved(new Moment(world.now(), moment.isWorst()), restoredLsn()));
    }
    world.runFor(upload);
    return saved.stream().map(each -> disaster(each, upload)).toList();
  }

  /** Plans all moments in advance, so that none depends on the one before it. */
  private List<Moment> moments(Duration length, int disasters) {
    int ordinary = (disasters / 2) | 1; // odd, so that one is halfway between two backups
    List<Moment> moments = new ArrayList<>();
    for (int i = 0; i < disasters; i++) {
      Duration time = random.nextDuration(length.dividedBy(2), length);
      Duration last = lastDue(time);
      Duration interval = schedule.next(time).minus(last);
      if (schedule.isContinuous()) {
        moments.add(new Moment(time, i >= ordinary));
      } else if (i < ordinary) {
        Duration age = interval.multipliedBy(2L * i + 1).dividedBy(2L * ordinary);
        moments.add(new Moment(last.plus(age), false));
      } else {
        moments.add(new Moment(last.plus(interval).minusMillis(1), true));
      }
    }
    moments.sort(Comparator.comparing(Moment::at));
    return moments;
  }

  private Duration lastDue(Duration time) {
    return schedule.intervals().values().stream()
        .map(interval -> interval.multipliedBy(time.dividedBy(interval)))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  /** Restores the target, which takes no virtual time, and returns the last commit in it. */
  private int restoredLsn() {
    SimulatedDisk place = new SimulatedDisk(world.random("place"));
    world.await(Restore.from(target).into(place));
    DurableStore restored =
        world.await(DurableStore.open(place, DurableStore.Options.defaults(), clock, SYSTEM));
    return (int) restored.lastLsn();
  }

  /** A disaster finds only the backups that were finished one upload time before it. */
  private Disaster disaster(Saved saved, Duration upload) {
    Duration at = saved.moment().at().plus(upload);
    long lost = acknowledged.stream()
        .skip(saved.lsn())
        .takeWhile(time -> time.compareTo(at) <= 0)
        .count();
    Duration rpo = lost == 0 ? Duration.ZERO : at.minus(acknowledged.get(saved.lsn()));
    return new Disaster(at, lost, rpo, saved.moment().isWorst());
  }

  private void write() {
    Duration pause = random.nextDuration(Duration.ZERO, pauseBetweenWrites.multipliedBy(2));
    after(pause)
        .compose(later -> store.execute(
            "client",
            acknowledged.size() + 1L,
            new Command.Put("cats/" + random.nextInt(KEYS), "v" + acknowledged.size())))
        .onSuccess(answer -> {
          acknowledged.add(world.now());
          Promise<Void> heard = nextAcknowledged;
          nextAcknowledged = Promise.promise();
          heard.complete();
          if (schedule.isContinuous() && !isLogQueued) {
            isLogQueued = true;
            enqueue(Kind.LOG);
          }
          write();
        });
  }

  private void backUp() {
    Duration due = schedule.next(world.now());
    after(due.minus(world.now())).onSuccess(now -> {
      schedule.due(due).ifPresent(this::enqueue);
      backUp();
    });
  }

  private void enqueue(Kind kind) {
    jobs = jobs.compose(before -> {
      isLogQueued = isLogQueued && kind != Kind.LOG;
      return make(kind);
    });
  }

  private Future<?> make(Kind kind) {
    if (kind == Kind.LOG) {
      return backups.log(store);
    }
    return store
        .snapshot()
        .compose(snapshot -> backups.create(kind, store::hold))
        .compose(link -> store.backedUpTo(link.manifest().to().lsn()))
        .compose(noted ->
            kind == Kind.FULL ? backups.prune(Retention.keepFull(1)) : Future.succeededFuture());
  }

  private Future<Void> after(Duration delay) {
    return world
        .vertx()
        .timer(Math.max(1, delay.toNanos()), TimeUnit.NANOSECONDS)
        .mapEmpty();
  }
}
