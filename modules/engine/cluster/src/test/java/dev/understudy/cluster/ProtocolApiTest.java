package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.cluster.protocol.RequestFilter;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What "Helper classes" in {@code docs/NODES.md} says. */
class ProtocolApiTest {
  record Count(int requests) {}

  private static final class Counter {
    private final NodeAccess node;
    private int requests;

    Counter(NodeAccess node) {
      this.node = node;
    }

    void onStart() {
      requests = node.load(Count.class).map(Count::requests).orElse(0);
    }

    void onRequest(String from, Request request) {
      node.save(new Count(++requests));
      Done answer = new Done(request.sequence(), node.self() + requests);
      node.setTimer("answer", Duration.ofMillis(5), () -> node.send(request.client(), answer));
    }
  }

  private static final class Server extends Node {
    private final Counter counter = new Counter(NodeAccess.of(this));

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, RequestFilter.keysOnly(this, counter::onRequest));
    }

    @Override
    protected void onStart() {
      counter.onStart();
    }
  }

  @Test
  @DisplayName("A helper that a constructor has created saves, sets timers and sends for its node")
  void helperActsForItsNode() {
    try (Cluster cluster = Cluster.simulated(1).start(Server::new, "a")) {
      Client client = cluster.client("anna");
      assertThat(cluster.await(client.get("k"))).isEqualTo(Outcome.ok("a1"));
      cluster.crash("a");
      cluster.restart("a");
      assertThat(cluster.await(client.get("k"))).isEqualTo(Outcome.ok("a2"));
    }
  }

  @Test
  @DisplayName("A request that is too long is rejected, and never reaches the handler")
  void filterRejects() {
    try (Cluster cluster = Cluster.simulated(1).start(Server::new, "a")) {
      Client client = cluster.client("anna");
      assertThat(cluster.await(client.put("k", "x".repeat(2_000_000))))
          .isInstanceOf(Outcome.Fail.class);
      assertThat(cluster.await(client.get("k"))).isEqualTo(Outcome.ok("a1"));
    }
  }
}
