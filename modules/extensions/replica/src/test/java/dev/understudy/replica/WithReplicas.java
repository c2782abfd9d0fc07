package dev.understudy.replica;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.replication.Operator;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The steps that stories about replicas share. */
abstract class WithReplicas extends WithCluster {
  static final String[] MEMBERS = {"athens", "byzantium", "cyrene"};

  private final Map<String, Replica> newest = new TreeMap<>(); // by name

  /** Starts the {@link #MEMBERS}. */
  final void startMembers(Supplier<Replica> replicas) {
    cluster.startEach(name -> newest.compute(name, (same, old) -> replicas.get()), MEMBERS);
  }

  /** Starts the {@link #MEMBERS}, and returns their operator. */
  final Operator startWithOperator(Supplier<Replica> replicas) {
    startMembers(replicas);
    return cluster.join("operator", new Operator());
  }

  /** The status of one of the {@link #MEMBERS}, in its newest life. */
  final Status status(String member) {
    return cluster.await(newest.get(member).status());
  }

  final Replica.State state(String member) {
    return cluster.state(member, Replica.State.class);
  }

  /** Begins so many writes of this client, each to a key of its own. */
  final List<Future<Outcome<String>>> writes(String client, int many) {
    Client writer = cluster.client(client);
    return IntStream.range(0, many)
        .mapToObj(i -> writer.put(client + "/" + i, "here"))
        .toList();
  }
}
