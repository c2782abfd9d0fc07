package dev.understudy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.internal.UserOptions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserOptionsRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Starts a server, which prints the flags that it ends up with. */
  static final class Parent {
    private Parent() {}

    public static void main(String[] arguments) throws Exception {
      String[] flags = UserOptions.unlessSet("-Xmx64m", "-XX:+PrintFlagsFinal", "-version");
      System.out.print(Program.server(Parent.class, flags).output(TIMEOUT));
    }
  }

  @ParameterizedTest
  @DisplayName("A server gets the user's options instead of ours, and keeps our other flags")
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC -Xms128m, UseParallelGC = true, InitialHeapSize = 134217728",
    "JDK_JAVA_OPTIONS, -XX:MaxGCPauseMillis=50 -Xmn8m, MaxGCPauseMillis = 50, MaxNewSize = 8388608",
    "_JAVA_OPTIONS, -XX:+UseSerialGC -XX:C1MaxInlineLevel=1, UseSerialGC = true, MaxHeapSize = 67108864"
  })
  void theirsWin(String variable, String options, String first, String second) throws Exception {
    String flags = Program.of(Program.javaExecutable().toString())
        .with("-cp", System.getProperty("java.class.path"), Parent.class.getName())
        .withVariables(Map.of(variable, options))
        .output(TIMEOUT);
    assertThat(flags.replaceAll(" +", " "))
        .contains(" " + first + " ", " " + second + " ", " MaxInlineLevel = 4 ")
        .doesNotContain("Picked up");
  }
}
