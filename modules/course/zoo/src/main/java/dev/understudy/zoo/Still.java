package dev.understudy.zoo;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;

/** A node that does nothing, for subjects that need none. */
final class Still extends Node {
  /** No state. */
  record State() {}

  /** Its messages, of which there are none. */
  sealed interface Silence {
    /** Never sent. */
    record Nothing() implements Silence {}
  }

  /** Records an action in the trace, so that a picture shows it. */
  void watch(String done) {
    begin(promise -> trace(done));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Silence.class).answers(Silence.Nothing.class);
  }

  @Override
  public State state() {
    return new State();
  }
}
