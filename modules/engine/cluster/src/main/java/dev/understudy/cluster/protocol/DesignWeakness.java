package dev.understudy.cluster.protocol;

import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.internal.StoryWithCaveats;
import java.util.Optional;

/** What goes wrong on purpose in a scenario whose promise holds. */
public enum DesignWeakness {
  LOSS("LOSE ACKNOWLEDGED WRITES"),
  DAMAGE("DAMAGE DATA"),
  STALE_READ("RETURN STALE DATA"),
  TWO_LEADERS("have TWO LEADERS AT ONCE"),
  OUTAGE("STOP SERVING");

  private final String words;

  DesignWeakness(String words) {
    this.words = words;
  }

  /** The harm that this scenario shows. */
  public static Optional<DesignWeakness> of(Scenario scenario) {
    return StoryWithCaveats.of(scenario).harm();
  }

  /** The scenario, marked as one that shows this harm. */
  public Scenario shownBy(Scenario scenario) {
    return new Scenario(
        scenario.name(), scenario.moral(), StoryWithCaveats.of(scenario).showing(this));
  }

  /** What the design can do, as in "a design that can STOP SERVING". */
  public String words() {
    return words;
  }
}
