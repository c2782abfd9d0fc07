package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Needs PostgreSQL. */
@Tag("real-time")
@Timeout(600)
@Tag("thorough")
class NobodyLeftBehindRealTimeTest {
  @TempDir
  private Path folder;

  @ParameterizedTest(name = "paused: {0}, its first process gone: {1}")
  @CsvSource({"false, false", "true, false", "true, true"})
  @DisplayName("If this program is killed, its servers end too, also one that is paused")
  void killed(boolean isPaused, boolean isFirstGone) throws Exception {
    Needed.postgres();
    Process starter = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            TestStarter.class.getName(),
            folder.toString(),
            String.valueOf(isPaused))
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    try {
      assertThat(starter.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
      List<ProcessHandle> started = starter.descendants().toList();
      assertThat(started).hasSizeGreaterThan(2);
      if (isFirstGone) {
        ProcessHandle first = started.stream()
            .filter(process -> process.info().command().orElse("").endsWith("postgres"))
            .findFirst()
            .orElseThrow();
        first.destroyForcibly();
        first.onExit().get();
      }
      starter.destroyForcibly();
      for (ProcessHandle process : started) {
        process.onExit().get();
      }
    } finally {
      starter.destroyForcibly();
    }
  }
}
