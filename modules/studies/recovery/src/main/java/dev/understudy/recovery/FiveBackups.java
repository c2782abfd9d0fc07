package dev.understudy.recovery;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.checker.Drill;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.recovery.Mechanism.DailyDump;
import dev.understudy.recovery.Mechanism.DiskSnapshots;
import dev.understudy.recovery.Mechanism.LogArchive;
import dev.understudy.recovery.Mechanism.Secondary;
import dev.understudy.recovery.Mechanism.StagingCopy;
import dev.understudy.recovery.Night.Finding;
import dev.understudy.recovery.Night.Recovered;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Replays the night of 31 January 2017, in which GitLab.com had five ways to restore its database
 * and none of them worked, with a database, jobs and people in virtual time.
 *
 * <p>What failed then fails here, for the same reasons. The secondary lagged under load until the
 * primary had deleted the log that it needed. It had to be wiped, and the primary was wiped by
 * mistake. The dump was made by a tool of another version, and the mails that reported this were
 * rejected. Disk snapshots were not enabled for the database. The log was not archived. All that
 * was left was a copy of the volume that somebody had made by hand at 17:20, for another purpose
 * and on a slow disk.
 *
 * <p>Scaled down: the data, 256 KiB instead of 310 GB, and all rates with it. Declared: when load
 * and people arrive, how long people examine each mechanism, and the speed of a disk and the
 * secondary. These two speeds are chosen so that the secondary is lost at about 23:00 and users
 * wait about eighteen hours, as in reality; so these two times are not results. Measured: whether
 * and why each mechanism fails, what each can restore, which acknowledged writes are lost, what a
 * restore drill reports, and when the alarm is raised.
 *
 * <p>Source: GitLab, "Postmortem of database outage of January 31", 2017. The number five comes
 * from the public notes of that night.
 */
public final class FiveBackups {
  static final DurableStore.Options OPTIONS =
      new DurableStore.Options(new WriteAheadLog.Options(8 << 10, 8 << 10), 64 << 10);

  private static final Instant BEGIN = Instant.parse("2017-01-10T00:00:00Z");
  private static final Instant FIRST_DRILL = Instant.parse("2017-01-10T06:00:00Z");
  private static final Instant EVENING = Instant.parse("2017-01-31T17:00:00Z");
  private static final Instant COPY_BY_HAND = Instant.parse("2017-01-31T17:20:00Z");
  private static final Instant LOAD = Instant.parse("2017-01-31T19:00:00Z");
  private static final Instant SECONDARY_WIPED = Instant.parse("2017-01-31T23:10:00Z");
  private static final Instant PRIMARY_WIPED = Instant.parse("2017-01-31T23:30:00Z");
  private static final Instant END = Instant.parse("2017-02-02T00:00:00Z");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration QUARTER = Duration.ofMinutes(15);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private static final String PRIMARY = "db1";
  private static final String AUDITOR = "auditor";
  private static final long DATA = 256 << 10; // bytes, for 310 GB
  private static final int SECONDARY_BYTES_A_MINUTE = 960;
  private static final int SPAM_A_MINUTE = 4;
  private static final long SLOW = 9; // bytes a second; for the real data, 11 MB/s
  private static final long USUAL = 20 * SLOW;
  private static final Duration TIME_TO_LOOK = QUARTER; // at one mechanism
  private static final Duration OLDEST_RESTORE = Duration.ofHours(26); // without an alarm

  private static final String SECONDARY = "secondary";
  private static final String DUMP = "daily dump";
  private static final String SNAPSHOTS = "disk snapshots";
  private static final String ARCHIVE = "log archive";
  private static final String STAGING = "volume snapshot for staging";

  private final Cluster cluster;
  private final boolean isVerified;
  private final long seed;
  private final Clock clock;
  private final TreeMap<Instant, List<Runnable>> timetable = new TreeMap<>();
  private final Map<String, Instant> written = new LinkedHashMap<>(); // by key, when it was sent
  private final Map<String, String> drillSaid = new TreeMap<>(); // by mechanism, as all below
  private final Map<String, String> found = new TreeMap<>();
  private final Map<String, Instant> lastRestores = new LinkedHashMap<>();
  private final List<Alarm> alarms = new ArrayList<>();
  private final Disk primaryDisk;
  private final Disk secondaryDisk;
  private final Host operator;
  private final Client users;
  private final Secondary secondary;
  private final DailyDump dump;
  private final DiskSnapshots snapshots;
  private final LogArchive archive;
  private final StagingCopy staging;
  private final Map<String, Mechanism> mechanisms = new LinkedHashMap<>(); // in order of trial
  private Machine primary;
  private long spam;
  private Instant secondaryLost;
  private Future<Recovered> recovery;
  private String savedBy = "";

  /** Replays the night as it was, in this simulated cluster. */
  public static Night asItWas(Cluster cluster) {
    return new FiveBackups(cluster, false).play();
  }

  /**
   * Replays the night with three changes: the log is archived, each mechanism is restored every
   * day, and an alarm watches the age of the last restore.
   */
  public static Night withVerifiedBackups(Cluster cluster) {
    return new FiveBackups(cluster, true).play();
  }

  private FiveBackups(Cluster cluster, boolean isVerified) {
    this.cluster = cluster;
    this.isVerified = isVerified;
    seed = cluster.trace().seed();
    clock = Disks.clock(cluster, BEGIN);
    primaryDisk = disk(PRIMARY);
    secondaryDisk = disk("db2");
    cluster.start(
        () -> primary = Machine.serving(primaryDisk, OPTIONS, clock, "%032x".formatted(seed)),
        PRIMARY);
    operator = cluster.join("operator", new Host());
    users = cluster.client("users");
    cluster.runFor(Duration.ofSeconds(1));
    cluster.await(
        operator.work(() -> Disks.copy(DurableStore.SYSTEM_FILE, primaryDisk, secondaryDisk)));
    cluster.await(primary.work(store -> Disks.load(store, DATA, 1024)));

    secondary = new Secondary(primary, primaryDisk, secondaryDisk, SECONDARY_BYTES_A_MINUTE);
    dump = new DailyDump(primary, "9.2", target("bucket"), clock);
    snapshots = new DiskSnapshots(PRIMARY, "nfs1", disk("nfs1"), seed);
    Optional<BackupTarget> region =
        isVerified ? Optional.of(target("another region")) : Optional.empty();
    archive = new LogArchive(primary, region, USUAL, clock);
    staging = new StagingCopy(primary, target("staging"), SLOW, clock);
    if (isVerified) {
      mechanisms.put(ARCHIVE, archive); // is tried first, because its restores are known to work
    }
    mechanisms.put(SECONDARY, secondary);
    mechanisms.put(DUMP, dump);
    mechanisms.put(SNAPSHOTS, snapshots);
    mechanisms.put(ARCHIVE, archive);
    mechanisms.put(STAGING, staging);
  }

  private Disk disk(String name) {
    return Disks.simulated(seed, name);
  }

  private BackupTarget target(String name) {
    return DirectoryTarget.on(disk(name), name);
  }

  private Night play() {
    threeWeeks();
    drills();
    evening();
    night();
    timetable.forEach((time, all) -> {
      cluster.runFor(Duration.between(clock.instant(), time));
      all.forEach(Runnable::run);
    });
    Client auditor = cluster.client(AUDITOR);
    written.keySet().forEach(key -> cluster.await(auditor.get(key)));
    return new Night(
        PRIMARY_WIPED,
        secondaryLost,
        mechanisms.keySet().stream().map(this::finding).toList(),
        savedBy,
        recovery.result(),
        expectedLost(recovery.result()),
        alarms,
        Drill.measure(cluster.trace(), AUDITOR));
  }

  private void at(Instant time, Runnable event) {
    timetable.computeIfAbsent(time, none -> new ArrayList<>()).add(event);
  }

  private void every(Duration interval, Instant from, Instant until, Runnable event) {
    for (Instant time = from; time.isBefore(until); time = time.plus(interval)) {
      at(time, event);
    }
  }

  /** The jobs that run by themselves, and a few users. */
  private void threeWeeks() {
    every(DAY.multipliedBy(7), BEGIN.plusSeconds(60), PRIMARY_WIPED, () -> archive.run(Kind.FULL));
    every(DAY, BEGIN.plusSeconds(120), PRIMARY_WIPED, dump::run);
    every(DAY, BEGIN.plusSeconds(180), PRIMARY_WIPED, () -> operator.work(snapshots::run));
    every(DAY, BEGIN.plusSeconds(1800), EVENING, this::snapshot);
    every(DAY, BEGIN.plusSeconds(3600), PRIMARY_WIPED, staging::run);
    every(DAY, BEGIN.plus(DAY).plus(HOUR), PRIMARY_WIPED, () -> archive.run(Kind.INCREMENTAL));
    every(QUARTER, BEGIN.plusSeconds(900), PRIMARY_WIPED, () -> archive.run(Kind.LOG));
    every(QUARTER, BEGIN.plusSeconds(905), EVENING, () -> secondary.follow(15));
    every(HOUR, BEGIN.plusSeconds(3700), EVENING, this::write);
  }

  private void drills() {
    if (isVerified) {
      mechanisms.keySet().forEach(mechanism -> lastRestores.put(mechanism, BEGIN));
      every(DAY, FIRST_DRILL, PRIMARY_WIPED, this::drill);
      every(HOUR, BEGIN, PRIMARY_WIPED, this::checkAges);
    } else {
      at(FIRST_DRILL, this::drill); // nobody made one; this is what it would have reported
    }
  }

  private void evening() {
    at(COPY_BY_HAND, () -> {
      operator.note("copies the volume by hand, to try something out in staging");
      staging.run();
    });
    every(MINUTE, EVENING.plusSeconds(5), END, this::write);
    every(MINUTE, LOAD.plusSeconds(10), LOAD.plus(Duration.ofHours(4)), this::sendSpam);
    every(HOUR, LOAD, PRIMARY_WIPED, this::snapshot);
    every(MINUTE, EVENING.plusSeconds(30), SECONDARY_WIPED, () -> {
      secondary.follow(1);
      if (secondaryLost == null && !secondary.cause().isEmpty()) {
        secondaryLost = clock.instant();
      }
    });
  }

  private void night() {
    at(SECONDARY_WIPED, () -> {
      operator.note("wipes the secondary, to rebuild it");
      operator.work(() -> Disks.wipe(secondaryDisk));
    });
    at(PRIMARY_WIPED, () -> {
      operator.note("wipes the primary and takes it for the secondary");
      operator.work(() -> Disks.wipe(primaryDisk));
      cluster.crash(PRIMARY);
      recovery = operator.work(() -> tryNext(mechanisms.keySet().iterator()));
    });
    every(MINUTE, PRIMARY_WIPED.plusSeconds(90), END, () -> {
      if (recovery.succeeded() && !cluster.isRunning(PRIMARY)) {
        operator.note("the database is back from: " + savedBy);
        cluster.restart(PRIMARY);
      }
    });
  }

  /** Tries one mechanism after the other, until one restores the database. */
  private Future<Recovered> tryNext(Iterator<String> left) {
    if (!left.hasNext()) {
      return Mechanism.nothing("no mechanism is left");
    }
    String mechanism = left.next();
    return Vertx.currentContext()
        .owner()
        .timer(TIME_TO_LOOK.toMillis(), TimeUnit.MILLISECONDS)
        .compose(looked -> mechanisms.get(mechanism).restoreInto(primaryDisk))
        .onSuccess(recovered -> {
          savedBy = mechanism;
          found.put(mechanism, recovered.toString());
        })
        .recover(cause -> {
          found.put(mechanism, cause.getMessage());
          operator.note(mechanism + ": " + cause.getMessage());
          return tryNext(left);
        });
  }

  /** Restores each mechanism to a disk of its own. */
  private void drill() {
    mechanisms.forEach((name, mechanism) -> {
      Disk scratch = disk("scratch for " + name);
      operator.work(() -> mechanism.restoreInto(scratch)).onComplete(result -> {
        Instant now = clock.instant();
        if (result.succeeded()) {
          lastRestores.put(name, now);
        }
        String said =
            result.succeeded() ? result.result().toString() : result.cause().getMessage();
        drillSaid.putIfAbsent(name, now + ": " + said);
      });
    });
  }

  /**
   * Raises an alarm, once for each mechanism, if its last restore is too old. It does not rely on
   * what jobs report, because a job that fails silently looks like a successful one.
   */
  private void checkAges() {
    Instant now = clock.instant();
    lastRestores.forEach((mechanism, last) -> {
      Duration age = Duration.between(last, now);
      boolean isNew = alarms.stream().noneMatch(alarm -> alarm.mechanism().equals(mechanism));
      if (isNew && age.compareTo(OLDEST_RESTORE) > 0) {
        alarms.add(new Alarm(now, mechanism, age));
      }
    });
  }

  private void snapshot() {
    primary.work(DurableStore::snapshot);
  }

  private void write() {
    String key = "toys/" + (written.size() + 1);
    written.put(key, clock.instant());
    users.put(key, "here");
  }

  private void sendSpam() {
    primary.work(store -> {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < SPAM_A_MINUTE; i++) {
        all.add(store.execute("spammer", ++spam, new Command.Put("spam/" + i, "x".repeat(256))));
      }
      return Future.all(all).mapEmpty();
    });
  }

  private Finding finding(String mechanism) {
    return new Finding(
        mechanism,
        believed(mechanism),
        found.getOrDefault(mechanism, ""),
        mechanisms.get(mechanism).cause(),
        drillSaid.get(mechanism));
  }

  private static String believed(String mechanism) {
    return switch (mechanism) {
      case SECONDARY -> "a hot copy that takes over at once";
      case DUMP -> "a dump of each night in the bucket, and a mail if one fails";
      case SNAPSHOTS -> "the cloud keeps a snapshot of each disk";
      case ARCHIVE -> "any moment can be restored from the archived log";
      default -> "not counted as a backup: it is there to try things out";
    };
  }

  /** The keys that were written after the last restored commit and before the deletion. */
  private List<String> expectedLost(Recovered recovered) {
    Instant last = recovered == null ? Instant.MIN : recovered.time();
    return written.entrySet().stream()
        .filter(write -> write.getValue().isAfter(last))
        .filter(write -> write.getValue().isBefore(PRIMARY_WIPED))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
