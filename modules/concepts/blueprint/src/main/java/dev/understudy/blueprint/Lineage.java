package dev.understudy.blueprint;

import dev.understudy.backup.Link;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.replication.Entry;
import dev.understudy.storage.Command;
import java.util.List;

/**
 * The backup with which a member's data began. It is part of the data, so a member that copies them
 * from a peer gets it too.
 *
 * @param backup names the link, the record and the hash of the content; "" for {@link #NONE}
 * @param entries how many restore it
 */
record Lineage(String backup, long entries) {
  /** That of data that began empty, or that release 1.6.0 has restored. */
  static final Lineage NONE = new Lineage("", 0);

  /** The client of the first entry of a restored log. */
  static final String CLIENT = "(backup)";

  /** The request that begins a restored log. */
  Request first() {
    return new Request(CLIENT, entries, new Command.Get(backup));
  }

  /** That of a log that begins with these entries. */
  static Lineage of(List<Entry> log) {
    Request first = log.isEmpty() ? null : log.getFirst().request();
    return first != null && first.client().equals(CLIENT)
        ? new Lineage(first.command().key(), first.sequence())
        : NONE;
  }

  /** True if the data began with this link. */
  boolean isFrom(Link link) {
    return backup.startsWith(link.id() + " ");
  }

  boolean isBackup() {
    return !equals(NONE);
  }

  @Override
  public String toString() {
    return isBackup() ? "the backup " + backup : "no recorded backup";
  }
}
