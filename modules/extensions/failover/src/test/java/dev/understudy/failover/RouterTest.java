package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.failover.FailoverMessage.Hold;
import dev.understudy.failover.FailoverMessage.Route;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a router does with messages that arrive late. */
class RouterTest {
  private static final Duration SOON = Duration.ofMillis(50);

  @Test
  @DisplayName("Requests are held for the leader that is replaced, never for its successor")
  void lateHold() {
    Request request = new Request("operator", 1, new Command.Get("toy"));
    Puppet operator = new Puppet(FailoverMessage.class);
    Puppet leader = new Puppet(ClientMessage.class);
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.startEach(
          name -> switch (name) {
            case "operator" -> operator;
            case "leader" -> leader;
            default -> new Router();
          },
          "operator",
          "leader",
          "router");
      List<Record> story = List.of(
          new Route(1, "leader"),
          new Hold(1, Duration.ofSeconds(1)),
          request,
          new Route(2, "leader"),
          new Hold(1, Duration.ofSeconds(1)));
      for (Record message : story) {
        cluster.await(operator.tell("router", message));
        cluster.runFor(SOON);
      }
      assertThat(leader.state().received()).isEmpty();
      cluster.await(operator.tell("router", request));
      cluster.runFor(SOON);
      assertThat(leader.state().received()).containsExactly(request);
    }
  }
}
