package dev.understudy.zoo.games;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets an ordinary client append 1, 2, 3 … to one key. Each answer has the history of the leader that
 * gave it, and an acknowledged write that this lacks is lost, even if the disk of another node has it.
 */
final class Writer extends Node {
  static final String CLIENT = "alice";
  static final Duration PACE = Duration.ofMillis(120);
  private static final String KEY = "x";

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
    match.onWake(() -> writer.begin(_ -> writer.write()));
  }

  /** The number of the write in this request; empty for any other request. */
  static Optional<Integer> numberOf(Request request) {
    return request.client().equals(CLIENT) && request.command() instanceof Command.Append append
        ? Optional.of(Integer.valueOf(append.suffix().strip()))
        : Optional.empty();
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of();
  }

  @Override
  protected void onStart() {
    write();
  }

  /** A client that may not write reads instead, to learn when an outage ends. */
  private void write() {
    if (!isWaiting && match.takeWrite()) {
      int number = ledger.begin();
      match.await(number);
      ask(new Command.Append(KEY, " " + number), previous -> onWritten(number, previous));
    } else if (!isWaiting && ledger.waits().hasGivenUp(CLIENT)) {
      read();
    }
    setTimer("write", PACE, this::write);
  }

  /** After a surprise the client reads the key, as a person would. */
  private void onWritten(int number, String previous) {
    ledger.acknowledge(number);
    if (!expected.equals(previous)) {
      read();
    }
    expected += " " + number;
  }

  private void read() {
    ask(new Command.Get(KEY), history -> expected = history);
  }

  private void ask(Command command, Consumer<String> onAnswer) {
    isWaiting = true;
    if (!ledger.acknowledged().isEmpty()) { // the wait for the first election is no outage
      ledger.waits().onRequest(CLIENT);
    }
    client.execute(command).onSuccess(outcome -> {
      isWaiting = false;
      match.await(0);
      ledger.waits().onOutcome(CLIENT, outcome.isOk());
      if (outcome instanceof Outcome.Ok<String> answer) {
        String history = Objects.toString(answer.value(), "");
        findLosses(history);
        onAnswer.accept(history);
      }
    });
  }

  private void findLosses(String history) {
    Set<String> found = new LinkedHashSet<>(List.of(history.split(" ")));
    ledger.acknowledged().keySet().stream()
        .filter(write -> !found.contains(write.toString()))
        .forEach(ledger::lose);
  }
}
