package dev.understudy.replica;

/**
 * Limits for the log of a replica and for the transfer of snapshots.
 *
 * @param mostEntries a snapshot is taken when the log has more entries than this, and more than the
 *     last snapshot had parts; so snapshots cost no more than the writes between them
 * @param kept the minimum number of entries that stay in the log after a snapshot, so that a
 *     follower that was away briefly can catch up from the log
 * @param mostCharacters the approximate number of characters in a chunk of a snapshot
 * @param mostUnderWay the maximum number of chunks under way to one follower
 */
public record LogBounds(int mostEntries, int kept, int mostCharacters, int mostUnderWay) {
  /** 65,536 entries, of which 8,192 stay; 4 chunks of 65,536 characters. */
  public static final LogBounds DEFAULT = new LogBounds(1 << 16, 1 << 13, 1 << 16, 4);

  /** Refuses what nothing could be handed over with. */
  public LogBounds {
    if (mostEntries < 1 || kept < 0 || mostCharacters < 1 || mostUnderWay < 1) {
      throw new IllegalArgumentException("a log of at most " + mostEntries + " entries, " + kept
          + " of them kept, chunks of " + mostCharacters + " characters, " + mostUnderWay
          + " under way: give 0 or more to be kept, and 1 or more of the others");
    }
  }
}
