package dev.understudy.replication.reads.internal;

/** Words of a failed read that scenarios and chaos tests look for. */
public final class ReadWords {
  /** Begins the reason if the replica lags more than the reader allows. */
  public static final String TOO_STALE = "too stale: ";

  /** Begins the reason if the replica does not hold what the reader has seen. */
  public static final String LOST = "lost: ";

  /** Marks a loss that is not certain. */
  public static final String MAY_BE_GONE = " may be gone";

  private ReadWords() {}
}
