package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Stamp;
import dev.understudy.cluster.SessionMessage.Stamped;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientScenarioTest extends WithCluster {
  /** Knows no leader until a time, and leads from then on. */
  private static final class Candidate extends Node {
    private final Duration electedAt;

    Candidate(Duration electedAt) {
      this.electedAt = electedAt;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of(Request.class).on(Request.class, this::onRequest);
    }

    private void onRequest(String client, Request request) {
      if (Stamped.parse(request.wish()).isEmpty()) {
        reply(new Stamp(request.sequence(), 0));
        return;
      }
      boolean leads = now().compareTo(electedAt) >= 0;
      reply(leads ? new Done(request.sequence(), "") : new NotLeader(request.sequence(), ""));
    }
  }

  @Test
  @DisplayName("During an election a client does not spend its doubled wait on the crashed leader")
  void skipsTheSilent() {
    for (int millis = 210; millis <= 400; millis += 10) {
      useSeed(millis);
      Duration electedAt = Duration.ofMillis(millis);
      cluster.start(() -> new Candidate(electedAt), "athens", "byzantium", "cyrene");
      cluster.crash("athens");
      assertThat(cluster.await(cluster.client("alice").put("paw", "left")).isOk())
          .isTrue();
      assertThat(cluster.now()).isLessThan(electedAt.plusMillis(80));
    }
  }

  @Test
  @DisplayName("It asks the silent member again in the end, because that may be the only leader")
  void returnsToTheSilent() {
    cluster.startEach(
        name -> new Candidate(name.equals("athens") ? Duration.ZERO : Duration.ofDays(1)),
        "athens",
        "byzantium");
    Client alice = cluster.client("alice");
    cluster.cut("alice", "athens");
    Future<Outcome<String>> put = alice.put("paw", "left");
    cluster.runFor(Duration.ofMillis(100));
    cluster.heal();
    assertThat(cluster.await(put).isOk()).isTrue();
  }

  @Test
  @DisplayName("It does not wait for a member whose process has ended")
  void refused() {
    cluster.outsider("athens");
    cluster.start(() -> new Candidate(Duration.ZERO), "byzantium");
    Future<Outcome<String>> put =
        cluster.join("alice", new Client("athens", "byzantium")).put("paw", "left");
    cluster.runFor(Duration.ofMillis(20));
    cluster.tell("athens", "alice", new ConnectionRefused());
    assertThat(cluster.await(put).isOk()).isTrue();
    assertThat(cluster.now()).isLessThan(Duration.ofMillis(150));
  }
}
