package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Catastrophe;
import dev.understudy.blueprint.BlueprintDrill.Failure;

/** What {@code --failure} can name: the drill's failures and its catastrophes. */
enum FailureKind {
  CRASH,
  PARTITION,
  PAUSE,
  SKEW,
  MACHINE_LOST,
  SITE_LOST,
  BAD_DELETE;

  boolean isCatastrophe() {
    return this == MACHINE_LOST || this == SITE_LOST || this == BAD_DELETE;
  }

  BlueprintDrill drill(Blueprint design) {
    return isCatastrophe()
        ? BlueprintDrill.of(design, Catastrophe.valueOf(name()))
        : BlueprintDrill.of(design, Failure.valueOf(name()));
  }
}
