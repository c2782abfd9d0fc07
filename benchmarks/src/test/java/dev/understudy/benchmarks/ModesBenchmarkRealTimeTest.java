package dev.understudy.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.ModesBenchmark.Writer;
import dev.understudy.replication.Mode;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModesBenchmarkRealTimeTest {
  @ParameterizedTest
  @CsvSource({"LogReplica, 3", "Replica, 1"})
  @DisplayName("A long iteration replaces its replicas only if no snapshot shortens their log")
  void longIteration(String implementation, int clusters) {
    Writer writer = new Writer();
    writer.setting = Setting.MEMORY;
    writer.implementation = implementation;
    writer.mode = Mode.QUORUM;
    writer.choose();
    writer.begin();
    try {
      Set<Runnable> targets = new LinkedHashSet<>();
      for (int i = 0; i < 3 * ModesBenchmark.MAX_LOG_WRITES; i++) {
        writer.limitLog();
        if (targets.add(writer.write)) {
          writer.write.run(); // throws unless the write is acknowledged
        }
      }
      assertThat(targets).hasSize(clusters);
    } finally {
      writer.end();
    }
  }
}
