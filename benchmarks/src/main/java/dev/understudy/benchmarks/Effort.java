package dev.understudy.benchmarks;

import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** How long the measurement takes. */
enum Effort {
  /** Short warm-ups and few cells. The figures are rough. */
  QUICK(1, 1),

  /** For figures that are kept. */
  FULL(1, 3);

  static final int QUICK_WARM_UP = 2; // iterations

  private final int rounds;
  private final int iterations;

  Effort(int rounds, int iterations) {
    this.rounds = rounds;
    this.iterations = iterations;
  }

  boolean isQuick() {
    return this == QUICK;
  }

  int rounds() {
    return rounds;
  }

  /** The number of measured iterations of one second in each JVM. */
  int iterations() {
    return iterations;
  }

  /** The cells of the replication benchmark. */
  List<Cell> cells() {
    List<Cell> cells = new ArrayList<>();
    if (isQuick()) {
      cells.add(Cell.of(1, Kind.SHORT, false));
      cells.add(Cell.of(256, Kind.SHORT, false));
      cells.add(Cell.of(256, 1024, true));
      return cells;
    }
    cells.add(Cell.usual(3, 1));
    cells.add(Cell.usual(3, 256));
    cells.add(Cell.usual(5, 256).only(Mode.QUORUM));
    cells.add(Cell.of(256, 1024, false));
    cells.add(Cell.of(1, 1024, true));
    cells.add(Cell.of(256, 1024, true));
    return cells;
  }

  /**
   * Options for the matching benchmarks of this package, each in a separate JVM with the same
   * temporary folder.
   */
  ChainedOptionsBuilder options(String benchmarks) {
    ChainedOptionsBuilder options = new OptionsBuilder()
        .include("dev\\.understudy\\.benchmarks\\." + benchmarks)
        .forks(1)
        .measurementIterations(iterations)
        .measurementTime(TimeValue.seconds(1))
        .warmupTime(TimeValue.seconds(1))
        .jvmArgsAppend("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"))
        .shouldFailOnError(true)
        .verbosity(VerboseMode.SILENT);
    return isQuick() ? options.warmupIterations(QUICK_WARM_UP) : options;
  }
}
