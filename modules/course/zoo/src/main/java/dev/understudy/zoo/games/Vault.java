package dev.understudy.zoo.games;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import java.util.List;

/** Keeps the backups of one {@link BackedUpServer}, joined to one log. */
final class Vault extends Node {
  static final String NAME = "vault";

  /** An incremental backup: the entries after this index. */
  record Backup(long after, List<Request> entries) {}

  /** Answers a backup with the last index that the vault has. */
  record Stored(long index) {}

  /** Asks for a backup of the whole log. */
  record Restore() {}

  /** A log, of which the first {@code committed} entries are on the node's disk. */
  record State(List<Request> log, long committed) {}

  private Log<Request> log; // durable

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Backup.class, this::onBackup)
        .on(Restore.class, (server, restore) -> reply(new Backup(0, log.entries())));
  }

  @Override
  protected void onStart() {
    log = openLog(Request.class);
  }

  private void onBackup(String server, Backup backup) {
    if (backup.after() <= log.lastIndex()) { // otherwise a link of the chain is missing
      backup.entries().stream().skip(log.lastIndex() - backup.after()).forEach(log::append);
    }
    reply(new Stored(log.lastIndex()));
  }

  @Override
  public State state() {
    return new State(log.entries(), log.lastIndex());
  }
}
