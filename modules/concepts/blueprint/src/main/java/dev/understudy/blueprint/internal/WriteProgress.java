package dev.understudy.blueprint.internal;

import dev.understudy.activeactive.VersionVector;

/** A member of a blueprint, which tells how far it has got without copying its data. */
public interface WriteProgress {
  /** The writes that it has. With a leader, its committed entries count as those of one replica. */
  VersionVector writes();
}
