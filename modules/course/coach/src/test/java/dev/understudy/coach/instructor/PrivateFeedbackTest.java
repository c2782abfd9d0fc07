package dev.understudy.coach.instructor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class PrivateFeedbackTest {
  @Test
  @DisplayName("Only the teacher can read the feedback")
  void modes(@TempDir Path folder) throws IOException {
    Feedback.in(folder.resolve("out"))
        .write(new SubmissionGrades(
            List.of("a"),
            List.of(new Grades(List.of())),
            List.of(),
            List.of(List.of()),
            List.of()));
    for (String name : List.of("out", "out/a", "out/a/feedback.html", "out/a/results.json")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
          .as(name)
          .isEqualTo(name.contains(".") ? "rw-------" : "rwx------");
    }
  }
}
