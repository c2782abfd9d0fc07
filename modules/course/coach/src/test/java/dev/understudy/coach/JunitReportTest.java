package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.InvariantBroken;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class JunitReportTest {
  /** The build does not run a nested class. */
  @TrialOf("07")
  static class ToyTrial {
    @Test
    void keepsTheToy() {
      Trial.withSeeds(3, cluster -> {
        cluster.client("alice");
        cluster.runFor(Duration.ofMillis(1));
        cluster.note("alice", "drops the bear");
        InvariantBroken.unless(cluster.trace().seed() < 2, "T1 the toy stays", "it is gone");
      });
    }
  }

  @Test
  @DisplayName(
      "A plain JUnit failure has the promise, the events, a picture, and a line that replays")
  void report() {
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    SuiteRun.launcher()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(ToyTrial.class))
                .build(),
            summary);
    String text = summary.getSummary().getFailures().get(0).getException().getMessage();
    List<String> last = text.lines().skip(text.lines().count() - 3).toList();

    assertThat(text).contains("We promised \"the toy stays\"", "[seed 2,", "drops the bear");
    assertThat(Path.of(last.get(0).replace("picture  ", ""))).content().contains("drops the bear");
    assertThat(last.get(1)).startsWith("replay   ./lab exercises run 07 --replay ");
    assertThatThrownBy(() -> Trial.replay(ToyTrial.class, last.get(1))).hasMessage(text);
  }

  @Test
  @DisplayName("The run of another test is refused, and so is one that its test does not have")
  void noSuchRun() {
    for (RunName run : List.of(
        new RunName(RunName.digest("other"), 1, 1, 0, "", Origin.WITHOUT_SOURCE),
        new RunName(RunName.digest("keepsTheToy()"), 2, 1, 0, "", Origin.WITHOUT_SOURCE))) {
      assertThatThrownBy(() -> Trial.replay(ToyTrial.class, run.toString()))
          .hasMessageContaining("no such run");
    }
  }
}
