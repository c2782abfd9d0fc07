package dev.understudy.activeactive.scenario;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.ConflictStrategy.Merge;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import java.util.Locale;

/** The strategies that are compared. */
public enum Strategy {
  WALL_CLOCK,
  HYBRID_CLOCK,
  SIBLINGS,
  MERGE;

  /** The conflict strategy of the nodes. */
  public ConflictStrategy rule() {
    return switch (this) {
      case WALL_CLOCK -> LastWriterWins.BY_WALL_CLOCK;
      case HYBRID_CLOCK -> LastWriterWins.BY_HYBRID_CLOCK;
      case SIBLINGS -> new Siblings();
      case MERGE -> new Merge(Shopper::union);
    };
  }

  /** True if clocks decide which write is the last one. */
  public boolean usesClocks() {
    return this == WALL_CLOCK || this == HYBRID_CLOCK;
  }

  /** Its name in tables: "wall-clock". */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
