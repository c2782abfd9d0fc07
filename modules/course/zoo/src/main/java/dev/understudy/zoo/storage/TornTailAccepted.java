package dev.understudy.zoo.storage;

import dev.understudy.storage.JournalTwin;

/** Z16, first half: accepts a record whose payload does not match its checksum. */
public final class TornTailAccepted implements JournalTwin {
  @Override
  public boolean isIntact(boolean payloadMatches) {
    return true;
  }
}
