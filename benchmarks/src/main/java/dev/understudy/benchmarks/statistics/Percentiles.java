package dev.understudy.benchmarks.statistics;

import java.util.List;

/**
 * Percentiles of some measurements, by nearest rank.
 *
 * @param count the number of measurements
 * @param p50 the median
 * @param p95 the 95th percentile
 * @param p99 the 99th percentile
 * @param max the greatest value
 */
public record Percentiles(int count, double p50, double p95, double p99, double max) {
  public static Percentiles of(List<Double> values) {
    return new Percentiles(
        values.size(), at(50, values), at(95, values), at(99, values), at(100, values));
  }

  public static double at(int percent, List<Double> values) {
    return values.stream()
        .sorted()
        .toList()
        .get((int) Math.ceil(values.size() * percent / 100.0) - 1);
  }
}
