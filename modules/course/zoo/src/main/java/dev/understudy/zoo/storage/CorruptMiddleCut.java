package dev.understudy.zoo.storage;

import dev.understudy.storage.JournalTwin;

/** Z16, second half: recovery truncates at any damage, even in acknowledged records. */
public final class CorruptMiddleCut implements JournalTwin {
  @Override
  public boolean mayCut(long firstDamagedLsn, long highestDurableMark) {
    return true;
  }
}
