package dev.understudy.replica;

import dev.understudy.replication.Mode;

/** A replica whose log has this maximum length. */
final class Bounded extends Replica {
  private final LogBounds bounds;

  Bounded(Mode mode, LogBounds bounds) {
    super(mode);
    this.bounds = bounds;
  }

  @Override
  protected LogBounds logBounds() {
    return bounds;
  }
}
