package dev.understudy.cluster.internal.journal;

import java.util.random.RandomGenerator;

class AttachedJournalLawsTest extends WalJournalLawsTest {
  @Override
  Journal newJournal(RandomGenerator chance) {
    return new AttachedJournal(super.newJournal(chance));
  }
}
