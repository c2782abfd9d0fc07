package dev.understudy.cluster.internal.journal;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * The rules for snapshots of a journal, one per method, so that a broken twin can omit exactly one.
 */
public interface WalRules {
  /** All of them. */
  WalRules KEPT = new WalRules() {};

  /**
   * S1: the saved states were in the removed part of the journal, so the snapshot must contain
   * them.
   */
  default List<Buffer> statesInSnapshot(List<Buffer> states) {
    return states;
  }

  /**
   * S1: entries after the compacted ones were written before the snapshot, so it must contain them.
   */
  default List<Buffer> entriesInSnapshot(List<Buffer> entries) {
    return entries;
  }

  /** S1: staged records were written before the snapshot, so it must contain them. */
  default List<Buffer> stagedInSnapshot(List<Buffer> staged) {
    return staged;
  }
}
