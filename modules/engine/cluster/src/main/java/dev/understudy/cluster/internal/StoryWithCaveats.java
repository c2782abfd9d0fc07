package dev.understudy.cluster.internal;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.protocol.DesignWeakness;
import java.util.Optional;

/** A story with what is known about it before it is played. */
public record StoryWithCaveats(
    Scenario.Story story, Optional<String> whyVirtualTime, Optional<DesignWeakness> harm)
    implements Scenario.Story {
  /** The story of this scenario, with the marks that it has. */
  public static StoryWithCaveats of(Scenario scenario) {
    return scenario.story() instanceof StoryWithCaveats marked
        ? marked
        : new StoryWithCaveats(scenario.story(), Optional.empty(), Optional.empty());
  }

  /** A copy that needs virtual time for this reason. */
  public StoryWithCaveats onlyInVirtualTime(String reason) {
    return new StoryWithCaveats(story, Optional.of(reason), harm);
  }

  /** A copy that shows this harm. */
  public StoryWithCaveats showing(DesignWeakness shown) {
    return new StoryWithCaveats(story, whyVirtualTime, Optional.of(shown));
  }

  @Override
  public Scenario.Verdict play(Cluster cluster) {
    return story.play(cluster);
  }
}
