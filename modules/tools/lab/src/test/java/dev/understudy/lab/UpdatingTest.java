package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class UpdatingTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir
  private Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private void followThePage(String course) throws Exception {
    String page = Files.readString(Path.of("../../../docs/NOTEBOOKS.md"));
    String steps = page.substring(page.indexOf("## Updating the course")).split("```", -1)[1];
    assertThat(Program.of("sh", "-ec", steps).in(folder.resolve(course)).answer(TIMEOUT))
        .isPresent();
  }

  @Test
  @DisplayName("The documented steps keep a learner's work and the corrections, over two updates")
  void twoUpdates() throws Exception {
    List<String> work = List.of(
        "exercises/01-a/yours/A.java",
        "exercises/01-a/tests/ATest.java",
        "exercises/p1-b/yours/my notes.txt",
        ".lab/exercises/01-a/A.passed.java");
    List<String> corrected = List.of(
        "notebooks/00.ipynb", "exercises/01-a/README.md", "exercises/01-a/suite/ATrial.java");
    for (String file : Stream.concat(work.stream(), corrected.stream()).toList()) {
      write("course/" + file, "mine");
    }
    for (String edition : List.of("second", "third")) {
      write("new course/exercises/01-a/yours/A.java", "stub");
      write("new course/exercises/01-a/tests/.gitkeep", "");
      write("new course/exercises/p1-b/yours/B.java", "stub");
      for (String file : corrected) {
        write("new course/" + file, edition);
      }
      followThePage("new course");
      Files.move(folder.resolve("course"), folder.resolve("before the " + edition));
      Files.move(folder.resolve("new course"), folder.resolve("course"));
    }
    for (String file : work) {
      assertThat(folder.resolve("course/" + file)).hasContent("mine");
      assertThat(folder.resolve("before the second/" + file)).hasContent("mine");
    }
    corrected.forEach(file -> assertThat(folder.resolve("course/" + file)).hasContent("third"));
    assertThat(folder.resolve("course/notebooks-old/00.ipynb")).hasContent("second");
    assertThat(folder.resolve("course/notebooks-old-old/00.ipynb")).hasContent("mine");
  }
}
