package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code lab} in a project of stand-ins: its Java and its Maven only say that they were called. */
abstract class ScriptOnTrial {
  private static final String TOOLS =
      "cat cksum cmp cp dirname find flock head id locale ls mkdir mv nice readlink rm sed sh sleep tr";
  static final String FLAGS =
      "modules/engine/launch/src/main/resources/dev/understudy/launch/member.flags";

  @TempDir
  Path folder;

  Path project;
  Path java;
  Path source;
  Path tools;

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
    write(project.resolve(FLAGS), Files.readString(Path.of("../../..", FLAGS)));
    java = java("25.0.1");
    tools = tools();
    Instant past = Instant.parse("2020-01-01T00:00:00Z");
    for (Path file :
        List.of(project.resolve("pom.xml"), project.resolve("modules/tools/lab/pom.xml"))) {
      Files.setLastModifiedTime(file, FileTime.from(past));
    }
  }

  record Result(int status, String out, String err) {}

  Result lab(Path javaHome, String... arguments) throws Exception {
    return run(project.resolve("lab"), Map.of("JAVA_HOME", javaHome.toString()), arguments);
  }

  Result run(Path script, Map<String, String> environment, String... arguments) throws Exception {
    Process process = start(script, environment, arguments);
    int status = process.waitFor();
    return new Result(
        status, Files.readString(folder.resolve("out")), Files.readString(folder.resolve("err")));
  }

  Process start(Path script, Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(script.toString()));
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

  Path java(String version) throws IOException {
    Path home = folder.resolve("java " + version);
    write(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    program(home.resolve("bin/java"), "#!/bin/sh\nprintf '%s|' \"$@\"\n");
    program(home.resolve("bin/javac"), "#!/bin/sh\n");
    return home;
  }

  static void program(Path file, String text) throws IOException {
    assertThat(write(file, text).toFile().setExecutable(true)).isTrue();
  }

  static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
