package dev.understudy.cluster;

import dev.understudy.cluster.internal.StoryWithCaveats;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.sim.SimulationFailure;
import java.util.Optional;

/**
 * A story about a cluster that can be played with any seed.
 *
 * @param name its name on the command line, in lower case with hyphens
 * @param moral a summary of what it shows, in one sentence
 * @param story what happens
 */
public record Scenario(String name, String moral, Story story) {
  /** Lets things happen in a cluster, and checks the promise that the scenario is about. */
  @FunctionalInterface
  public interface Story {
    /** Plays the story in a fresh cluster. */
    Verdict play(Cluster cluster);
  }

  /**
   * Whether the promise held.
   *
   * @param holds whether it held
   * @param seen what was observed, in one line with figures
   */
  public record Verdict(boolean holds, String seen) {}

  /**
   * The result of playing a scenario.
   *
   * @param verdict whether the promise held
   * @param trace everything that happened
   */
  public record Run(Verdict verdict, Trace trace) {}

  /** This scenario, marked as one that real time cannot show. The reason follows "because". */
  public Scenario onlyInVirtualTime(String reason) {
    return new Scenario(
        name, moral, StoryWithCaveats.of(this).onlyInVirtualTime(Require.given("reason", reason)));
  }

  /** Why this scenario needs virtual time; empty if it also plays on {@link Cluster#local()}. */
  public Optional<String> whyVirtualTime() {
    return StoryWithCaveats.of(this).whyVirtualTime();
  }

  /** Plays this scenario in virtual time; the same seed gives the same run. */
  public Run run(long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      Verdict verdict;
      try {
        verdict = story.play(cluster);
      } catch (InvariantBroken | SimulationFailure broken) {
        verdict = new Verdict(false, broken.getMessage());
      }
      return new Run(verdict, cluster.trace());
    }
  }
}
