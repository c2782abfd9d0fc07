package dev.understudy.postgres;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import java.util.Map;

/** Kills the processes of a primary, and confirms it when none of them is left. */
final class ProcessFence extends Node {
  record State() {}

  private final Map<String, PostgresServer> servers;

  ProcessFence(Map<String, PostgresServer> servers) {
    this.servers = servers;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Stop.class, this::onStop);
  }

  private void onStop(String orchestrator, Stop stop) {
    replyWhen(vertx.executeBlocking(() -> {
      servers.get(stop.leader()).kill();
      return new Stopped(stop.epoch());
    }));
  }

  @Override
  public State state() {
    return new State();
  }
}
