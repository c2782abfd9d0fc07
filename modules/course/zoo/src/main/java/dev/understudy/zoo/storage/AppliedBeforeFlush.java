package dev.understudy.zoo.storage;

import dev.understudy.storage.StoreTwin;
import dev.understudy.storage.WriteAheadLog;

/**
 * W7: applies a command when it is written, not when it is durable. Others can read data that a
 * crash then loses.
 */
public final class AppliedBeforeFlush implements StoreTwin {
  @Override
  public long mayApplyTo(WriteAheadLog log) {
    return log.lastLsn();
  }
}
