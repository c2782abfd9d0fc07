package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the script {@code lab} makes the class-data archive, and who gets it. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ScriptArchiveTest extends ScriptOnTrial {
  private static final String SUCCEEDS = "echo >\"$scratch.jsa.server\"; echo >\"$scratch.jsa\"";

  @BeforeEach
  void skipTheWaiting() throws IOException {
    program(tools.resolve("sleep"), "#!/bin/sh\n");
  }

  @BeforeEach
  void noteTheNiceness() throws IOException {
    program(tools.resolve("nice"), "#!/bin/sh\necho $2 >niceness; shift 2; exec \"$@\"\n");
  }

  @Test
  @DisplayName("The job does not give way to other programs if somebody waits for it")
  void priority() throws Exception {
    javaDoes(SUCCEEDS, "");
    assertThat(lab("class-archive").status()).isZero();
    assertThat(folder.resolve("niceness")).hasContent("0");
  }

  @Test
  @DisplayName("Commands get the archive, but not with other jars, another JDK, or when it is off")
  void whoGetsIt() throws Exception {
    javaDoes(SUCCEEDS, "");
    assertThat(lab("zoo").out()).doesNotContain("SharedArchiveFile");
    String archive = lab("class-archive").out().strip();
    assertThat(lab("zoo").out()).contains("-XX:SharedArchiveFile=" + archive + " ");
    assertThat(lab("node").out()).contains("-XX:SharedArchiveFile=" + archive + ".server ");
    assertThat(run(project.resolve("lab"), on(java, "TIME_STYLE", "long-iso"), "zoo")
            .out())
        .contains(archive);
    assertThat(lab(java, "zoo").out()).as("off").contains("zoo").doesNotContain(".jsa");
    assertThat(
            run(project.resolve("lab"), on(java("25.0.2"), "TZ", "UTC"), "zoo").out())
        .contains("zoo")
        .doesNotContain(".jsa");
    Files.setLastModifiedTime(Path.of(archive), FileTime.from(Instant.EPOCH));
    assertThat(lab("zoo").out()).contains("zoo").doesNotContain(".jsa");
  }

  @Test
  @DisplayName("The explicit command replaces an archive that Java refuses; a stop is no failure")
  void refused() throws Exception {
    javaDoes(SUCCEEDS, "");
    assertThat(lab("class-archive").err()).contains("making");
    assertThat(lab("class-archive").err()).isEmpty();
    javaDoes("exit 130", "[ \"$1\" != -Xshare:on ] || exit 1");
    assertThat(lab("class-archive").err()).contains("making", "could not be made");
    assertThat(archiveFiles()).isEmpty();
  }

  @Test
  @DisplayName("A folder whose lib is a link uses the archive of that installation")
  void shared() throws Exception {
    javaDoes(SUCCEEDS, "");
    write(project.resolve("lib/one.jar"), "");
    String archive = lab("class-archive").out().strip();
    Path script = folder.resolve("student/lab");
    program(script, Files.readString(project.resolve("lab")));
    Files.createSymbolicLink(script.resolveSibling("lib"), project.resolve("lib"));
    assertThat(run(script, on(java, "TZ", "UTC"), "play").out()).contains("File=" + archive + " ");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A failure leaves only its cause, and only commands that stay open care about it")
  void failure() throws Exception {
    javaDoes("echo >\"$scratch.jsa.server\"; echo >\"$scratch/half\"; echo no space; exit 1", "");
    Result failed = lab("class-archive");
    assertThat(failed.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(failed.err()).contains("could not be made", "no space");
    assertThat(archiveFiles()).singleElement().asString().endsWith(".failed");

    // The script looks for that file where it would start the job.
    String stay = "--no-browser,--port 1 --embedded,notebooks 00,watch,exercises watch 01,play 1"
        + ",tour,tour --embedded";
    assertThat(lab(new String[0]).err()).contains("archive failed");
    for (String line : stay.split(",", -1)) {
      assertThat(lab(line.split(" ", -1)).err()).as(line).contains("archive failed");
    }
    String end = "--version,help,sim play,node a,notebooks --run,play --list,watch --help"
        + ",exercises grade,cluster start,kernelspec install";
    for (String line : end.split(",", -1)) {
      assertThat(lab(line.split(" ", -1)).err()).as(line).isEmpty();
    }

    javaDoes(SUCCEEDS, "");
    assertThat(lab("class-archive").status()).isZero();
    assertThat(archiveFiles()).hasSize(2).allMatch(name -> name.contains(".jsa"));
  }

  @Test
  @DisplayName(
      "A command that stays open makes it in the background, and a benchmark waits for that")
  void inTheBackground() throws Exception {
    // Neither end of a pipe goes on until the other one is there.
    Program.of("mkfifo", "begun", "awaited").in(folder).output(Duration.ofMinutes(1));
    javaDoes("echo >begun; cat awaited; " + SUCCEEDS, "case $* in *' play') cat begun ;; esac");
    assertThat(lab("play").out()).contains("play").doesNotContain(".jsa");
    assertThat(folder.resolve("niceness")).hasContent("19");

    program(
        tools.resolve("sleep"), "#!/bin/sh\n[ ! -p awaited ] || { echo >awaited; rm awaited; }\n");
    Result bench = lab("bench");
    assertThat(bench.err()).contains("waiting for it");
    assertThat(bench.out()).contains("SharedArchiveFile");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sim zombie-leader", "exercises run 01"})
  @DisplayName("So does a short command that a learner repeats, and the job outlives it")
  void afterAShortCommand(String line) throws Exception {
    Program.of("mkfifo", "begun").in(folder).output(Duration.ofMinutes(1));
    javaDoes("echo >begun; " + SUCCEEDS, "");
    assertThat(lab(line.split(" ", -1)).out()).contains(line).doesNotContain(".jsa");
    Program.of("cat", "begun").in(folder).output(Duration.ofMinutes(1));
    assertThat(lab("bench").out()).contains("SharedArchiveFile");
    assertThat(folder.resolve("niceness")).hasContent("19");
  }

  /** The shell commands of Java as the archive's job, and otherwise. */
  private void javaDoes(String job, String otherwise) throws IOException {
    program(java.resolve("bin/java"), """
        #!/bin/sh
        for word; do case $word in -Dunderstudy.private=*) scratch=${word#*=} ;; esac; done
        [ "$word" != class-archive ] || { %s; exit; }
        %s
        echo "$@"
        """.formatted(job, otherwise));
  }

  private Result lab(String... arguments) throws Exception {
    return run(project.resolve("lab"), on(java, "TZ", "UTC"), arguments);
  }

  private static Map<String, String> on(Path javaHome, String variable, String value) {
    return Map.of(
        "JAVA_HOME", javaHome.toString(), "UNDERSTUDY_CLASS_ARCHIVE", "", variable, value);
  }

  private List<String> archiveFiles() {
    return List.of(project.resolve(".lab").toFile().list((in, name) -> name.startsWith("classes")));
  }
}
