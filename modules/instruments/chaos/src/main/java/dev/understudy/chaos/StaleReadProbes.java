package dev.understudy.chaos;

import static dev.understudy.chaos.KeyValueClients.KEY;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Looks for a member that answers with old data. Ordinary clients seldom meet one, because they
 * leave a member that does not serve their writes. So each member gets a reader that asks no other,
 * and a writer goes to whichever member serves. They are on neither side of a partition.
 */
final class StaleReadProbes {
  private static final String WRITER = "roamer";
  private static final Duration READ_TIMEOUT = Duration.ofMillis(500);

  /** A step of these clients. */
  sealed interface Probe extends Described {}

  /**
   * A put. Once it is acknowledged, the readers of these members must not see an older value.
   *
   * @param avoided the member that the writer never asks, or ""; the same for all puts of a run
   */
  record Put(int number, String avoided, List<String> members) implements Probe {
    @Override
    public String words() {
      return WRITER + " puts v" + number
          + (avoided.isEmpty() ? "" : " without asking " + avoided)
          + (members.isEmpty() ? "" : ", and then " + reads(members));
    }

    @Override
    public List<Record> simpler() {
      List<Record> simpler = new ArrayList<>();
      if (!members.isEmpty()) {
        simpler.add(new Put(number, avoided, List.of()));
      }
      if (members.size() > 1) {
        members.forEach(member -> simpler.add(new Put(number, avoided, List.of(member))));
      }
      return simpler;
    }
  }

  /** A read at a member whose fault has just ended, and which has not heard what it missed. */
  record Read(String member) implements Probe {
    @Override
    public String words() {
      return reads(List.of(member));
    }
  }

  private final Cluster cluster;
  private final List<String> servers;
  private final Map<String, Client> joined = new TreeMap<>();

  StaleReadProbes(Cluster cluster, List<String> servers) {
    this.cluster = cluster;
    this.servers = servers;
  }

  /**
   * The members that take requests, and that alice or bob may ask. A set-up that joins these two
   * itself, behind a router for example, has said that clients go nowhere else.
   */
  static List<String> serversOf(Cluster cluster) {
    Request any = new Request(WRITER, 1, new Command.Get(KEY));
    List<List<String>> asked =
        KeyValueClients.NAMES.stream().map(name -> cluster.client(name).asks()).toList();
    return cluster.members().stream()
        .filter(member -> asked.stream().anyMatch(it -> it.isEmpty() || it.contains(member)))
        .filter(
            member -> EngineAccess.member(cluster, member).node().dispatcher().handles(any))
        .toList();
  }

  /** Separates a server from everybody else until the faults end, early enough to be replaced. */
  static Step.Break drawCut(
      RandomStream random, String lonely, List<String> all, Duration from, Duration span) {
    List<String> others = all.stream().filter(name -> !name.equals(lonely)).toList();
    return new Step.Break(
        random.nextDuration(from, from.plus(span.dividedBy(2))),
        new Fault.Partition(List.of(List.of(lonely), others)),
        null);
  }

  /** Draws a put at any time and, for each fault, puts while it lasts and a read at its end. */
  static List<Step> draw(
      RandomStream random,
      List<String> servers,
      String avoided,
      List<Step> steps,
      Duration from,
      Duration end) {
    List<Duration> puts = new ArrayList<>(List.of(random.nextDuration(from, end)));
    List<Step> probes = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Step.Break(Duration at, Fault fault, Duration lasting)) {
        Duration over =
            lasting == null || at.plus(lasting).compareTo(end) > 0 ? end : at.plus(lasting);
        Duration half = at.plus(over).dividedBy(2);
        puts.add(random.nextDuration(at, half));
        puts.add(random.nextDuration(half, over));
        List<String> hit = fault.nodes().stream().filter(servers::contains).toList();
        if (!hit.isEmpty()) {
          probes.add(new Step.Act(over, new Read(random.pick(hit))));
        }
      }
    }
    for (Duration at : puts) {
      probes.add(new Step.Act(at, new Put(steps.size() + probes.size() + 1, avoided, servers)));
    }
    return probes;
  }

  void perform(Probe probe) {
    switch (probe) {
      case Read(String member) -> readerAt(member).get(KEY);
      case Put(int number, String avoided, List<String> members) -> {
        List<Client> readers = members.stream().map(this::readerAt).toList();
        String[] asked = servers.stream().filter(it -> !it.equals(avoided)).toArray(String[]::new);
        client(WRITER, () -> Client.withoutBackOff(asked))
            .put(KEY, "v" + number)
            .onSuccess(outcome -> {
              if (outcome.isOk()) {
                readers.forEach(reader -> reader.get(KEY));
              }
            });
      }
    }
  }

  private Client readerAt(String member) {
    return client(readerOf(member), () -> Client.concurrent(READ_TIMEOUT, 0, List.of(member)));
  }

  /** A client joins at its first step, so that a shrunk run shows only those that it needs. */
  private Client client(String name, Supplier<Client> factory) {
    return joined.computeIfAbsent(name, _ -> cluster.join(name, factory.get()));
  }

  private static String readerOf(String member) {
    return "at-" + member;
  }

  private static String reads(List<String> members) {
    List<String> readers = members.stream().map(StaleReadProbes::readerOf).toList();
    return String.join(", ", readers)
        + (members.size() == 1 ? " reads from " + members.getFirst() : " read from their members");
  }
}
