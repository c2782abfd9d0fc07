package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.internal.format.FieldReader;
import dev.understudy.storage.internal.format.StateHash;

/** Receives the entries of a snapshot, and builds the state from them. */
public interface SnapshotTarget<S> {

  /**
   * Reads an entry of this kind and adds it to the fingerprint.
   *
   * @throws IllegalArgumentException if such an entry is not allowed here
   */
  void take(int kind, FieldReader fields, StateHash hash);

  /** The state from all entries so far. */
  S state();
}
