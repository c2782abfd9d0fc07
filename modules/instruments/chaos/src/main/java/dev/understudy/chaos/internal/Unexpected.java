package dev.understudy.chaos.internal;

import dev.understudy.cluster.InvariantBroken;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells an exception that nobody expected from one that reports a broken invariant. */
public final class Unexpected {
  private Unexpected() {}

  /** The root cause of what a run has thrown; empty if an invariant was broken. */
  public static Optional<Throwable> in(Throwable thrown) {
    List<Throwable> causes =
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).toList();
    return causes.stream().anyMatch(InvariantBroken.class::isInstance)
        ? Optional.empty()
        : Optional.of(causes.get(causes.size() - 1));
  }
}
