package dev.understudy.chaos.hunt;

import dev.understudy.chaos.Failure;

/**
 * A broken promise that was found.
 *
 * @param seed the seed that found it
 * @param failure the shrunk run with its report
 */
public record Finding(long seed, Failure failure) {
  /** The number of steps of the smallest run. */
  public int steps() {
    return failure.schedule().steps().size();
  }
}
