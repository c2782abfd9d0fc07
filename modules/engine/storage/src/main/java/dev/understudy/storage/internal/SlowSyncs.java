package dev.understudy.storage.internal;

import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/** The syncs in progress on a {@link SimulatedDisk}, which end only on request. */
public final class SlowSyncs {
  private final List<Promise<Void>> syncs = new ArrayList<>(); // oldest first

  /** The delay of one more sync, for the disk. */
  public Future<Void> delay() {
    syncs.add(Promise.promise());
    return syncs.get(syncs.size() - 1).future();
  }

  /** How many are in progress. */
  public int count() {
    return syncs.size();
  }

  /** Ends one that is in progress; 0 is the oldest. */
  public void end(int which) {
    syncs.remove(which).complete();
  }

  /** Ends all, including those that are requested as a result. */
  public void endAll() {
    while (!syncs.isEmpty()) {
      end(0);
    }
  }

  /** Ends the oldest ones until this work is complete, and returns its result. */
  public <T> T finish(Future<T> work) {
    while (!work.isComplete()) {
      end(0);
    }
    if (work.failed()) {
      throw new AssertionError(work.cause());
    }
    return work.result();
  }

  /** After a crash, those in progress never end. */
  public void clear() {
    syncs.clear();
  }
}
