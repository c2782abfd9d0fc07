package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.LabProcess;
import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("it counts the children of the JVM")
class WatchRealTimeTest extends InEmptyProject {
  private static final long PATIENCE_SECONDS = 600;

  private void await(String text) throws InterruptedException {
    await("'" + text + "'", () -> lab.printed().contains(text));
  }

  private void await(String what, BooleanSupplier isThere) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!isThere.getAsBoolean()) {
      assertThat(System.nanoTime()).as("no %s in %s", what, lab.printed()).isLessThan(end);
      Thread.sleep(10);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Without a name it moves on after each pass, and a pipe gets no screen control")
  void movesOn() throws Exception {
    TinyExercise.warmUpIn(folder)
        .learnerWrites("return 2 * number;")
        .write(
            "README.md", "# E00\n\n## A question that no test asks\n\nSo. **Why\ntwice?** A page.");
    TinyExercise tiny = TinyExercise.in(folder);
    Files.delete(tiny.yours());
    var watching = CompletableFuture.supplyAsync(
        () -> lab.call("watch"), Thread.ofPlatform().daemon()::start);
    await("reset 01 creates it again");
    tiny.learnerWrites("return 2 * number;");
    var result = watching.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    assertThat(result.status()).isEqualTo(Exit.HOLDS);
    assertThat(result.out() + result.err())
        .containsSubsequence(
            "E00 warm-up: passed",
            "Next: E01",
            "00-warm-up/README.md\n  Why twice?\n",
            "E01 tiny: passed",
            "them all")
        .doesNotContain("\033", "\r", "q quit");
  }

  @ParameterizedTest
  @ValueSource(chars = {'q', 3})
  @Tag("thorough")
  @EnabledOnOs(OS.LINUX)
  @DisplayName(
      "A terminal is cleared and takes keys, also after a shell has reset it; q or Ctrl-C restores it")
  void inTerminal(char last) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/script")), "script makes the terminal");
    TinyExercise.in(folder);
    TinyExercise.projectIn(folder).write("stub/Tiny.java", TinyExercise.STUB);
    String watch = LabProcess.builder(folder, "watch").command().stream()
        .map(Program::quoted)
        .collect(Collectors.joining(" "));
    String session =
        "trap : INT; tty >tty; stty -g >before; " + watch + "; echo exit $?; stty -g >after";
    Process script = Program.of("/usr/bin/script", "-qc", session, "/dev/null")
        .in(folder)
        .withVariables(Map.of(
            "SHELL", "/bin/sh", "TERM", "xterm", "JAVA_TOOL_OPTIONS", "-Dunderstudy.terminal=true"))
        .withoutVariables(name -> name.endsWith("DISPLAY"))
        .start();
    StringBuffer screen = new StringBuffer();
    Thread reader = Program.read(script, screen::append, () -> {});
    try (Writer keys = script.outputWriter(StandardCharsets.UTF_8)) {
      await("verdict", () -> screen.indexOf("Edit and save") >= 0 || !script.isAlive());
      keys.append("hlp").flush();
      await("picture", () -> screen.indexOf("open this file") >= 0);
      if (last == 'q') {
        chooseAndSkip(keys, screen);
      }
      keys.append(last).flush();
      await("end", () -> !reader.isAlive());
    } finally {
      Program.end(script);
    }
    assertThat(screen.toString())
        .containsSubsequence("\033[2J", "judging E01", "T3 twice", "hint number 1", "not begun")
        .endsWith(last == 'q' ? "exit 0" : "exit 130");
    assertThat(folder.resolve("after")).hasSameBinaryContentAs(folder.resolve("before"));
  }

  private void chooseAndSkip(Writer keys, StringBuffer screen) throws Exception {
    keys.append("\033[B\n").flush();
    await("choice", () -> screen.indexOf("watching exercises/p1") >= 0);
    assertThat(screen).containsSubsequence("> E01 tiny", "> P1 levels");
    String device = Files.readString(folder.resolve("tty")).strip();
    Program.of("stty", "-F", device, "icanon", "echo") // as a shell does between Ctrl-Z and fg
        .output(Duration.ofSeconds(PATIENCE_SECONDS));
    int chosen = screen.length();
    keys.append('n').flush();
    await("skip", () -> screen.indexOf("watching exercises/01", chosen) >= 0);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Every save is judged, in place or by a new file, also while a loop without end runs")
  void judgesEverySave() throws Exception {
    TinyExercise tiny = TinyExercise.in(folder);
    var watching = CompletableFuture.supplyAsync(
        () -> lab.call("exercises", "watch", "01").status(), Thread.ofPlatform().daemon()::start);
    await("T3 twice is twice");
    tiny.learnerWrites("return 6;"); // in place
    await("T1000 twice is twice");
    Path other = folder.resolve("other");
    Files.writeString(other, TinyExercise.STUB.replace("return 0;", "return oops;"));
    Files.move(other, tiny.yours(), StandardCopyOption.REPLACE_EXISTING); // as editors do
    await("Tiny.java:4: error: cannot find symbol");
    tiny.learnerWrites("return System.getenv().size();");
    await("Tiny.java:4: java.lang.System.getenv() is not allowed");
    Path running = folder.resolve("running");
    tiny.learnerWrites("Outside.mkdir(\"" + running + "\"); while (true) {}");
    await("loop", () -> Files.exists(running));
    tiny.learnerWrites("return 2 * number;");
    await("passed, all 2 tests");
    assertThat(watching).isNotDone();
    lab.interrupt();
    assertThat(watching.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(Exit.INTERRUPTED);
    assertThat(ProcessHandle.current().children().filter(ProcessHandle::isAlive))
        .isEmpty();
  }
}
