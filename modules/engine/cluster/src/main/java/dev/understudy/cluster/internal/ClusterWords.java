package dev.understudy.cluster.internal;

/** Words of outcomes, failures and events that other code looks for. Stored traces have them too. */
public final class ClusterWords {
  /** Precedes the time after which a client gave up. */
  public static final String NO_ANSWER = "no answer within ";

  /** Why an operation has no answer if its client has crashed or stopped. */
  public static final String CLIENT_STOPPED = "the client has stopped";

  /** Begins the text of a successful outcome. */
  public static final String OK = "ok(";

  /** Begins the text of an unknown outcome, in lower case. */
  public static final String UNKNOWN = "unknown";

  /** Separates an invariant from what was found instead. The playground's script repeats it. */
  public static final String BUT = " — but ";

  /** Begins the note of a node that an exception has stopped. */
  public static final String STOPS = "stops: ";

  /** Begins a note that a diagram draws as a lease. */
  public static final String LEASE_FOR = "lease for ";

  /** Precedes the reason why a message was dropped. */
  public static final String DROPPED = " dropped: ";

  /** Separates a role from its epoch. */
  public static final String OF_EPOCH = " of epoch ";

  /** The client that reads a cluster for a backup. A live picture shows the backup in its place. */
  public static final String BACKUP_CLIENT = "backup-job";

  private ClusterWords() {}
}
