package dev.understudy.cluster;

import dev.understudy.cluster.internal.OutcomeText;
import dev.understudy.forms.internal.NotStored;
import java.util.Objects;

/**
 * What a client knows about an operation: it happened, it did not happen, or neither is certain.
 * The third case is normal in a distributed system: the request or its answer was lost, and the
 * client cannot tell which.
 *
 * <p>Unless it is {@link Ok}, it has a reason for people, and a {@link Cause} for the program that made
 * the call. Switch on the cause, and do not search the reason. The cause is not printed or compared.
 * A node's disk keeps it. A message to another process, a codec, and the commands, results and
 * snapshots of a state machine have {@link Cause#OTHER} instead: there, give it a field of its own.
 *
 * @param <T> the type of the result
 */
public sealed interface Outcome<T> {

  /** Why an operation has failed, or why its outcome is unknown. */
  enum Cause {
    /** It has succeeded. */
    NONE,
    /** No answer came before the deadline. */
    TIMEOUT,
    /** Other operations were in its way, so it was not executed. Retry later. */
    OVERLOADED,
    /** The client has crashed or stopped. */
    STOPPED,
    /** The node of a {@link Resident} does not lead. */
    NOT_LEADER,
    /** The cluster or its state machine does not take this request. */
    REJECTED,
    /** A member is full. */
    NO_ROOM,
    /** The member cannot take the write's causal context, or needs one. */
    CONTEXT_REFUSED,
    /** The causal context is damaged, or belongs to another key or cluster. */
    CONTEXT_DAMAGED,
    /** Every replica lags more than the reader allows. */
    TOO_STALE,
    /** The replica does not hold what the reader has seen. */
    LOST,
    /** The replica cannot tell whether it holds what the reader has seen. */
    MAYBE_LOST,
    /** None of these; see the reason. */
    OTHER
  }

  /** It happened, with this result (which may be null). */
  record Ok<T>(T value) implements Outcome<T> {
    @Override
    public String toString() {
      return OutcomeText.ok(value);
    }
  }

  /** It did not happen and never will. */
  record Fail<T>(@NotStored Cause cause, String reason) implements Outcome<T> {
    /** Creates one with the cause {@link Cause#OTHER}. */
    public Fail(String reason) {
      this(Cause.OTHER, reason);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Fail<?> that && Objects.equals(reason, that.reason);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(reason);
    }

    @Override
    public String toString() {
      return OutcomeText.fail(reason);
    }
  }

  /** It may have happened, or may still happen. */
  record Unknown<T>(@NotStored Cause cause, String reason) implements Outcome<T> {
    /** Creates one with the cause {@link Cause#OTHER}. */
    public Unknown(String reason) {
      this(Cause.OTHER, reason);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Unknown<?> that && Objects.equals(reason, that.reason);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(reason);
    }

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

  /** The same, with a cause. */
  static <T> Outcome<T> fail(Cause cause, String reason) {
    return new Fail<>(cause, reason);
  }

  /** It may have happened, or may still happen. */
  static <T> Outcome<T> unknown(String reason) {
    return new Unknown<>(reason);
  }

  /** The same, with a cause. */
  static <T> Outcome<T> unknown(Cause cause, String reason) {
    return new Unknown<>(cause, reason);
  }

  /** True if it is known to have happened. */
  default boolean isOk() {
    return this instanceof Ok;
  }

  /** Why it has failed or is unknown; {@link Cause#NONE} if it is ok. */
  default Cause cause() {
    return Cause.NONE;
  }

  /** The same outcome, with its result cast to this type. */
  default <A> Outcome<A> as(Class<A> type) {
    if (this instanceof Ok<T> ok) {
      return ok(type.cast(ok.value()));
    } else if (this instanceof Fail<T> fail) {
      return fail(fail.cause(), fail.reason());
    }
    Unknown<T> unknown = (Unknown<T>) this;
    return unknown(unknown.cause(), unknown.reason());
  }
}
