package dev.understudy.distributed;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Placement;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * As many Vertx as there are processes, all in this JVM, so that one {@code Cluster} has them all in its
 * hand: what nodes say to each other travels through sockets as between processes.
 */
public final class SeveralPlacements implements Placement {
  /** After so long a connection is closed, and what is on its way is lost: a busy machine is no dead one. */
  static final Duration SILENCE = Duration.ofMinutes(5);

  private final ClusterFile file;
  private final Map<String, BusPlacement> byName = new TreeMap<>();

  /** Members and clients of these names, which exchange messages of this family. */
  public SeveralPlacements(
      Path data, List<String> members, List<String> clients, Class<?> messages, Record example) {
    ClusterFile free = ClusterFile.local("test", SILENCE, members, clients.size());
    Map<String, String> named = new TreeMap<>();
    free.clients().forEach((name, address) -> named.put(clients.get(named.size()), address));
    file = new ClusterFile("test", free.timeout(), free.members(), new TreeMap<>(named));
    members.forEach(name -> open(JoinOptions.member(name, file, data.resolve(name), messages)
        .acceptingFromClients(List.of(messages))));
    clients.forEach(name ->
        open(JoinOptions.client(name, file, messages).acceptingFromClients(List.of(messages))));
    byName.keySet().forEach(from -> byName.keySet().forEach(to -> connect(from, to, example)));
  }

  /** The first message between two waits for their connection. */
  private void connect(String from, String to, Record example) {
    if (!from.equals(to)) {
      CompletableFuture<Envelope> heard = new CompletableFuture<>();
      byName.get(to).onArrival(heard::complete);
      byName.get(from).send(new Envelope(1, from, to, 0, example));
      heard.join();
    }
  }

  private void open(JoinOptions options) {
    byName.put(options.name(), DistributedCluster.placement(options));
  }

  @Override
  public List<String> members() {
    return List.copyOf(file.members().keySet());
  }

  @Override
  public String process() {
    throw new UnsupportedOperationException("this placement stands for several processes");
  }

  @Override
  public Vertx vertx(String node) {
    return byName.get(node).vertx(node);
  }

  @Override
  public Optional<Path> folder(String node) {
    return byName.get(node).folder(node);
  }

  @Override
  public int nextIncarnation(String node) {
    return byName.get(node).nextIncarnation(node);
  }

  @Override
  public boolean isRemote(String from, String to) {
    return !from.equals(to);
  }

  @Override
  public void send(Envelope envelope) {
    byName.get(Envelope.nodeOf(envelope.from())).send(envelope);
  }

  @Override
  public void expect(String node, Class<?> type, boolean isForMembersOnly) {
    byName.get(node).expect(node, type, isForMembersOnly);
  }

  @Override
  public void onArrival(Consumer<Envelope> arrival) {
    byName.values().forEach(one -> one.onArrival(arrival));
  }

  @Override
  public void close() {
    close(byName.values().toArray(BusPlacement[]::new));
  }

  /** Closes each placement after its Vertx. */
  static void close(BusPlacement... placements) {
    for (BusPlacement one : placements) {
      one.vertx("").close().toCompletionStage().toCompletableFuture().join();
      one.close();
    }
  }
}
