package dev.understudy.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ProgramRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  static final class Echo {
    public static void main(String[] arguments) {
      System.out.println(String.join(
          "|",
          System.getProperty("pet"),
          System.getenv("KEPT"),
          System.getenv("GONE"),
          arguments[0]));
    }
  }

  @Test
  @DisplayName("A JVM in another folder gets our classes, and its flags, variables and arguments")
  void anotherJvm(@TempDir Path folder) throws Exception {
    Program echo = Program.java(Echo.class, "-Dpet=bear")
        .with("two $words")
        .withVariables(Map.of("KEPT", "kept", "GONE", "gone"))
        .withoutVariables("GONE"::equals)
        .in(folder);
    assertThat(echo.output(LIMIT)).endsWith("bear|kept|null|two $words\n");
  }

  @Test
  @DisplayName("A failure names the exit code and what the program said")
  void failure() {
    assertThatIOException()
        .isThrownBy(() -> Program.of("sh", "-c", "cat; echo full >&2; exit 3").output(LIMIT))
        .withMessage("sh failed with exit code 3: full");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A program that exceeds its limit is ended with its children")
  void limit() throws Exception {
    Process parent = Program.of("sh", "-c", "sleep 600 & echo $!; wait").start();
    long pid = Long.parseLong(parent.inputReader(UTF_8).readLine());
    ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
    assertThat(Program.follow(parent, Duration.ZERO, line -> {})).isFalse();
    assertThat(parent.onExit()).succeedsWithin(LIMIT);
    // An orphan that has ended keeps its number until somebody collects it, but has no command.
    assertThat(child.info().command()).isEmpty();
  }
}
