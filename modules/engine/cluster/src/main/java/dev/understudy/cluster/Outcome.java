package dev.understudy.cluster;

import dev.understudy.cluster.internal.OutcomeText;

/**
 * What a client knows about an operation: it happened, it did not happen, or neither is certain.
 * The third case is normal in a distributed system: the request or its answer was lost, and the
 * client cannot tell which.
 *
 * @param <T> the type of the result
 */
public sealed interface Outcome<T> {

  /** It happened, with this result (which may be null). */
  record Ok<T>(T value) implements Outcome<T> {
    @Override
    public String toString() {
      return OutcomeText.ok(value);
    }
  }

  /** It did not happen and never will. */
  record Fail<T>(String reason) implements Outcome<T> {
    @Override
    public String toString() {
      return OutcomeText.fail(reason);
    }
  }

  /** It may have happened, or may still happen. */
  record Unknown<T>(String reason) implements Outcome<T> {
    @Override
    public String toString() {
      return OutcomeText.unknown(reason);
    }
  }

  /** It happened. */
  static <T> Outcome<T> ok(T value) {
    return new Ok<>(value);
  }

  /** It did not happen and never will. */
  static <T> Outcome<T> fail(String reason) {
    return new Fail<>(reason);
  }

  /** It may have happened, or may still happen. */
  static <T> Outcome<T> unknown(String reason) {
    return new Unknown<>(reason);
  }

  /** True if it is known to have happened. */
  default boolean isOk() {
    return this instanceof Ok;
  }

  /** The same outcome, with its result cast to this type. */
  default <A> Outcome<A> as(Class<A> type) {
    if (this instanceof Ok<T> ok) {
      return ok(type.cast(ok.value()));
    }
    return this instanceof Fail<T> fail
        ? fail(fail.reason())
        : unknown(((Unknown<T>) this).reason());
  }
}
