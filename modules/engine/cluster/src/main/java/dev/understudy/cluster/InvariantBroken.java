package dev.understudy.cluster;

import dev.understudy.cluster.internal.PromiseText;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A node is in a state that must never occur. The message names the invariant and what was found
 * instead.
 */
public final class InvariantBroken extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The number or name of the invariant, and its text. */
  private final String invariant;

  /** What it is about. */
  private Topic[] topics = {};

  /**
   * Reports a broken invariant.
   *
   * @param invariant its number and text, "R4 a follower's log is a prefix of its leader's"
   * @param found what was found instead
   */
  public InvariantBroken(String invariant, String found) {
    super(PromiseText.message(invariant, found));
    this.invariant = invariant;
  }

  /** The number or name of the invariant and its text, without what was found. */
  public String invariant() {
    return invariant;
  }

  /**
   * Adds what it is about, and returns this exception. Each thing is a {@link Topic}, a thing for
   * {@link Topic#of}, or a collection of such; null is ignored.
   */
  public InvariantBroken about(Object... things) {
    topics = Stream.concat(Stream.of(topics), Stream.of(things))
        .flatMap(thing -> thing instanceof Collection<?> many ? many.stream() : Stream.of(thing))
        .filter(Objects::nonNull)
        .map(Topic::of)
        .distinct()
        .toArray(Topic[]::new);
    return this;
  }

  /** What it is about; empty if nobody has said so. */
  public List<Topic> topics() {
    return List.of(topics);
  }

  /** Throws unless the condition holds. */
  public static void unless(boolean holds, String invariant, String found) {
    if (!holds) {
      throw new InvariantBroken(invariant, found);
    }
  }

  /**
   * Throws unless the condition holds. Use it if the text for {@code found} is expensive to create.
   */
  public static void unless(boolean holds, String invariant, Supplier<String> found) {
    if (!holds) {
      throw new InvariantBroken(invariant, found.get());
    }
  }

  /** Throws unless the condition holds, with what it is {@link #about}. */
  public static void unless(
      boolean holds, String invariant, Supplier<String> found, Object... about) {
    if (!holds) {
      throw new InvariantBroken(invariant, found.get()).about(about);
    }
  }
}
