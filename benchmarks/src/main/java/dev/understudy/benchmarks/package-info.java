/**
 * The JMH benchmarks. Start with {@link ModesBenchmark}. Compare only figures of the same run, best
 * as ratios.
 *
 * <p>They stay in this package, because it is part of the names by which JMH selects and reports
 * them. Their helpers are in the packages below.
 */
package dev.understudy.benchmarks;
