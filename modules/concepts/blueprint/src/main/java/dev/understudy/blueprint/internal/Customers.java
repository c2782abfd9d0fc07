package dev.understudy.blueprint.internal;

import dev.understudy.chaos.internal.Undecided;
import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;

/** The clients of a search, which append and read, and remember what they were told. */
public final class Customers {
  private static final Duration INTERVAL = Duration.ofMillis(70);
  private static final int CALLS_PER_KEY = 12;

  private final Cluster cluster;
  private final Queue<Client> idle = new ArrayDeque<>();
  private final SortedMap<String, List<String>> acknowledged = new TreeMap<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private int calls;

  /** Alice and bob ask the members in opposite orders, so they tend to find both of two leaders. */
  public Customers(Cluster cluster, boolean keepsHistory) {
    this.cluster = cluster;
    if (keepsHistory) {
      cluster.listen(events::add);
    }
    String[] backwards =
        cluster.members().stream().sorted(Comparator.reverseOrder()).toArray(String[]::new);
    idle.add(cluster.client("alice"));
    idle.add(cluster.join("bob", new Client(backwards)));
  }

  /** Lets an idle client call, and a little time pass. */
  public void step() {
    Client client = idle.poll();
    if (client != null) {
      String key = "k" + calls / CALLS_PER_KEY;
      String item = "<" + ++calls + ">";
      boolean writes = calls % 3 != 0;
      (writes ? client.append(key, item) : client.get(key)).onSuccess(outcome -> {
        idle.add(client);
        if (writes && outcome.isOk()) {
          acknowledged.computeIfAbsent(key, _ -> new ArrayList<>()).add(item);
        }
      });
    }
    cluster.runFor(INTERVAL);
  }

  /** Throws unless a write is acknowledged. */
  public void checkService(String promise) {
    Outcome<String> outcome = cluster.await(cluster.client("auditor").put("probe", "" + ++calls));
    InvariantBroken.unless(outcome.isOk(), promise, () -> "a write ends with " + outcome);
  }

  /** Throws unless each of these clients has a write acknowledged. They write at the same time. */
  public void checkService(String promise, List<Client> clients) {
    SortedMap<String, Future<Outcome<String>>> writes = new TreeMap<>();
    clients.forEach(client -> writes.put(client.self(), client.put(client.self(), "" + ++calls)));
    writes.forEach((client, write) -> {
      Outcome<String> outcome = cluster.await(write);
      InvariantBroken.unless(
          outcome.isOk(), promise, () -> "a write of " + client + " ends with " + outcome);
    });
  }

  /** Throws unless every acknowledged write can be read. */
  public void checkDurability(String promise) {
    for (String key : List.copyOf(acknowledged.keySet())) {
      List<String> items = List.copyOf(acknowledged.get(key));
      Outcome<String> read = read(key);
      String found = read instanceof Outcome.Ok(String value) ? String.valueOf(value) : "";
      for (String item : items) {
        InvariantBroken.unless(
            found.contains(item),
            promise,
            () -> "the append of " + item + " to the key " + key
                + " was acknowledged, and a later read gives " + read,
            item);
      }
    }
  }

  /** Reads every key, and throws unless all calls so far are linearizable. */
  public void checkHistory(String promise) {
    List.copyOf(acknowledged.keySet()).forEach(this::read);
    Verdict verdict = Linearizability.check(History.of(new Trace(0, events, 0)));
    Undecided.requireLinearizable(verdict, promise);
  }

  private Outcome<String> read(String key) {
    return cluster.await(cluster.client("auditor").get(key));
  }
}
