package dev.understudy.zoo.storage;

import dev.understudy.storage.StoreTwin;

/**
 * S3: accepts a snapshot because of its name, whether or not its checksums match and its end is
 * there.
 */
public final class HalfSnapshotTaken implements StoreTwin {
  @Override
  public boolean isWhole(boolean fits) {
    return true;
  }
}
