package dev.understudy.crdt.suite;

import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The types under test, as the suite uses them. Each change returns a new value. */
public interface OnTrial {
  /** A replica changes a value. */
  @FunctionalInterface
  interface Change<S, A> {
    /** Returns the changed value. */
    S apply(S value, String replica, A argument);
  }

  /** A counter that goes up and down. */
  record Counter<S>(
      S zero, ToLongFunction<S> value, Change<S, Long> add, BinaryOperator<S> merge) {}

  /** A set of items, to which an item can be added again after it was removed. */
  record Basket<S>(
      S empty,
      Function<S, Set<String>> items,
      Change<S, String> add,
      BiFunction<S, String, S> remove,
      BinaryOperator<S> merge) {}
}
