package dev.understudy.cluster.internal;

import dev.understudy.cluster.InvariantBroken;
import java.util.ConcurrentModificationException;
import java.util.List;

/** The exceptions that count as a bug, and never as an answer that a program gives on purpose. */
public final class Bugs {
  private static final List<Class<? extends Throwable>> ALL = List.of(
      Error.class,
      InvariantBroken.class,
      NullPointerException.class,
      IndexOutOfBoundsException.class,
      ClassCastException.class,
      ArithmeticException.class,
      UnsupportedOperationException.class,
      ConcurrentModificationException.class);

  private Bugs() {}

  /** True for one of them, and for its subclasses. */
  public static boolean include(Class<?> thrown) {
    return ALL.stream().anyMatch(bug -> bug.isAssignableFrom(thrown));
  }
}
