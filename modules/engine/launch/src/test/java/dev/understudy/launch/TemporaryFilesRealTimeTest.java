package dev.understudy.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TemporaryFilesRealTimeTest {
  private final Deque<IOException> refusals =
      new ArrayDeque<>(List.of(new AccessDeniedException("a"), new FileSystemException("a")));

  private String attempt() throws IOException {
    if (!refusals.isEmpty()) {
      throw refusals.remove();
    }
    return "done";
  }

  @Test
  @DisplayName("A file that is in use is tried again")
  void inUse() throws IOException {
    assertThat(TemporaryFiles.repeating(this::attempt, Duration.ofMinutes(1))).isEqualTo("done");
  }

  @Test
  @DisplayName("A refusal that outlasts the limit is passed on")
  void limit() {
    assertThatThrownBy(() -> TemporaryFiles.repeating(this::attempt, Duration.ofMillis(10)))
        .isExactlyInstanceOf(FileSystemException.class);
  }

  @Test
  @DisplayName("Nobody waits for a file that is missing")
  void missing() {
    refusals.addFirst(new NoSuchFileException("a"));
    assertThatThrownBy(() -> TemporaryFiles.repeating(this::attempt, Duration.ofMinutes(1)))
        .isInstanceOf(NoSuchFileException.class);
  }
}
