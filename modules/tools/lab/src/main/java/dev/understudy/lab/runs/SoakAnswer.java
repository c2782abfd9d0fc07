package dev.understudy.lab.runs;

import dev.understudy.lab.cli.Judgement;
import dev.understudy.zoo.soak.SoakFigures;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The figures of a soak, and its verdict. The figures alone do not know how much was asked for.
 *
 * @param shortfall why the soak did less than was asked for; empty if it did all
 */
record SoakAnswer(SoakFigures figures, Duration wall, Optional<String> shortfall) {
  Judgement judgement() {
    return Judgement.of(
        broken() > 0,
        shortfall.isEmpty() && figures.undecided() == 0 && figures.neverSeen().isEmpty());
  }

  String text() {
    return figures.text(wall) + judgement().line(reason());
  }

  ObjectNode json() {
    return figures
        .json(wall)
        .put("holds", judgement() == Judgement.HOLDS)
        .put("verdict", judgement().json());
  }

  private String reason() {
    String worlds = figures.worlds() + " worlds";
    if (broken() > 0) {
      return broken() + " of " + worlds + " broke a promise";
    } else if (figures.undecided() > 0) {
      return "the checker gave up on " + figures.undecided() + " of " + worlds;
    } else if (shortfall.isEmpty() && !figures.neverSeen().isEmpty()) {
      return worlds + " broke no promise, but an event that they should test never happened: give"
          + " more --seeds";
    }
    return shortfall.map(why -> why + "; until then ").orElse("") + worlds + " broke no promise";
  }

  private long broken() {
    return figures.failures().size() - figures.undecided();
  }
}
