package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the scripts choose a JDK. The JDKs, the package manager and the steps are stand-ins. */
@EnabledOnOs(OS.LINUX)
class JdkSearchTest extends ScriptOnTrial {
  private final Map<String, String> environment = new HashMap<>();
  private Path system;
  private Path installs;

  @BeforeEach
  void writeScripts() throws IOException {
    folder = folder.toRealPath();
    system = folder.resolve("jvm");
    installs = write(folder.resolve("installs"), "");
    for (String name : List.of("run", "jdks")) {
      String script = Files.readString(Path.of("../../../.ci", name));
      program(project.resolve(".ci/" + name), script.replace("/usr/lib/jvm", "'" + system + "'"));
    }
    program(project.resolve(".ci/lint"), "#!/bin/sh\necho \"ran on $JAVA_HOME.\"\n");
    for (String tool : "awk bash chmod cut env grep mktemp sort tee".split(" ")) {
      Path there = Path.of(Files.exists(Path.of("/usr/bin", tool)) ? "/usr/bin" : "/bin", tool);
      Files.createSymbolicLink(tools.resolve(tool), there);
    }
    program(tools.resolve("curl"), "#!/bin/sh\nexit 1\n");
    program(tools.resolve("sudo"), "#!/bin/sh\nshift\nexec \"$@\"\n");
    aptGet("exit 100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_432", "21.0.5", "no compiler", "broken"})
  @DisplayName("The last of the system's folders need not be a JDK that will do")
  void lastFolder(String last) throws Exception {
    Path wanted = jdk(system.resolve("a"), "25.0.3");
    jdk(system.resolve("b"), "27");
    jdk(system.resolve("z"), last);
    assertRunsOn(wanted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_HOME", "JAVA_HOME_25_X64"})
  @DisplayName("A JDK that a variable names comes before the system's, whatever the JVM options")
  void variable(String name) throws Exception {
    Path wanted = jdk(folder.resolve("my jdk"), "25.0.3");
    jdk(system.resolve("a"), "25.0.1");
    environment.put(name, wanted.toString());
    environment.put("JAVA_TOOL_OPTIONS", "-XX:+OnlyInLaterJdks");
    assertRunsOn(wanted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_432", "no compiler", "26.0.2"})
  @DisplayName("JDK 25 is found on the PATH, also if JAVA_HOME and the first javac are others")
  void path(String other) throws Exception {
    Path wanted = jdk(folder.resolve("my jdk"), "25");
    Path first = jdk(folder.resolve("other"), other);
    environment.put("JAVA_HOME", first.toString());
    environment.put("PATH", first + "/bin:" + wanted + "/bin:" + tools);
    assertRunsOn(wanted);
  }

  @Test
  @DisplayName("A javac on the PATH may be a link")
  void link() throws Exception {
    Path wanted = jdk(folder.resolve("my jdk"), "25.0.3");
    Files.createSymbolicLink(tools.resolve("javac"), Path.of("../my jdk/bin/javac"));
    assertRunsOn(wanted);
  }

  @Test
  @DisplayName("A javac on the PATH may be the shim of a version manager")
  void shim() throws Exception {
    Path wanted = jdk(folder.resolve("my jdk"), "25.0.3");
    program(tools.resolve("javac"), "#!/bin/sh\nexec '" + wanted + "/bin/javac' \"$@\"\n");
    assertRunsOn(wanted);
  }

  @Test
  @DisplayName("A missing JDK 25 is installed")
  void installed() throws Exception {
    Path packaged = jdk(folder.resolve("package"), "25.0.3");
    jdk(system.resolve("later"), "27.0.1");
    aptGet("[ $1 = update ] || cp -R '" + packaged + "' '" + system + "'");
    assertThat(step().out()).contains("ran on " + system + "/package.", "passed: lint\n");
  }

  @Test
  @DisplayName("If JDK 25 cannot be had, the next one runs, and the verdict says what is unchecked")
  void onlyLater() throws Exception {
    Path wanted = jdk(system.resolve("b"), "26.0.2");
    jdk(system.resolve("a"), "27-ea");
    assertThat(step().out())
        .contains("ran on " + wanted + ".", "passed: lint (on JDK 26, so without the checks");
  }

  @Test
  @DisplayName("Without any JDK no step runs, and the failure says what to do")
  void none() throws Exception {
    jdk(system.resolve("a"), "21.0.5");
    Result result = step();
    assertThat(result.status()).isOne();
    assertThat(result.out()).doesNotContain("ran on");
    assertThat(result.err()).contains("there is no JDK 25 or later", "JAVA_HOME");
  }

  @Test
  @DisplayName("The other scripts take the user's JDK, unless they ask for a version")
  void otherScripts() throws Exception {
    Path oldest = jdk(system.resolve("a"), "25.0.3");
    Path chosen = jdk(folder.resolve("my jdk"), "27");
    environment.put("JAVA_HOME", chosen.toString());
    Path script = project.resolve(".ci/other");
    program(script, """
        #!/usr/bin/env bash
        set -euo pipefail
        . "$(dirname "$0")/jdks"
        use_jdk "$@"
        printf %s "$JAVA_HOME"
        """);
    assertThat(run(script, environment).out()).isEqualTo(chosen.toString());
    assertThat(run(script, environment, "25").out()).isEqualTo(oldest.toString());
    assertThat(run(script, environment, "26").out()).isEqualTo(chosen.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_432", "26.0.2"})
  @DisplayName("lab builds with the JDK of a javac on the PATH, if the first java is a JRE")
  void labBehindJre(String version) throws Exception {
    Path jre = java(version);
    Files.delete(jre.resolve("bin/javac"));
    Files.createSymbolicLink(tools.resolve("java"), jre.resolve("bin/java"));
    assertThat(run(project.resolve("lab"), Map.of(), "sim").err()).contains("needs a JDK 25");
    Files.createSymbolicLink(tools.resolve("javac"), java.resolve("bin/javac"));
    assertThat(run(project.resolve("lab"), Map.of(), "sim").out()).contains("Lab|sim|");
  }

  private void assertRunsOn(Path home) throws Exception {
    Result result = step();
    assertThat(result.out()).as(result.err()).contains("ran on " + home + ".", "passed: lint\n");
    assertThat(installs).isEmptyFile();
  }

  private Result step() throws Exception {
    return run(project.resolve(".ci/run"), environment, "lint");
  }

  private void aptGet(String action) throws IOException {
    program(tools.resolve("apt-get"), "#!/bin/sh\necho \"$*\" >>'" + installs + "'\n" + action);
  }

  /** Its compiler answers as a real one does, and refuses the user's JVM options. */
  private static Path jdk(Path home, String version) throws IOException {
    program(home.resolve("bin/java"), "#!/bin/sh\n");
    if (version.equals("broken")) {
      program(home.resolve("bin/javac"), "#!/bin/sh\nexit 127\n");
    } else if (!version.equals("no compiler")) {
      program(home.resolve("bin/javac"), """
          #!/bin/sh
          [ -z "$JAVA_TOOL_OPTIONS" ] || exit 1
          [ "$1" != -J-XshowSettings:properties ] || echo '    java.home = %s' >&2
          echo 'javac %s'
          """.formatted(home, version));
    }
    return home;
  }
}
