package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags that the script {@code lab} gives to Java. */
@DisabledOnOs(OS.WINDOWS)
class ScriptOptionsTest extends ScriptOnTrial {
  @Test
  @DisplayName("A member that is started by hand gets the flags of any other, in an archive too")
  void serverFlags() throws Exception {
    assertThat(flags(Map.of(), "node")).containsSequence(Program.serverFlags());
    String windows = Files.readString(project.resolve(FLAGS)).replace("\n", "\r\n");
    write(project.resolve("lib/member.flags"), windows);
    Files.delete(project.resolve(FLAGS));
    assertThat(flags(Map.of(), "node")).containsSequence(Program.serverFlags());
    assertThat(Files.readString(Path.of("../../../lab.cmd"))).contains(FLAGS.replace('/', '\\'));
  }

  @Test
  @DisplayName("Each flag of a member has its reason")
  void reasons() throws IOException {
    assertThat(Files.readAllLines(project.resolve(FLAGS)))
        .allMatch(line -> line.matches("|#.*|-\\S+ +# \\S+ .+"));
  }

  @ParameterizedTest
  @DisplayName("Only those flags are left out that the user sets too")
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, sim, -XX:+UseSerialGC",
    "JAVA_TOOL_OPTIONS, -XX:+UseSerialGC, node, -XX:-UseSerialGC -XX:+UseG1GC",
    "JDK_JAVA_OPTIONS, -XX:+UseZGC -Xmn1g, node, -XX:-UseSerialGC -XX:+UseG1GC -Xmn16m",
    "JDK_JAVA_OPTIONS, -XX:TieredStopAtLevel=4 -XX:+UsePerfData, sim, -XX:TieredStopAtLevel=1 -XX:-UsePerfData",
    "_JAVA_OPTIONS, -XX:MaxGCPauseMillis=5 -XX:C1MaxInlineLevel=1, node, -XX:MaxGCPauseMillis=20",
    "JAVA_TOOL_OPTIONS, \"-Dvertx.disableContextTimings=false\", node, -Dvertx.disableContextTimings=true"
  })
  void theirsWin(String variable, String options, String command, String leftOut) throws Exception {
    List<String> usual = flags(Map.of(), command);
    List<String> given = flags(Map.of(variable, options), command);
    assertThat(usual.stream().filter(flag -> !given.contains(flag)))
        .containsExactly(leftOut.split(" ", -1));
  }

  private List<String> flags(Map<String, String> variables, String command) throws Exception {
    Map<String, String> all = new TreeMap<>(variables);
    all.put("JAVA_HOME", java.toString());
    return List.of(run(project.resolve("lab"), all, command).out().split("\\|", -1));
  }
}
