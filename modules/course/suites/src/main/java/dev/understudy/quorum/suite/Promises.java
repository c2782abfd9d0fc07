package dev.understudy.quorum.suite;

/** The promises about reads and writes, in words. */
final class Promises {
  static final String NEWEST = "K1 a read returns the newest of the copies of R owners";
  static final String ASKS_R = "K1 a read waits for the answers of R owners";
  static final String NEVER_BACK = "K1 no read returns an older value than an earlier read";
  static final String ON_W = "K1 an acknowledged write is on the disks of W owners";
  static final String LATER_WINS =
      "K1 a write is newer than all writes acknowledged before it began";
  static final String ONE_VERSION = "K2 a write has one version, however often its client retries";
  static final String LIVE = "L a client gets an answer while enough owners work";
  static final String NO_RESULT = "K1 the result of a write is null";
  static final String ONE_ROUND =
      "L a read stores nothing if W owners have the newest version, or there is none";
  static final String AGREED = "K2 a write surveys R owners, and W owners consent to its version";
  static final String UNIQUE =
      "K2 a new version has a higher counter, and names its client and request";

  private Promises() {}
}
