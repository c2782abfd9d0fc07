package dev.understudy.detection.experiment;

import java.util.Map;

/**
 * The results of one setting with one group of observers.
 *
 * @param setting its name
 * @param needed how many observers have to suspect the process
 * @param observers how many there are
 * @param detection the median time from a crash to its detection, in s
 * @param slowest the longest such time, in s
 * @param falseAlarms the percentage of each kind of trouble that was taken for a crash; kinds that
 *     did not occur are missing
 */
public record Result(
    String setting,
    int needed,
    int observers,
    double detection,
    double slowest,
    Map<Trouble, Double> falseAlarms) {

  /** The mean over the kinds of trouble, in percent. */
  public double falseAlarmsOnAverage() {
    return falseAlarms.values().stream().mapToDouble(share -> share).average().orElse(0);
  }

  /** "alone" or "2 of 3". */
  public String group() {
    return observers == 1 ? "alone" : needed + " of " + observers;
  }
}
