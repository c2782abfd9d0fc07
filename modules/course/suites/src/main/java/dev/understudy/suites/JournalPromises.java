package dev.understudy.suites;

/** The promises of a journal, in words. */
final class JournalPromises {
  static final String COMES_BACK =
      "W1 recovery returns the records in order, including all that were acknowledged";
  static final String MIDDLE =
      "W2 damage to records that a later one vouches for is refused, and the disk stays as it is";
  static final String TAIL = "W2 a torn tail of unacknowledged records is truncated";
  static final String WAITS = "W4 a flush waits for a sync that was requested after the append";
  static final String DIRECTORY = "W4 a new file is durable after a sync of its directory";
  static final String FINAL = "W5 after a failed sync nothing is acknowledged";
  static final String AGAIN = "W6 recovered records are durable: another recovery returns the same";
  static final String LIVE = "L when the disk has finished its work, the journal answers";

  private JournalPromises() {}
}
