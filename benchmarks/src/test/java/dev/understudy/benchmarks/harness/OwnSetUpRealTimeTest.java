package dev.understudy.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OwnSetUpRealTimeTest {
  private final AtomicInteger answered = new AtomicInteger();

  /** Passes a request on, or answers it if there is no next node. */
  private final class Link extends Node {
    private final String next;

    Link(String next) {
      this.next = next;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, (_, request) -> {
        if (next.isEmpty()) {
          answered.incrementAndGet();
          send(request.client(), new Done(request.sequence(), null));
        } else {
          send(next, request);
        }
      });
    }
  }

  @Test
  @DisplayName("A set-up chooses the members and their helpers, and any of them may answer")
  void chain() {
    Consumer<Cluster> setUp = cluster -> cluster
        .startEach(name -> new Link(name.equals("head") ? "tail" : "helper"), "head", "tail")
        .attach(() -> new Link(""), "helper");
    try (Replicas replicas = new Replicas(setUp, new Kind(3, 16, false), false)) {
      replicas.put();
      replicas.moveFollowerAway(Duration.ofMillis(2));
      replicas.put();
    }
    assertThat(answered).hasValueGreaterThanOrEqualTo(2);
  }
}
