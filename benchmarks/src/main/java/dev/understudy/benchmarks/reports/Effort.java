package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.ModesBenchmark;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** How long the measurement takes. */
enum Effort {
  /** One fork, short warm-ups and few cells. The figures are rough. */
  QUICK,

  /** For figures that are kept. */
  FULL;

  boolean isQuick() {
    return this == QUICK;
  }

  /** The number of JVMs in which each figure is measured. */
  int forks() {
    return isQuick() ? 1 : 5;
  }

  /**
   * Options for the matching JMH benchmarks, each in a separate JVM with the same
   * temporary folder and learner's node.
   */
  ChainedOptionsBuilder options(String benchmarks) {
    return options(benchmarks, 1000, isQuick() ? 330 : 500);
  }

  /** The same with these lengths of iterations. */
  ChainedOptionsBuilder options(String benchmarks, int warmUpMillis, int millis) {
    ChainedOptionsBuilder options = new OptionsBuilder()
        .include("dev\\.understudy\\.benchmarks\\." + benchmarks)
        .forks(1)
        .measurementIterations(3)
        .measurementTime(TimeValue.milliseconds(millis))
        .warmupTime(TimeValue.milliseconds(warmUpMillis))
        .jvmArgsAppend(Stream.of("java.io.tmpdir", ModesBenchmark.NODE, ModesBenchmark.HAS_MODES)
            .filter(name -> System.getProperty(name) != null)
            .map(name -> "-D" + name + "=" + System.getProperty(name))
            .toArray(String[]::new))
        .shouldFailOnError(true)
        .verbosity(VerboseMode.SILENT);
    return isQuick() ? options.warmupIterations(2) : options;
  }
}
