package dev.understudy.benchmarks.harness;

import java.util.function.Consumer;

/** A replicated system with a leader that accepts writes. */
public interface Replicated extends AutoCloseable {
  /** Runs an action on the leader's event loop. */
  void onLeader(Runnable action);

  /**
   * Begins a write. Call this on the leader's event loop. {@code over} is called there with null
   * when the write is acknowledged, or with the reason if it fails.
   */
  void write(Consumer<Throwable> over);

  @Override
  void close();
}
