package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** What every scenario promises, whatever it is about. The {@code ScenarioTest} of a module extends this. */
public abstract class ScenarioContract extends WithCluster {
  /** The scenarios of the module. */
  protected abstract List<Scenario> scenarios();

  @TestFactory
  @DisplayName("A scenario's promise holds, a seed tells one story only, and nobody hears"
      + " what is not durable")
  public Stream<DynamicTest> promises() {
    return scenarios().stream()
        .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> judge(scenario, 1)));
  }

  private static void judge(Scenario scenario, long seed) throws IOException {
    String command = "./lab sim " + scenario.name() + " --seed " + seed;
    Scenario.Run run = scenario.run(seed);
    assertThat(run.verdict().holds()).as(command + ": " + run.verdict().seen()).isTrue();
    assertThat(DurableBeforeVisible.violation(run.trace())).as(command).isEmpty();
    assertThat(scenario.run(seed).trace().hash())
        .as(command)
        .isEqualTo(run.trace().hash());
  }
}
