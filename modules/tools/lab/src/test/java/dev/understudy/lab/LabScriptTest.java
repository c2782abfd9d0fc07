package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code lab} in a project of scarecrows: its Java and its Maven only say that they were called. */
@DisabledOnOs(OS.WINDOWS)
class LabScriptTest {
  private static final String TOOLS =
      "cat cksum cmp cp dirname find flock head id locale ls mkdir mv nice nohup readlink rm sed sh sleep tr";

  @TempDir
  private Path folder;

  private Path project;
  private Path java;
  private Path source;
  private Path tools;

  @BeforeEach
  void writeScarecrows() throws IOException {
    project = folder.resolve("a project");
    source = write(project.resolve("modules/tools/lab/src/main/java/Lab.java"), "");
    write(project.resolve("modules/tools/lab/pom.xml"), "");
    write(project.resolve("pom.xml"), "");
    program(project.resolve("lab"), Files.readString(Path.of("../../../lab")));
    program(project.resolve("mvnw"), """
        #!/bin/sh
        until [ "$1" = -pl ]; do shift; done
        echo "$2" >>maven-calls
        echo noise of maven
        echo '[INFO] Building Understudy :: raft 1.0    [7/30]'
        echo '[INFO] Compiling'
        mkdir -p "$2/target/lab/lib"
        echo jar >"$2/target/lab/lib/one.jar"
        echo jar >"$2/target/lab/understudy-${2##*/}-1.jar"
        """);
    java = java("17.0.1");
    tools = tools();
    Instant past = Instant.parse("2020-01-01T00:00:00Z");
    for (Path file :
        List.of(project.resolve("pom.xml"), project.resolve("modules/tools/lab/pom.xml"))) {
      Files.setLastModifiedTime(file, FileTime.from(past));
    }
  }

  private record Result(int status, String out, String err) {}

  @Test
  @DisplayName("A member that is started by hand gets the compiler flags of any other")
  void serverFlags() throws Exception {
    List<String> flags = Program.serverFlags().stream()
        .filter(flag -> !flag.equals("-XX:TieredStopAtLevel=4")) // the JVM's default
        .toList();
    assertThat(lab(java, "node").out()).contains(flags).doesNotContain("TieredStopAtLevel");
    assertThat(Files.readString(Path.of("../../../lab.cmd"))).contains(flags);
  }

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

  @Test
  @DisplayName("The finder of Jupyter compiles without a library, as the script compiles it")
  void finderNeedsNoLibrary() {
    String sources = "../../course/notebook/src/main/java";
    String[] arguments = {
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
        .contains("17 or later");
    assertThat(lab(java("11.0.2")).err()).contains("is version 11.0.2");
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

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @DisplayName("No command waits for the class archive, or gets one of other jars or another JDK")
  void classArchive() throws Exception {
    Path pipe = folder.resolve("pipe");
    Program.of("mkfifo", pipe.toString()).output(Duration.ofMinutes(1));
    program(java.resolve("bin/java"), """
        #!/bin/sh
        for last; do :; done
        case $* in *ClassArchive*) printf %s "$last" >pipe ;; *) echo "$@" ;; esac
        """);
    assertThat(withArchive(java, "sim")).doesNotContain("SharedArchiveFile");
    Path archive = write(Path.of(Files.readString(pipe) + ".jsa"), ""); // its maker has waited here
    assertThat(withArchive(java, "drill")).contains("-XX:SharedArchiveFile=" + archive + " ");
    assertThat(withArchive(java, "node")).contains("-XX:SharedArchiveFile=" + archive + ".server");

    Path otherJava = java("17.0.2");
    write(otherJava.resolve("lib/modules"), "");
    assertThat(withArchive(otherJava, "drill")).contains("drill").doesNotContain(".jsa");
    write(project.resolve(".lab/lib/one.jar"), "another jar");
    assertThat(withArchive(java, "drill")).contains("drill").doesNotContain(".jsa");
  }

  private String withArchive(Path javaHome, String command) throws Exception {
    var variables = Map.of("JAVA_HOME", javaHome.toString(), "UNDERSTUDY_CLASS_ARCHIVE", "");
    return run(project.resolve("lab"), variables, command).out();
  }

  private Result lab(Path javaHome, String... arguments) throws Exception {
    return run(project.resolve("lab"), Map.of("JAVA_HOME", javaHome.toString()), arguments);
  }

  private Result run(Path script, Map<String, String> environment, String... arguments)
      throws Exception {
    Process process = start(script, environment, arguments);
    int status = process.waitFor();
    return new Result(
        status, Files.readString(folder.resolve("out")), Files.readString(folder.resolve("err")));
  }

  private Process start(Path script, Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command = new java.util.ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectOutput(folder.resolve("out").toFile())
        .redirectError(folder.resolve("err").toFile());
    builder.environment().clear();
    builder.environment().put("PATH", tools.toString());
    builder.environment().put("UNDERSTUDY_CLASS_ARCHIVE", "off");
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** The script's whole PATH: what it needs, and nothing else that this machine has. */
  private Path tools() throws IOException {
    Path tools = Files.createDirectories(folder.resolve("tools"));
    for (String tool : TOOLS.split(" ")) {
      Path program = Path.of(Files.exists(Path.of("/usr/bin", tool)) ? "/usr/bin" : "/bin", tool);
      if (Files.exists(program)) {
        program(tools.resolve(tool), "#!/bin/sh\nexec " + program + " \"$@\"\n");
      }
    }
    return tools;
  }

  private Path java(String version) throws IOException {
    Path home = folder.resolve("java " + version);
    write(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    program(home.resolve("bin/java"), "#!/bin/sh\nprintf '%s|' \"$@\"\n");
    program(home.resolve("bin/javac"), "#!/bin/sh\n");
    return home;
  }

  private static void program(Path file, String text) throws IOException {
    assertThat(write(file, text).toFile().setExecutable(true)).isTrue();
  }

  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
