package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JmhRunRealTimeTest {
  private static final String SOURCE = """
      package mine;
      import org.openjdk.jmh.annotations.*;
      // This public class has a comment.
      @Fork(1) @Warmup(iterations = 0) @Measurement(iterations = 2, time = 10,
          timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
      @State(Scope.Benchmark) public class Parsing {
        @Param("7") public String text;
        @Benchmark public int parse() { return Integer.parseInt(text); }
      }
      """;

  @Test
  @Tag("thorough")
  @DisplayName("A run has JMH's table, and the samples of each fork and iteration in each mode")
  void samples() throws IOException, InterruptedException {
    JmhRun run = JmhRun.of(SOURCE, "-bm", "avgt,sample", "-f", "2", "-tu", "ns");
    assertThat(run.names()).containsExactly("parse 7", "parse 7 sample");
    assertThat(run.forks("parse 7")).extracting(List::size).containsExactly(2, 2);
    List<List<Double>> iterations = run.iterations("parse 7 sample");
    assertThat(iterations).hasSize(4).noneMatch(List::isEmpty);
    assertThat(run.medians("parse 7"))
        .isEqualTo(run.forks("parse 7").stream()
            .map(two -> Math.min(two.get(0), two.get(1)))
            .toList());
    int count = run.forks("parse 7 sample").stream().mapToInt(List::size).sum();
    assertThat(run.toString())
        .startsWith("Benchmark ")
        .containsPattern("Parsing.parse +7 +sample +" + count + " ")
        .contains("±")
        .doesNotContain("results.json");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> run.forks("parse"))
        .withMessageContaining("take one of [parse 7, parse 7 sample]");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A benchmark that throws has no results, and the message shows its exception")
  void failure() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JmhRun.of(SOURCE, "-p", "text=bear"))
        .withMessageContainingAll("NumberFormatException", "Parsing.java:8");
  }

  @Test
  @DisplayName("An interrupt during the compilation is reported as one, and leaves no file")
  void interruptedCompiler() {
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> JmhRun.of(SOURCE)).isInstanceOf(InterruptedException.class);
    } finally {
      Thread.interrupted();
    }
    assertThat(Path.of(".")).isDirectoryNotContaining("glob:**/javac.*.args");
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("A mistake in the source is shown in the words of the compiler or of JMH")
  void mistakes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JmhRun.of(SOURCE.replace("(text)", "(test)")))
        .withMessageContaining("\nParsing.java:8: ");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JmhRun.of(SOURCE.replace("package mine;", "")))
        .withMessageContaining("expected a package");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JmhRun.of(SOURCE.replace("public int", "private int")))
        .withMessageContaining("should be public");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JmhRun.of(SOURCE.replace("@Benchmark ", "")))
        .withMessageContaining("with a @Benchmark method");
  }
}
