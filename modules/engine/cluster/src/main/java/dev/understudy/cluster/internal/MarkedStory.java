package dev.understudy.cluster.internal;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.protocol.Harm;
import java.util.Optional;

/** A story with what is known about it before it is played. */
public record MarkedStory(
    Scenario.Story story, Optional<String> whyVirtualTime, Optional<Harm> harm)
    implements Scenario.Story {
  /** The story of this scenario, with the marks that it has. */
  public static MarkedStory of(Scenario scenario) {
    return scenario.story() instanceof MarkedStory marked
        ? marked
        : new MarkedStory(scenario.story(), Optional.empty(), Optional.empty());
  }

  /** A copy that needs virtual time for this reason. */
  public MarkedStory onlyInVirtualTime(String reason) {
    return new MarkedStory(story, Optional.of(reason), harm);
  }

  /** A copy that shows this harm. */
  public MarkedStory showing(Harm shown) {
    return new MarkedStory(story, whyVirtualTime, Optional.of(shown));
  }

  @Override
  public Scenario.Verdict play(Cluster cluster) {
    return story.play(cluster);
  }
}
