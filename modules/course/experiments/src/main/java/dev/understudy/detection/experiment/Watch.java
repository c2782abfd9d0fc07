package dev.understudy.detection.experiment;

import dev.understudy.detection.FailureDetector;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One observer for one hour. All times are in ms since the hour began. */
final class Watch {
  private static final long LONG = 3_600_000; // any detector suspects the process after an hour

  /** The observer suspects the process from the first time on until just before the second one. */
  record Suspicion(long from, long to) {
    boolean isAt(long time) {
      return from <= time && time < to;
    }
  }

  private final FailureDetector detector;
  private final List<Suspicion> suspicions = new ArrayList<>();
  private long last;

  private Watch(FailureDetector detector) {
    this.detector = detector;
  }

  /** The suspicions of one observer. The last one is correct, and does not end. */
  static List<Suspicion> of(Setting setting, Hour hour, int observer, RandomStream random) {
    Watch watch = new Watch(setting.detector().get());
    long interval = setting.interval().toMillis();
    long patience =
        setting.patience() == null ? Long.MAX_VALUE : setting.patience().toMillis();
    long due = random.nextLong(interval);
    while (due < hour.crash()) {
      long done = hour.done(due);
      long heard = hour.heard(observer, done, random);
      if (heard >= 0 && heard - due <= patience) {
        watch.hear(Math.max(heard, watch.last)); // a connection keeps its order
      }
      due = (setting.patience() == null ? done : due) + interval;
    }
    watch.suspicions.add(new Suspicion(watch.firstSuspected(watch.last + LONG), Long.MAX_VALUE));
    return watch.suspicions;
  }

  private void hear(long now) {
    Duration at = Duration.ofMillis(now);
    if (detector.isSuspected(at)) {
      suspicions.add(new Suspicion(firstSuspected(now), now));
    }
    detector.heartbeat(at);
    last = now;
  }

  /** Finds the moment by binary search, because the suspicion only grows after a heartbeat. */
  private long firstSuspected(long suspected) {
    long not = last;
    long yes = suspected;
    while (yes - not > 1) {
      long middle = (not + yes) / 2;
      if (detector.isSuspected(Duration.ofMillis(middle))) {
        yes = middle;
      } else {
        not = middle;
      }
    }
    return yes;
  }
}
