package dev.understudy.benchmarks.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class FloorRealTimeTest {
  @Test
  @DisplayName("The floor acknowledges every write of a batch, and none without its followers")
  void needsItsFollowers() throws IOException {
    try (FloorCluster floor = new FloorCluster()) {
      Histogram micros = new Histogram(3);
      floor.write(64, "x".repeat(1024), System.nanoTime(), micros);
      assertThat(micros.getTotalCount()).isEqualTo(64);
      for (long pid : floor.pids().subList(1, 3)) {
        ProcessHandle follower = ProcessHandle.of(pid).orElseThrow();
        follower.destroyForcibly();
        follower.onExit().join();
      }
      assertThatThrownBy(() -> floor.write(1, "x", System.nanoTime(), micros))
          .isInstanceOf(UncheckedIOException.class);
    }
  }
}
