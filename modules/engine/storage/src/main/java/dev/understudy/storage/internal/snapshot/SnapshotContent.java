package dev.understudy.storage.internal.snapshot;

import dev.understudy.storage.internal.format.FieldWriter;
import dev.understudy.storage.internal.format.StateHash;

/** The content of a snapshot, which is read once while its owner continues. */
public interface SnapshotContent {

  /** Writes the next entry and adds it to the fingerprint. Returns false after the last one. */
  boolean writeNext(FieldWriter fields, StateHash hash);
}
