package dev.understudy.blueprint;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;

/** Three members, a, b and c, whose election a test decides. */
final class Stage implements AutoCloseable {
  record Become(String role) {}

  private static final class Puppet extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Become.class, (test, order) -> traceRole(order.role(), 0));
    }

    @Override
    protected void onStart() {
      traceRole("follower", 0);
    }
  }

  final Cluster cluster;
  private int clients;

  Stage(Blueprint blueprint, long seed) {
    cluster = blueprint.start(Cluster.simulated(seed), "a", "b", "c");
  }

  static Blueprint design(Mode mode, FenceKind... fences) {
    return Blueprint.of(mode, Puppet::new).fencedBy(fences);
  }

  void tell(String member, String role) {
    cluster.tell("test", member, new Become(role));
  }

  /** Also leaves time for a takeover. */
  void elect(String member) {
    tell(member, "leader");
    pass(1800);
  }

  void pass(long millis) {
    cluster.runFor(Duration.ofMillis(millis));
  }

  boolean putsAt(String member, String value) {
    return cluster.await(clientOf(member).put("toy", value)).isOk();
  }

  boolean readsAt(String member, String value) {
    return cluster.await(clientOf(member).get("toy")).equals(Outcome.ok(value));
  }

  LogReplica.Epoch epochOf(String member) {
    return cluster.state(member, LogReplica.State.class).epoch();
  }

  FencedStorage.State storage() {
    return cluster.state(Blueprint.STORAGE, FencedStorage.State.class);
  }

  private Client clientOf(String member) {
    return cluster.join("client" + ++clients, new Client(member));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
