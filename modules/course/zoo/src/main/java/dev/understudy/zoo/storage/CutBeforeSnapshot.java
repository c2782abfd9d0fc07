package dev.understudy.zoo.storage;

import dev.understudy.storage.SnapshotFile;
import dev.understudy.storage.StoreTwin;
import java.util.List;

/** S2: truncates the journal before the snapshot that replaces it is written. */
public final class CutBeforeSnapshot implements StoreTwin {
  @Override
  public long mayCutTo(List<SnapshotFile> whole, long applied) {
    return applied;
  }
}
