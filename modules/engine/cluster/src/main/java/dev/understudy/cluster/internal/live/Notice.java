package dev.understudy.cluster.internal.live;

/**
 * Something that a live picture shows, and for which the trace has no kind of event.
 *
 * @param node the node to which it has happened; "" for the whole cluster
 * @param text a whole piece of news, such as "storage refuses a write of athens"
 */
public record Notice(long atNanos, Kind kind, String node, String text) {
  /** What has happened. */
  public enum Kind {
    BACKUP,
    RESTORED,
    /** A write was refused. */
    REFUSED,
    /** A write has replaced a newer one. */
    OVERWRITTEN,
    /** A log's entries or an accepted write were given up. */
    DROPPED,
    /** A lease has a new holder. */
    GRANTED
  }
}
