package dev.understudy.cluster.internal.journal;

class MemoryJournalTest extends JournalContract {
  @Override
  Journal newJournal() {
    return new MemoryJournal();
  }
}
