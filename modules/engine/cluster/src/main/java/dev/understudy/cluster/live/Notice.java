package dev.understudy.cluster.live;

/**
 * Something that a live picture shows, and for which the trace has no kind of event.
 *
 * @param node the node to which it has happened; "" for the whole cluster
 * @param label for its mark in that node's row, such as "overwritten" or whom the node serves
 * @param text a whole piece of news, such as "athens overwrites newer data in storage"
 */
public record Notice(long atNanos, Kind kind, String node, String label, String text) {
  /** What has happened. */
  public enum Kind {
    BACKUP,
    RESTORED,
    /** A storage has accepted a write of the latest epoch. */
    WRITTEN,
    /** A write was refused. */
    REFUSED,
    /** A write has replaced a newer one. */
    OVERWRITTEN,
    /** A log's entries or an accepted write were given up. */
    DROPPED,
    /** A lease has a new holder. */
    GRANTED,
    /** A lease has run out. This is told later than it happened. */
    EXPIRED
  }
}
