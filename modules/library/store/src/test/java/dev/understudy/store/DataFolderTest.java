package dev.understudy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.Program;
import dev.understudy.storage.HeldFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
  /** Another process, which says whether it could lock a file. */
  public static final class Rival {
    private Rival() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(HeldFile.take(Path.of(arguments[0])).isPresent() ? "free" : "locked");
    }
  }

  @Test
  @DisplayName("A refusal that names the holder of a folder leaves that folder locked")
  void refused(@TempDir Path folder) throws Exception {
    try (DataFolder held = DataFolder.takeOrMake(folder, "serving").orElseThrow()) {
      assertThat(DataFolder.takeOrMake(folder, "reading")).isEmpty();
      assertThat(DataFolder.isTaken(folder)).hasMessageContaining("serving");
      assertThat(Program.java(Rival.class)
              .with(held.path().resolve("lock").toString())
              .output(Duration.ofMinutes(2)))
          .contains("locked");
    }
  }
}
