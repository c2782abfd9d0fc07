/** Medians, percentiles and intervals over forks. */
package dev.understudy.benchmarks.statistics;
