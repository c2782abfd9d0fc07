package dev.understudy.crdt.suite;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.protocol.ImmutableRecord;
import dev.understudy.forms.internal.NotStored;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Has a value under test, and sends it to all peers, again and again. */
final class Replica<S, E> extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  /** Judges a value. */
  @FunctionalInterface
  interface Judge<S, E> {
    /** Throws if this value is not the result of the changes that have reached the replica. */
    void judge(String replica, S value, Known<E> known);
  }

  /**
   * A value, the changes that it must include, and the hash that it had at first. The learner chooses
   * the value's type, so it is neither encoded nor copied, and reaches only the nodes of this JVM.
   */
  record Copy<S, E>(@NotStored S value, @NotStored Known<E> known, int hash)
      implements ImmutableRecord {
    Copy(S value, Known<E> known) {
      this(value, known, Objects.hashCode(value));
    }

    @Override
    public String toString() {
      return String.valueOf(value); // in a failure, the learner's value is what matters
    }
  }

  private final BinaryOperator<S> merge;
  private final Judge<S, E> judge;

  // Kept by the suite, which passes it to the next node with this name after a crash.
  private Copy<S, E> copy;

  Replica(Copy<S, E> copy, BinaryOperator<S> merge, Judge<S, E> judge) {
    this.copy = copy;
    this.merge = merge;
    this.judge = judge;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Copy.class).on(Copy.class, this::onCopy);
  }

  @Override
  protected void onStart() {
    share();
  }

  private void share() {
    peers().forEach(peer -> send(peer, copy));
    setTimer("share", INTERVAL, this::share);
  }

  @SuppressWarnings("unchecked") // all nodes have values of one type
  private void onCopy(String peer, Copy<?, ?> message) {
    Copy<S, E> other = (Copy<S, E>) message;
    become(merge.apply(copy.value(), other.value()), copy.known().merge(other.known()));
    expectUnchanged(other);
  }

  /** Merges a value that a peer has, or once had. */
  Future<Void> receive(Copy<S, E> other) {
    return change(
        "merges " + other,
        value -> merge.apply(value, other.value()),
        known -> known.merge(other.known()));
  }

  /** Changes the value and the record of known changes. {@code words} describes the change. */
  Future<Void> change(String words, UnaryOperator<S> change, UnaryOperator<Known<E>> known) {
    return begin(promise -> {
      trace(words);
      become(change.apply(copy.value()), known.apply(copy.known()));
      promise.complete();
    });
  }

  private void become(S value, Known<E> known) {
    expectUnchanged(copy);
    copy = new Copy<>(value, known);
    judge.judge(self(), value, known);
  }

  private static void expectUnchanged(Copy<?, ?> old) {
    InvariantBroken.unless(
        Objects.hashCode(old.value()) == old.hash(),
        "a method returns a new value and leaves the old one as it is",
        () -> "an old value was changed to " + old);
  }

  @Override
  public Copy<S, E> state() {
    return copy;
  }
}
