package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files are those that the commands write, and their copies have ordinary modes. */
class NothingPrivateLeavesTest {
  private static final String REFUSAL = "belongs to an exam, or has students' feedback or marks";

  @TempDir
  private Path folder;

  private CommandLineOnTrial lab;

  @BeforeEach
  void writeExamAndFeedback() throws IOException {
    TinyExercise.in(folder.resolve("course"));
    write("course/README.md", "# Course");
    write("in/pat/ANSWER.md", "I was ill");
    write("own.json", "[{\"title\": \"t\", \"parts\": [{\"prompt\": \"p\", \"right\": true}]}]");
    lab = new CommandLineOnTrial(folder.resolve("course"));
    lab.call("exam", "--kinds=availability", "--papers=2", "--out=" + folder.resolve("exam"));
    String submissions = "--submissions=" + folder.resolve("in");
    write("marks.csv", lab.call("exercises", "grade", submissions, "--csv").out());
    write(
        "marks.json",
        lab.call(
                "exercises", "grade", submissions, "--json", "--feedback=" + folder.resolve("back"))
            .out());
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private Path copy(String from, String to) throws IOException {
    return write(to, Files.readString(folder.resolve(from)));
  }

  private CommandLineOnTrial.Result edition() {
    return lab.call("exercises", "student-edition", folder + "/out");
  }

  @Test
  @DisplayName("Each file is recognized alone and under another name, and a blank paper may leave")
  void copies() throws IOException {
    for (String file : List.of(
        "exam/key.html",
        "exam/keys/001.html",
        "exam/marking.html",
        "exam/moodle.xml",
        "own.json",
        "back/pat/feedback.html",
        "back/pat/results.json",
        "marks.csv",
        "marks.json")) {
      Path page = copy(file, "course/docs/notes.md");
      edition().assertRefused(REFUSAL);
      lab.call("site", folder + "/out").assertRefused(REFUSAL);
      lab.call("site", folder + "/out", "--exercises=none").assertRefused(REFUSAL);
      Files.delete(page);
      copy(file, "mine/notebooks/data/notes");
      lab.call("exercises", "student-edition", folder + "/out", "--with=" + folder.resolve("mine"))
          .assertRefused(REFUSAL);
    }
    assertThat(folder.resolve("out")).doesNotExist();
    copy("exam/paper.html", "course/docs/last-year.html");
    assertThat(edition().status()).isZero();
  }

  @Test
  @DisplayName("The seed stays, and so does whatever the teacher adds to the folder of an exam")
  void folderOfAnExam() throws IOException {
    Path seed = copy("exam/seed.txt", "course/docs/seed.txt");
    edition().assertRefused(REFUSAL);
    Files.delete(seed);
    copy("exam/understudy-exam.sha256", "course/docs/mid/understudy-exam.sha256");
    write("course/docs/mid/more/answers.md", "# Answers");
    lab.call("site", folder + "/out").assertRefused(REFUSAL);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @DisplayName("A link to a folder of feedback is refused too")
  void link() throws IOException {
    Path docs = Files.createDirectory(folder.resolve("course/docs"));
    Files.createSymbolicLink(docs.resolve("back"), folder.resolve("back"));
    Files.setPosixFilePermissions(folder.resolve("back"), Files.getPosixFilePermissions(docs));
    edition().assertRefused(REFUSAL);
  }
}
