package dev.understudy.chaos.hunt;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import java.util.Locale;

/**
 * A broken twin in the zoo.
 *
 * @param number a permanent number: Z14, or the module and a number; a second twin with the same
 *     mistake has the same number with a point and a digit added
 * @param twin the simple name of its class
 * @param variant how it differs from the correct class, in words
 * @param invariant the number of the promise that it breaks
 * @param fault the fault that is necessary to show it
 * @param source who made this mistake, or where it is described; "" if unknown
 * @param broken the subject with the twin
 * @param sound the same subject with the correct class, which breaks no promise
 * @param draw creates a schedule from a seed
 */
public record Exhibit(
    String number,
    String twin,
    String variant,
    String invariant,
    String fault,
    String source,
    Subject broken,
    Subject sound,
    Draw draw) {

  /** Creates a schedule for a subject from a seed. */
  @FunctionalInterface
  public interface Draw {
    /** The schedule of this seed. */
    Schedule of(Subject subject, long seed);
  }

  /** The same schedule for the correct class. */
  public Schedule soundSchedule(Schedule schedule) {
    return new Schedule(
        sound.name(),
        schedule.seed(),
        schedule.nodes(),
        schedule.length(),
        schedule.forGood(),
        schedule.steps(),
        schedule.wakeOrder(),
        schedule.offloadTime());
  }

  /** The name of the subject with this twin, for files. */
  static String subjectName(String number) {
    return "zoo-" + number.toLowerCase(Locale.ROOT).replace('.', '-');
  }
}
