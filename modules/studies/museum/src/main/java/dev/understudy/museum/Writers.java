package dev.understudy.museum;

import dev.understudy.checker.History;
import dev.understudy.checker.NoLostWrite;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.museum.Incident.Harm;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Clients that keep writing to a cluster, each time to a new key. */
final class Writers {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final Cluster cluster;
  private final List<Client> clients;
  private final List<Future<Outcome<String>>> writes = new ArrayList<>();

  Writers(Cluster cluster, String... names) {
    this.cluster = cluster;
    this.clients = List.of(names).stream().map(cluster::client).toList();
  }

  /** Each client writes every 100 ms, and one write after the other if they take longer. */
  void writeFor(Duration length) {
    for (Duration end = cluster.now().plus(length); cluster.now().compareTo(end) < 0; ) {
      write();
      cluster.runFor(INTERVAL);
    }
  }

  /** Each client writes once; returns when the last one has its answer. */
  void writeAndWait() {
    write();
    writes.forEach(cluster::await);
  }

  private void write() {
    clients.forEach(client -> writes.add(client.put(key(writes.size()), "paid")));
  }

  /** Waits for all writes, and counts those that were acknowledged and cannot be read any more. */
  Harm lost() {
    History<Command, String> history = history();
    SortedMap<String, String> found = new TreeMap<>();
    for (int i = 0; i < writes.size(); i++) {
      if (cluster.await(clients.get(0).get(key(i))) instanceof Outcome.Ok<String> read) {
        found.put(key(i), read.value());
      }
    }
    long acknowledged = history.operations().stream()
        .map(Operation::outcome)
        .filter(Outcome::isOk)
        .count();
    long lost = NoLostWrite.violations(history, found).size();
    return new Harm(lost, acknowledged, "acknowledged writes were lost");
  }

  /** Waits for all writes, and counts those that took longer than this. */
  Harm slowerThan(Duration limit) {
    List<Operation<Command, String>> operations = history().operations();
    long slow = operations.stream()
        .filter(write -> write.returned().minus(write.called()).compareTo(limit) > 0)
        .count();
    return new Harm(slow, operations.size(), "writes took over " + limit.toMillis() + " ms");
  }

  private History<Command, String> history() {
    writes.forEach(cluster::await);
    return History.of(cluster.trace());
  }

  private static String key(int write) {
    return "order/" + write;
  }
}
