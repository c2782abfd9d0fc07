package dev.understudy.benchmarks;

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
  static Percentiles of(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return new Percentiles(
        sorted.size(), at(50, sorted), at(95, sorted), at(99, sorted), at(100, sorted));
  }

  private static double at(int percent, List<Double> sorted) {
    return sorted.get((int) Math.ceil(sorted.size() * percent / 100.0) - 1);
  }
}
