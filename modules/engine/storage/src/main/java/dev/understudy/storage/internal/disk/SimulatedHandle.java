package dev.understudy.storage.internal.disk;

import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncFailedException;

/** The state of an open file or directory in a {@link SimulatedDisk}, whose lock guards it. */
public final class SimulatedHandle {
  private final String name;
  private final long incarnation;
  private SyncFailedException failure; // volatile: opening the file again resets it

  public SimulatedHandle(String name, long incarnation) {
    this.name = name;
    this.incarnation = incarnation;
  }

  public String name() {
    return name;
  }

  /** The number of crashes of the disk before this was opened. */
  public long incarnation() {
    return incarnation;
  }

  /** The failure of the first sync that failed, or null. */
  public SyncFailedException failure() {
    return failure;
  }

  public void syncFailed() {
    failure = new SyncFailedException(name, null);
  }

  public void checkHealthy() {
    if (failure != null) {
      throw failure;
    }
  }
}
