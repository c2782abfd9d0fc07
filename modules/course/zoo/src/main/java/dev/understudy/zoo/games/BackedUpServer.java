package dev.understudy.zoo.games;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.zoo.games.BackupGame.Durability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A single server with backups. Module backup copies files between disks; this node sends messages
 * instead, so that a backup can be seen on its way, and cut off.
 */
final class BackedUpServer extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Durability durability;

  // Durable.
  private Log<Request> journal; // not called log, which a view would show instead of the entries

  // Volatile.
  private final List<Request> entries = new ArrayList<>(); // the journal, and what is not yet in it
  private final ExactlyOnceStore store = new ExactlyOnceStore();
  private int applied;
  private long backedUp; // as far as the vault has confirmed it
  private boolean isRestoring;

  BackedUpServer(Durability durability) {
    this.durability = durability;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .on(
            Vault.Stored.class,
            (vault, stored) -> backedUp = Math.min(stored.index(), journal.lastIndex()))
        .on(Vault.Backup.class, this::onRestored);
  }

  @Override
  protected void onStart() {
    journal = openLog(Request.class);
    entries.addAll(journal.entries());
    isRestoring = entries.isEmpty() && disk() > 1;
    traceRole(isRestoring ? "restoring" : "primary", 0);
    onInterval();
  }

  private void onInterval() {
    if (isRestoring) {
      send(Vault.NAME, new Vault.Restore());
    } else {
      backUp();
    }
    setTimer("backup", INTERVAL, this::onInterval);
  }

  private void onRestored(String vault, Vault.Backup backup) {
    if (isRestoring) {
      isRestoring = false;
      entries.addAll(backup.entries());
      writeToDisk();
      traceRole("primary", 0);
    }
  }

  private void onRequest(String client, Request request) {
    if (!isRestoring) {
      entries.add(request);
      if (durability == Durability.DISK) {
        writeToDisk();
      } else if (durability == Durability.VAULT) {
        backUp();
      }
    }
  }

  /** Answers the latest request only: the client has stopped waiting for the others. */
  @Override
  protected void endOfTurn() {
    while (applied < (durability == Durability.VAULT ? backedUp : entries.size())) {
      Request request = entries.get(applied++);
      var answer = store.apply(request.client(), request.sequence(), request.command());
      if (applied == entries.size() && answer.hasResult()) {
        send(request.client(), new Done(request.sequence(), answer.result()));
      }
    }
  }

  private void writeToDisk() {
    entries.subList((int) journal.lastIndex(), entries.size()).forEach(journal::append);
  }

  private void backUp() {
    writeToDisk();
    send(Vault.NAME, new Vault.Backup(backedUp, journal.slice(backedUp + 1, journal.lastIndex())));
  }

  @Override
  public Vault.State state() {
    return new Vault.State(List.copyOf(entries), journal.lastIndex());
  }
}
