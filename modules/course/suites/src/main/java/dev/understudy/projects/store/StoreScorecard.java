package dev.understudy.projects.store;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What a store costs on three nodes, in virtual time, next to the course's own. */
final class StoreScorecard {
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");
  private static final Command WRITE = new Command.Put("toy", "sixteen letters.");
  private static final Command READ = new Command.Get("toy");
  private static final int MANY_CLIENTS = 32;
  private static final int OPERATIONS = 400;
  private static final int CRASHES = 11;
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(10);
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final RecordCodec CODEC = new RecordCodec();

  /** Sorted latencies in milliseconds, and the events in the time that they took together. */
  private record Sample(List<Double> millis, List<TraceEvent> events) {}

  private StoreScorecard() {}

  static String of(Supplier<Node> yours) {
    Map<String, Supplier<Node>> stores = new LinkedHashMap<>();
    stores.put("yours", yours);
    stores.put("RaftNode", () -> new RaftNode(Duration.ofMillis(150)));
    stores.put("RaftServer", () -> new RaftServer(new KeyValueMachine()));
    List<String> lines = new ArrayList<>();
    lines.add("Scorecard: three nodes in virtual time; a message takes 0.5 to 2 ms, a sync 1 ms");
    lines.add(String.format(
        Locale.ROOT,
        "%40s %8s %19s %24s",
        "write, ms",
        "read, ms",
        "outage, ms",
        "for each write"));
    lines.add(row(
        "", "clients", "median", "p99", "median", "median", "worst", "messages", "bytes", "syncs"));
    stores.forEach((name, store) -> lines.add(row(name, store, 1, outages(store))));
    stores.forEach((name, store) -> lines.add(row(name, store, MANY_CLIENTS, List.of())));
    lines.add("An outage lasts from a crash of the serving node to the next acknowledged write.");
    lines.add("Messages and bytes are those between nodes; syncs are those of all three.");
    return String.join("\n", lines);
  }

  private static String row(String name, Supplier<Node> store, int clients, List<Double> outages) {
    Sample writes = sample(store, clients, WRITE);
    double count = writes.millis().size();
    int[] sizes = writes.events().stream()
        .filter(TraceEvent.Sent.class::isInstance)
        .map(TraceEvent.Sent.class::cast)
        .filter(sent -> NODES.contains(sent.from()) && NODES.contains(sent.to()))
        .mapToInt(sent -> CODEC.encode(sent.message()).length())
        .toArray();
    long syncs =
        writes.events().stream().filter(TraceEvent.Flushed.class::isInstance).count();
    return row(
        name,
        clients,
        tenths(quantile(writes.millis(), 0.5)),
        tenths(quantile(writes.millis(), 0.99)),
        tenths(quantile(sample(store, clients, READ).millis(), 0.5)),
        outages.isEmpty() ? "" : Math.round(quantile(outages, 0.5)),
        outages.isEmpty() ? "" : Math.round(quantile(outages, 1)),
        tenths(sizes.length / count),
        Math.round(IntStream.of(sizes).sum() / count),
        tenths(syncs / count));
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%-12s %7s %9s %9s %8s %9s %9s %9s %7s %6s", cells)
        .stripTrailing();
  }

  /** Each client repeats the command without a pause. Their search for the leader is not counted. */
  private static Sample sample(Supplier<Node> store, int clients, Command command) {
    try (Cluster cluster = Cluster.simulated(1).offloadTime(OffloadTime.FIXED)) {
      cluster.start(store, NODES.toArray(String[]::new));
      List<Client> all = IntStream.range(0, clients)
          .mapToObj(number -> cluster.client("client" + number))
          .toList();
      all.forEach(client -> cluster.await(client.execute(WRITE)));
      int first = cluster.trace().events().size();
      List<Double> millis = new ArrayList<>();
      all.forEach(client -> repeat(cluster, client, command, millis));
      cluster.runUntil("the clients are served", () -> millis.size() >= OPERATIONS, LIMIT);
      List<TraceEvent> events = cluster.trace().events();
      return new Sample(millis.stream().sorted().toList(), events.subList(first, events.size()));
    }
  }

  private static void repeat(Cluster cluster, Client client, Command command, List<Double> millis) {
    Duration called = cluster.now();
    client.execute(command).onSuccess(outcome -> {
      millis.add(cluster.now().minus(called).toNanos() / 1e6);
      repeat(cluster, client, command, millis);
    });
  }

  private static List<Double> outages(Supplier<Node> store) {
    List<Double> millis = new ArrayList<>();
    for (int seed = 1; seed <= CRASHES; seed++) {
      try (Cluster cluster = Cluster.simulated(seed).offloadTime(OffloadTime.FIXED)) {
        cluster.start(store, NODES.toArray(String[]::new));
        probe(cluster, 1);
        cluster.runFor(Duration.ofSeconds(1)); // so that the first election is over everywhere
        cluster.crash(probe(cluster, 2));
        Duration crashed = cluster.now();
        probe(cluster, 3);
        millis.add(cluster.now().minus(crashed).toNanos() / 1e6);
      }
    }
    Collections.sort(millis);
    return millis;
  }

  /** Makes one write, and returns the node that acknowledges it. */
  private static String probe(Cluster cluster, int number) {
    Probe probe = cluster.join("probe" + number, new Probe());
    cluster.runUntil("a write is acknowledged", () -> probe.answerer != null, LIMIT);
    return probe.answerer;
  }

  /** Asks one node after the other. A {@link Client} would add its own timeouts to the outage. */
  private static final class Probe extends Node {
    private String answerer; // volatile; null until the write is acknowledged

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Done.class, (node, done) -> answerer = node)
          .on(NotLeader.class, (node, refusal) -> {})
          .on(Busy.class, (node, refusal) -> {})
          .on(Rejected.class, (node, refusal) -> {});
    }

    @Override
    protected void onStart() {
      attempt(0);
    }

    private void attempt(int number) {
      if (answerer == null) {
        send(NODES.get(number % NODES.size()), new Request(self(), 1, WRITE));
        setTimer("attempt", PROBE_INTERVAL, () -> attempt(number + 1));
      }
    }
  }

  private static double quantile(List<Double> sorted, double share) {
    return sorted.get((int) (share * (sorted.size() - 1)));
  }

  private static String tenths(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }
}
