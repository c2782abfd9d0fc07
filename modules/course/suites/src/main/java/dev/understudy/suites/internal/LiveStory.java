package dev.understudy.suites.internal;

import dev.understudy.cluster.Cluster;
import dev.understudy.coach.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.TestReporter;

/**
 * What happens to one cluster. It must hold in virtual time, and in real time under any delay.
 *
 * @param title the title of its picture
 * @param plot throws if a promise is broken, or if something does not happen
 */
public record LiveStory(String title, Consumer<LiveStage> plot) {
  /** A failure whose report has no class name before its words. */
  private static final class InWords extends AssertionError {
    private static final long serialVersionUID = 1;

    InWords(RuntimeException cause) {
      super(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), cause);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the judge reports this text
    public String toString() {
      return getMessage();
    }
  }

  /** Plays it in virtual time. It is told and drawn only if it fails. */
  public void rehearse(TestReporter reporter) {
    List<String> steps = new ArrayList<>();
    List<LiveStage> stages = new ArrayList<>();
    try {
      Trial.withSeeds(1, cluster -> {
        steps.clear();
        stages.add(0, new LiveStage(cluster, title + " (rehearsal)", steps::add));
        stages.get(0).play(this);
      });
    } catch (AssertionError failure) {
      steps.forEach(reporter::publishEntry);
      stages.stream().limit(1).forEach(last -> draw(last, reporter));
      throw failure;
    }
  }

  /** Plays it in real time, tells each step when it happens, and draws it as far as it gets. */
  public void playOnEventLoops(TestReporter reporter) {
    Cluster cluster = Cluster.local();
    LiveStage stage = new LiveStage(cluster, title, reporter::publishEntry);
    try (cluster) {
      stage.play(this);
    } catch (RuntimeException failure) {
      throw new InWords(failure);
    } finally {
      draw(stage, reporter);
    }
  }

  private static void draw(LiveStage stage, TestReporter reporter) {
    stage.picture().ifPresent(svg -> reporter.publishEntry("picture", svg));
  }
}
