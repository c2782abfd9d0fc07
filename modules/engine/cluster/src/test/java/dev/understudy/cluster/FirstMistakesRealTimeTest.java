package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.TraceEvent.Dropped;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class FirstMistakesRealTimeTest extends FirstMistakesContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @Test
  void aMessageWithoutAHandlerWarnsOnce() {
    cluster.start(Puppet::new, "athens", "byzantium");
    for (String to : List.of("athens", "athens", "byzantium")) {
      cluster.tell("alice", to, new Hello());
    }
    cluster.tell("alice", "athens", new SessionMessage.Roster(List.of())); // needs no handler
    cluster.runUntil(() -> events(Dropped.class).size() == 4, Probe.LONG);
    assertThat(warnings).hasSize(1);
    assertThat(warnings.get(0)).contains(Puppet.class.getName(), "'alice'", "on(Hello.class");
  }

  @Test
  void aMessageToANodeInTheMiddleOfItsStartIsTraced() {
    cluster.outsider("alice");
    Node alice = cluster.nodeOf("alice");
    cluster.join("athens", new Node() {
      @Override
      protected Handlers handlers() {
        alice.instance.world().transmit(vertx, new Envelope(1, "alice", "athens", 0, new Hello()));
        return Handlers.of();
      }
    });
    assertThat(events(Dropped.class)).map(Dropped::reason).containsExactly("not started");
  }
}
