package dev.understudy.replication.internal;

/** Words of a replica's notes that other modules look for. */
public final class ReplicaWords {
  /** Precedes the in-sync replicas. */
  public static final String IN_SYNC = "in sync are ";

  /** Begins the note that a lag alarm rings or is over. */
  public static final String LAG_ALARM = "lag alarm";

  private ReplicaWords() {}
}
