package dev.understudy.zoo.coordination;

import dev.understudy.coordination.CoordinationNode;
import dev.understudy.coordination.WatchMessage.Watch;
import dev.understudy.zoo.coordination.chaos.LockSubject;

/** Tells a client of what changes after its watch has arrived, not since the last one. */
public final class WatchesFromNow extends CoordinationNode {
  /** A node as {@link LockSubject} makes them. */
  public WatchesFromNow() {
    super(LockSubject.ELECTION_TIMEOUT);
  }

  @Override
  protected void onWatch(String client, Watch watch) {
    super.onWatch(client, new Watch(watch.id(), watch.prefix(), lastRevision()));
  }
}
