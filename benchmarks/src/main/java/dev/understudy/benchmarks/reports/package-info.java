/** What {@code ./lab bench} runs and writes, beginning with {@code BenchMain}. */
package dev.understudy.benchmarks.reports;
