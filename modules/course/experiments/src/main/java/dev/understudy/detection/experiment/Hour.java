package dev.understudy.detection.experiment;

import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An hour in the life of a process: one kind of trouble every five minutes, and a crash at the end. All
 * times are in ms since the hour began.
 */
final class Hour {
  /** The number of troubles in an hour. */
  static final int TROUBLES = 11; // the last five minutes are quiet, for the crash

  private static final int EVERY = 300_000;
  private static final int LATENCY = 20;

  /**
   * One trouble, the longest time that an answer waits in a queue, and which observers are cut off.
   */
  private record Incident(long begin, long end, int queue, List<Boolean> cutOff) {}

  private final Trouble trouble;
  private final Incident[] incidents = new Incident[TROUBLES];
  private final long crash;

  Hour(Trouble trouble, int observers, RandomStream random) {
    this.trouble = trouble;
    for (int i = 0; i < TROUBLES; i++) {
      List<Boolean> cutOff = IntStream.range(0, observers)
          .mapToObj(o -> random.chance(o == 0 ? trouble.cutsOff() : trouble.cutsOffOthers()))
          .toList();
      long begin = (long) i * EVERY + random.nextInt(60_000, 90_000);
      incidents[i] =
          new Incident(begin, begin + trouble.length(random), trouble.queue(random), cutOff);
    }
    crash = (long) TROUBLES * EVERY + random.nextInt(240_000, 300_000);
  }

  Trouble trouble() {
    return trouble;
  }

  long crash() {
    return crash;
  }

  /** The number of the latest trouble, from 0. */
  static int latest(long at) {
    return (int) Math.min(at / EVERY, TROUBLES - 1);
  }

  /**
   * When the process performs a task that is due at this time: at the end of the pause, if it is
   * paused.
   */
  long done(long due) {
    Incident incident = at(due);
    return trouble == Trouble.PAUSE && incident != null ? incident.end : due;
  }

  /** When an observer receives a message that the process sends at this time; -1 if never. */
  long heard(int observer, long said, RandomStream random) {
    Incident incident = at(said);
    long arrival = said + 1 + random.nextInt(LATENCY);
    if (incident == null) {
      return arrival;
    }
    return incident.cutOff.get(observer) ? -1 : arrival + random.nextInt(incident.queue);
  }

  /** The trouble at this time, or null. */
  private Incident at(long time) {
    Incident incident = incidents[latest(time)];
    return time >= incident.begin && time < incident.end ? incident : null;
  }
}
