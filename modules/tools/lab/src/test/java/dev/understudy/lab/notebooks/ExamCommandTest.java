package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.exam.Exam;
import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.notebook.site.SiteFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExamCommandTest {
  @TempDir
  private Path folder;

  private Path out(String file) {
    return folder.resolve("out").resolve(file);
  }

  private CommandLineOnTrial.Result exam(String... options) {
    return new CommandLineOnTrial(folder)
        .call(Stream.concat(Stream.of("exam", "--out", out("").toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private CommandLineOnTrial.Result forClass(byte[] list) throws IOException {
    return exam(
        "--seed=7",
        "--through=3",
        "--class",
        Files.write(folder.resolve("class.txt"), list).toString());
  }

  @Test
  @DisplayName("Without a seed it draws one, from which the same exam can be written again")
  void randomSeed() throws IOException {
    assertThat(exam("--through", "N04b").out()).contains("a paper of 20 points");
    String paper = Files.readString(out("paper.html"));
    assertThat(exam("--through", "4b", "--seed-file", "" + out("seed.txt")).status())
        .isEqualTo(Exit.HOLDS);
    assertThat(Files.readString(out("paper.html"))).isEqualTo(paper);
  }

  @Test
  @DisplayName("The folder of an exam does not show a secret seed in its name")
  void secretSeed() throws IOException {
    Path file = Files.writeString(folder.resolve("seed.txt"), "\uFEFF1234567890123456\r\n");
    String said = new CommandLineOnTrial(folder)
        .call("exam", "--kinds=restore", "--seed-file", "" + file)
        .out();
    assertThat(said).containsPattern("with seed 1234567890123456 to .*exams.\\w{8}\\R");
    assertThat(exam("--seed-file", "" + folder).err()).contains("cannot read a seed");
    assertThat(exam("--seed=1", "--seed-file", "" + file).err()).contains("give one of them");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Neither the keys of another exam nor an edited paper are overwritten")
  void nothingIsLost() throws IOException {
    assertThat(exam("--seed=1", "--kinds=restore").err()).contains("short seed");
    assertThat(exam("--seed=2", "--kinds=restore").err()).contains("no exam of this seed");
    assertThat(exam("--seed=1", "--kinds=restore", "--papers=3").status()).isEqualTo(Exit.HOLDS);
    assertThat(exam("--seed=1", "--kinds=restore", "--papers=2").err()).contains("change (1)");
    assertThat(exam("--seed=1", "--kinds=history", "--papers=3").err()).contains("change (3)");
    assertThat(new CommandLineOnTrial(folder).call("site", out("").toString()).err())
        .contains("not from an earlier run");
    assertThat(out("keys/003.html")).exists();
    Files.writeString(out("paper.html"), "edited");
    assertThat(exam("--seed=1", "--kinds=restore").status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(out("paper.html")).hasContent("edited");
  }

  @Test
  @DisplayName("An exam whose pictures an earlier version drew can be continued")
  void earlierInk() throws IOException {
    exam("--seed=1", "--kinds=history");
    String paper = Files.readString(out("paper.html"));
    assertThat(paper).contains("base64,");
    Files.writeString(out("paper.html"), paper.replace("base64,", "base64,AAAA"));
    try (Stream<Path> all = Files.walk(out(""))) {
      Set<String> names = all.filter(
              file -> Files.isRegularFile(file) && !file.endsWith(ExamCommand.LIST))
          .map(file -> out("").relativize(file).toString().replace('\\', '/'))
          .collect(Collectors.toSet());
      Files.writeString(out("").resolve(ExamCommand.LIST), SiteFolder.list(names, out("")));
    }
    assertThat(exam("--seed=1", "--kinds=history", "--papers=2").status()).isEqualTo(Exit.HOLDS);
  }

  @Test
  @DisplayName("A student's paper does not depend on the others, nor on how the list was saved")
  void classList() throws IOException {
    assertThat(forClass("bob\nZoë\n".getBytes(StandardCharsets.UTF_8)).status())
        .isEqualTo(Exit.HOLDS);
    String paper = Files.readString(out("papers/002-zoe.html"));
    forClass("\uFEFFZoe\u0308 \r\n\r\nalice\r\nbob".getBytes(StandardCharsets.UTF_8));
    assertThat(Files.readString(out("papers/001-zoe.html"))).isEqualTo(paper);
    assertThat(forClass("bob\nbob".getBytes(StandardCharsets.UTF_8)).err()).contains("'bob' twice");
    assertThat(forClass(new byte[] {'P', 'K', 3, 4, 0, 0}).err()).contains("is not text");
    assertThat(forClass(new byte[0]).err()).contains("0 names");
  }

  @ParameterizedTest
  @CsvSource({
    "--papers=0, give 1 to 1000",
    "--kinds=fenze, did you mean fence",
    "--through=00, availability needs N01",
    "--through=07 --chapters=8, bully needs N08",
    "--chapters=02, no kind of question is about N02: give some of 01",
    "--chapters=raft, number of a notebook",
    "--questions=missing.json, cannot read",
    "--through=05 --kinds=quorum --kinds=fence, fence needs N13",
    "--through=09b --kinds=commit, commit needs N09c",
    "--through=raft, number of a notebook",
    "--class=missing.txt, cannot read",
    "--class=missing.txt --papers=2, give one of them"
  })
  @DisplayName("Wrong options are named, and nothing is written")
  void wrongOptions(String options, String message) {
    CommandLineOnTrial.Result result = exam(options.split(" ", -1));
    assertThat(result.err()).contains(message);
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(out("")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Name", "\uFEFFNr;\"Last name\"", "Student ID,Group", "Group\tE-mail"})
  @DisplayName("The header of a spreadsheet's export gets no paper")
  void roster(String header) throws IOException {
    var result = forClass((header + "\r\nZoë\r\nbob\r\n").getBytes(StandardCharsets.UTF_8));
    assertThat(result.out()).contains("2 papers");
    assertThat(result.err()).contains("is a header, and gets no paper");
    assertThat(Files.readString(out("papers/001-zoe.html"))).contains("Zoë");
  }

  @Test
  @DisplayName("A later gradebook gives a student the same paper, and no file shows a mark")
  void gradebook() throws IOException {
    forClass("Student,ID,Quiz\nAnn,11,17.25\nJo,12,38.75".getBytes(StandardCharsets.UTF_8));
    String paper = Files.readString(out("papers/001-ann-11.html"));
    assertThat(paper).contains("Ann (11)").doesNotContain("17.25");
    String later = "Student,ID,Quiz,Essay\nAl,13,1,2\nJo,12,39,3\nAnn,11,18,4";
    assertThat(forClass(later.getBytes(StandardCharsets.UTF_8)).status()).isEqualTo(Exit.HOLDS);
    assertThat(Files.readString(out("papers/003-ann-11.html"))).isEqualTo(paper);
  }

  @Test
  @DisplayName("A first row that may be a student keeps its paper, with a warning")
  void unknownHeader() throws IOException {
    var result = forClass("17;alice\n18;bob".getBytes(StandardCharsets.UTF_8));
    assertThat(result.out()).contains("2 papers");
    assertThat(result.err()).contains("remove it if it is a header: 17;alice");
  }

  @Test
  @DisplayName("Atomic commit, broadcast and blast radius are on a paper only if they are named")
  void namedKinds() {
    assertThat(exam("--seed=1", "--through=9c", "--kinds=commit").out()).contains("of 5 points");
    TemporaryFiles.delete(out(""));
    assertThat(exam("--seed=1", "--through=16b").out()).contains("of 65 points");
  }

  @Test
  @DisplayName("With the kinds of 1.6.0 a seed gives its paper, which more kinds do not overwrite")
  void earlierPaper() throws IOException {
    exam("--seed=7", "--kinds=restore,history,failover,quorum,election,fence,versions,merge");
    assertThat(
            Files.readString(out("paper.html")).replaceAll("base64,[^\"]+", "").hashCode())
        .isEqualTo(458347950);
    assertThat(exam("--seed=7").err()).contains("would remove or change");
  }

  @Tag("thorough")
  @Test
  @DisplayName(
      "A new exam has the kinds of all five subjects, and its printed seed gives them again")
  void newSeed() throws IOException {
    String said = exam().out();
    assertThat(said).contains("a paper of 65 points with seed ");
    String seed = Files.readString(out("seed.txt")).strip();
    assertThat(exam("--seed", seed).out()).isEqualTo(said);
  }

  @Test
  @DisplayName("Chapters choose all their kinds, and one without any is mentioned")
  void chapters() throws IOException {
    CommandLineOnTrial.Result result =
        exam("--seed=1", "--chapters=9c,N05,02,7", "--kinds=restore");
    assertThat(result.err()).contains("no kind of question is about N02;");
    assertThat(result.out()).contains("of 25 points");
    assertThat(Files.readString(out("marking.html")))
        .contains("1. restore", "2. failover", "3. quorum", "4. detection", "5. commit");
  }

  @Test
  @DisplayName("The help names every kind with its notebook")
  void help() {
    String help = exam("--help").out().replaceAll("\\s+", " ");
    Exam.allNotebooks()
        .forEach((kind, notebook) -> assertThat(help).contains(kind + " " + notebook));
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @DisplayName("An exam is private, and its folder keeps the mode that the teacher has given it")
  void modes() throws IOException {
    exam("--seed=1", "--kinds=restore", "--papers=2");
    assertThat(modesIn(out(""))).containsOnly("rwx------", "rw-------");
    Files.setPosixFilePermissions(out(""), PosixFilePermissions.fromString("rwxr-x---"));
    assertThat(exam("--seed=1", "--kinds=restore", "--papers=3").status()).isEqualTo(Exit.HOLDS);
    assertThat(modesIn(out("")))
        .startsWith("rwxr-x---")
        .isSubsetOf("rwxr-x---", "rwx------", "rw-------");
  }

  private static List<String> modesIn(Path place) throws IOException {
    List<String> modes = new ArrayList<>();
    try (Stream<Path> all = Files.walk(place)) {
      for (Path path : all.toList()) {
        modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
      }
    }
    return modes;
  }
}
