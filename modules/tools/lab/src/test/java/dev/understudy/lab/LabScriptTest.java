package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** How the script {@code lab} finds Java, and what it builds. */
@DisabledOnOs(OS.WINDOWS)
class LabScriptTest extends ScriptOnTrial {
  @Test
  @DisplayName("It builds once, and again only when a source is newer or gone")
  void buildsWhatIsStale() throws Exception {
    Result first = lab(java, "sim", "a b");
    assertThat(first.out()).contains("dev.understudy.lab.Lab|sim|a b|");
    assertThat(first.out()).doesNotContain("noise of maven");
    assertThat(first.err())
        .contains("building...", "noise of maven", "[7/30] raft\n")
        .doesNotContain("Compiling");
    assertThat(lab(java).err()).isEmpty();
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(5)));
    assertThat(lab(java).err()).contains("building...");
    Files.setLastModifiedTime(source, FileTime.from(Instant.EPOCH));
    Files.setLastModifiedTime(
        project.resolve(".lab/built"), FileTime.from(Instant.EPOCH.plusSeconds(9)));
    Files.delete(source);
    assertThat(lab(java).err()).contains("building...");
    Path test = write(project.resolve("modules/engine/storage/src/test/java/ATest.java"), "");
    Files.setLastModifiedTime(test, FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
    assertThat(lab(java).err()).as("no test ships").isEmpty();
    assertThat(Files.readAllLines(project.resolve("maven-calls"))).hasSize(3);
  }

  @Test
  @DisplayName("Benchmarks and cluster managers are built once, for the commands that need them")
  void partsOnFirstUse() throws Exception {
    assertThat(lab(java, "bench", "--help").out()).contains(".lab/lib/*|");
    assertThat(lab(java, "help", "bench").out()).contains(".lab/lib/*|");
    assertThat(lab(java, "drill", "--processes").out()).contains(".lab/lib/*|");
    assertThat(lab(java, "drill", "--manager=hazelcast").out()).contains(".lab/managers/*|");
    assertThat(lab(java, "drill", "--vertx-ha").out()).contains(".lab/managers/*|");
    assertThat(lab(java, "bench").out()).contains(".lab/lib/*:", ".lab/benchmarks/*|");
    program(tools.resolve("etcd"), "");
    assertThat(lab(java, "drill", "--processes").out()).contains(".lab/benchmarks/*|");
    assertThat(Files.readAllLines(project.resolve("maven-calls")))
        .containsExactly("modules/tools/lab", "modules/engine/managers", "benchmarks");
    assertThat(project.resolve(".lab/managers").toFile().list())
        .containsExactly("understudy-managers-1.jar");
  }

  @Test
  @Timeout(120)
  @DisplayName("Jupyter is fetched while Maven runs, and not a second time if that fails")
  void jupyterAlongside() throws Exception {
    // Neither end of a pipe goes on until the other one is there.
    Program.of("mkfifo", "meeting").in(folder).output(Duration.ofMinutes(1));
    program(project.resolve("mvnw"), Files.readString(project.resolve("mvnw")) + "cat ../meeting");
    program(java.resolve("bin/java"), """
        #!/bin/sh
        case $* in *JupyterFinder*) echo >meeting; exit 3 ;; esac
        echo "$@"
        """);
    assertThat(lab(java, "--no-browser").out()).contains("-Dunderstudy.no.jupyter=true");
    assertThat(lab(java, "--no-browser").out()).doesNotContain("no.jupyter");
  }

  @Tag("thorough")
  @Test
  @DisplayName("The finder of Jupyter compiles without a library, as the script compiles it")
  void finderNeedsNoLibrary() {
    String sources = "../../course/notebook/src/main/java";
    String[] arguments = {
      "-proc:none",
      "-cp",
      sources + ":../../engine/launch/src/main/java",
      "-d",
      folder.toString(),
      sources + "/dev/understudy/notebook/jupyter/JupyterFinder.java"
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
        .isZero();
  }

  @Test
  @DisplayName("An archive that cannot be written to uses the home folder, or else a temporary one")
  void readOnlyArchive() throws Exception {
    Files.createDirectory(project.resolve("lib"));
    String noFolder = write(project.resolve(".lab"), "stops root too").toString();
    String free = folder.toRealPath().toString();
    assertThat(withFolders(free, noFolder).out())
        .contains("-Dunderstudy.private=" + free + "/.local/state/understudy|");
    assertThat(withFolders(noFolder, free).out())
        .contains("-Dunderstudy.private=" + free + "/understudy-");
    assertThat(withFolders(noFolder, noFolder).err()).contains("point XDG_STATE_HOME at");
  }

  private Result withFolders(String home, String temporary) throws Exception {
    var environment = Map.of("JAVA_HOME", java.toString(), "HOME", home, "TMPDIR", temporary);
    return run(project.resolve("lab"), environment);
  }

  @Test
  @DisplayName("What hashes gigabytes gets the better compiler, all else the quicker start")
  void compilers() throws Exception {
    for (String command : List.of("store", "backup")) {
      assertThat(lab(java, command).out()).doesNotContain("TieredStopAtLevel");
    }
    assertThat(lab(java).out()).contains("-XX:TieredStopAtLevel=1|");
    assertThat(lab(java, "sim", "store").out()).contains("-XX:TieredStopAtLevel=1|");
  }

  @Test
  @DisplayName("It works from another folder and through a chain of links")
  void followsLinks() throws Exception {
    Path near = Files.createSymbolicLink(folder.resolve("near"), Path.of("a project/lab"));
    Path far = Files.createSymbolicLink(folder.resolve("far"), near);
    Result result = run(far, Map.of("JAVA_HOME", java.toString()), "sim");
    assertThat(result.status()).isZero();
    assertThat(result.out()).contains("-Dunderstudy.home=" + project.toRealPath() + "|");
  }

  @Test
  @DisplayName("In the locale C Java is given one that knows all letters; another locale stays")
  void letters() throws Exception {
    program(java.resolve("bin/java"), "#!/bin/sh\nprintf %s \"${LC_ALL-none}\"\n");
    for (String none : List.of("C", "POSIX", "no_SUCH")) {
      assertThat(inLocale(none)).as(none).isEqualTo("C.UTF-8");
    }
    assertThat(inLocale("C.utf8")).isEqualTo("C.utf8");
  }

  private String inLocale(String name) throws Exception {
    var environment = Map.of("JAVA_HOME", java.toString(), "LC_ALL", name);
    return run(project.resolve("lab"), environment).out();
  }

  @Test
  @DisplayName("Two at once build once")
  void twoAtOnceBuildOnce() throws Exception {
    Process one = start(project.resolve("lab"), Map.of("JAVA_HOME", java.toString()));
    Result other = lab(java);
    assertThat(one.waitFor()).isZero();
    assertThat(other.status()).isZero();
    assertThat(Files.readAllLines(project.resolve("maven-calls"))).hasSize(1);
  }

  @Test
  @DisplayName("Where there is no flock, the lock of a lab that has died holds nobody up")
  void deadHolderIsNoHolder() throws Exception {
    Files.deleteIfExists(tools.resolve("flock"));
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    write(project.resolve(".lab/build.lock.d/pid"), gone.pid() + "\n");
    Result result = lab(java);
    assertThat(result.err()).contains("building...");
    assertThat(result.status()).isZero();
    assertThat(project.resolve(".lab/build.lock.d")).doesNotExist();
  }

  @Test
  @DisplayName("An old Java, none at all, and one without a compiler are told in one line each")
  void refusesJavas() throws Exception {
    assertThat(lab(java("1.8.0_402")).err())
        .contains("is version 1.8.0_402")
        .contains("25 or later");
    assertThat(lab(java("21.0.5")).err()).contains("is version 21.0.5");
    assertThat(lab(folder.resolve("nowhere")).err()).contains("no bin/java");
    assertThat(run(project.resolve("lab"), Map.of()).err()).contains("no java on the PATH");
    Files.delete(java.resolve("bin/javac"));
    Result result = lab(java);
    assertThat(result.err()).contains("has no compiler");
    assertThat(result.err().lines()).hasSize(1);
    assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
  }

  @Test
  @DisplayName("It builds although Maven's wrapper has lost its execute bit")
  void wrapperWithoutExecuteBit() throws Exception {
    assertThat(project.resolve("mvnw").toFile().setExecutable(false, false)).isTrue();
    assertThat(lab(java, "sim").status()).isZero();
  }

  @Test
  @DisplayName("A build that fails says so last, and is tried again")
  void buildFails() throws Exception {
    program(project.resolve("mvnw"), "#!/bin/sh\necho called >>maven-calls\nexit 1\n");
    for (int calls = 1; calls <= 2; calls++) {
      Result result = lab(java);
      assertThat(result.err()).endsWith("lab: the build failed: what is above says where.\n");
      assertThat(result.status()).isEqualTo(Exit.WRONG_INPUT);
      assertThat(Files.readAllLines(project.resolve("maven-calls"))).hasSize(calls);
    }
  }
}
