package dev.understudy.zoo.games;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Lets an ordinary client append 1, 2, 3 … to one key. An append returns the previous value. If that
 * is not the expected one, a read shows which acknowledged writes are gone. No member is inspected.
 */
final class Writer extends Node {
  static final String CLIENT = "alice";
  static final Duration PACE = Duration.ofMillis(120);

  private final Client client;
  private final Match match;
  private final Ledger ledger;

  // Volatile: a writer does not restart.
  private String expected = "";
  private boolean isWaiting;

  private Writer(Client client, Match match) {
    this.client = client;
    this.match = match;
    this.ledger = match.ledger();
  }

  /** Begins to write to these nodes, or to the members if none is named. */
  static void join(Cluster cluster, Match match, String... entrances) {
    Writer writer = new Writer(cluster.join(CLIENT, new Client(entrances)), match);
    cluster.join("writer", writer);
    match.onWake(() -> writer.begin(unused -> writer.write()));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of();
  }

  @Override
  protected void onStart() {
    write();
  }

  private void write() {
    if (!isWaiting && match.takeWrite()) {
      isWaiting = true;
      int number = ledger.begin();
      client.append("x", " " + number).onSuccess(outcome -> onWritten(number, outcome));
    }
    setTimer("write", PACE, this::write);
  }

  private void onWritten(int number, Outcome<String> outcome) {
    isWaiting = false;
    if (outcome instanceof Outcome.Ok<String> previous) {
      ledger.acknowledge(number);
      if (!expected.equals(Objects.toString(previous.value(), ""))) {
        isWaiting = true;
        client.get("x").onSuccess(this::onRead);
      }
      expected += " " + number;
    }
  }

  private void onRead(Outcome<String> outcome) {
    isWaiting = false;
    if (outcome instanceof Outcome.Ok<String> read) {
      expected = Objects.toString(read.value(), "");
      Set<String> found = new LinkedHashSet<>(List.of(expected.split(" ")));
      ledger.acknowledged().keySet().stream()
          .filter(write -> !found.contains(write.toString()))
          .forEach(ledger::lose);
    }
  }
}
