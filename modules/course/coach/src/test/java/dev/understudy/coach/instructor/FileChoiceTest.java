package dev.understudy.coach.instructor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file has its own code, unless its name is followed by =stub, =empty, =same or =unreadable. */
class FileChoiceTest {
  @TempDir
  private Path folder;

  private FileChoice choice(String... files) throws IOException {
    Exercise tiny = new Exercise(
        folder.resolve("01-tiny"),
        "tiny",
        5,
        "Tiny",
        List.of(new Exercise.Group("all", "all", 3)),
        List.of(),
        Optional.empty());
    Files.createDirectories(tiny.stubFile().getParent());
    Files.writeString(tiny.stubFile(), "class Tiny {}");
    for (String file : files) {
      handIn(file);
    }
    List<Submission> people =
        Submissions.in(folder.resolve("in"), List.of(tiny)).people();
    assertThat(people).hasSize(1);
    return people.getFirst().choice(tiny);
  }

  private void handIn(String file) throws IOException {
    String text = switch (file.replaceFirst(".*=", "")) {
      case "stub" -> "class Tiny {\r\n}\r\n";
      case "empty" -> "";
      case "same" -> "class Tiny { int same; } // " + file;
      case "unreadable" -> "\0";
      default -> "class Tiny { String from = \"" + file + "\"; }";
    };
    String[] names = nameOf(file).split("(?<=\\.zip)/", 2);
    Path path = folder.resolve("in").resolve(names[0]);
    Files.createDirectories(path.getParent());
    if (names.length == 1) {
      Files.writeString(path, text);
      return;
    }
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(path))) {
      zip.putNextEntry(new ZipEntry(names[1]));
      zip.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String nameOf(String file) {
    return file.replaceFirst("=.*", "");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      al/Tiny.java               | al/Tiny_v1.java
      al/Tiny.java               | al/Tiny1.java
      al/Tiny.java               | al/Tiny_2.java
      al/Tiny.java               | al/Tiny_old.java
      al/Tiny.java               | al/Tiny-20260105.java
      al/Tiny.java               | al/Tiny - Copy (2).java
      al/Tiny.java               | al/old_Tiny.java
      al/Tiny.java               | al/Tiny.java.txt
      al/Tiny.java               | al/old/Tiny (1).java
      al/src/Tiny.java           | al/Tiny_v1.java
      al/01/yours/Tiny.java      | al/Tiny.java
      al_Tiny.java               | al_Tiny_v2.java
      al_1_8_Tiny.java           | al_1_9_old_Tiny.java
      al/Tiny (1).java           | al/Tiny.java
      al/Tiny(10).java           | al/Tiny(2).java
      al_LATE_1_9_Tiny-1.java    | al_1_8_Tiny.java
      al_1_10_Tiny.java          | al_1_9_Tiny.java
      al/a-1.zip/src/Tiny.java   | al/a.zip/Tiny.java
      al/Tiny_v1.java            | al/Tiny.java=stub
      al/Tiny.java               | al/Tiny (1).java=stub
      al/Tiny_final.java         | al/Tiny.java=empty
      al/Tiny.java=stub          | al/.ipynb_checkpoints/Tiny-checkpoint.java
      al/Tiny.java=stub          | al/.history/Tiny_20260105100000.java
      al/Tiny.java=stub          | al/.backup/Tiny.java
      al/Tiny.java=stub          | al/Tiny-checkpoint.java
      al/a/Tiny.java=same        | al/b/Tiny.java=same
      al/Tiny.java               | al/Tiny_old.java=unreadable
      al/Tiny.java               | al/video.zip
      al/Tiny.java=stub          | al/ANSWER.md=unreadable
      """)
  @DisplayName("The first file counts, although the second was saved after it")
  void counts(String first, String second) throws IOException {
    assertThat(choice(first, second).file().map(Upload::shown)).contains(nameOf(first));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      al/Tiny.java=unreadable      | al/Tiny_v1.java
      al/Tiny (1).java=unreadable  | al/Tiny.java
      al/Tiny_v1.java=unreadable   | al/Tiny.java=stub
      al/work.zip                  | al/Tiny.java=stub
      al/work.rar                  | al/ANSWER.md
      al/work-1.zip                | al/work.zip/Tiny.java
      al/a/Tiny.java               | al/b/Tiny.java
      al/Tiny_final.java           | al/Tiny_v1.java
      """)
  @DisplayName("No file takes the place of one that was not read, and nobody guesses between two")
  void doubt(String first, String second) throws IOException {
    FileChoice choice = choice(first, second);
    assertThat(choice.file()).isEmpty();
    assertThat(choice.doubt().orElseThrow()).startsWith(nameOf(first));
  }
}
