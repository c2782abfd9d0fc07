package example.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Chaos;
import dev.understudy.chaos.Findings;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.storage.Command;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChainChaosTest {
  /** The paper's rule. A tail that was removed while it was only cut off answers with old values. */
  static class ReadsAtTail extends ChainNode {
    @Override
    protected void onRequest(String from, Request request) {
      if (isTail() && request.command() instanceof Command.Get get) {
        reply(new Done(request.sequence(), store.get(get.key())));
      } else {
        super.onRequest(from, request);
      }
    }

    static void start(Cluster cluster) {
      cluster.start(ReadsAtTail::new, Chain.NAMES);
      cluster.attach(() -> new ChainMaster(Chain.NAMES), "master");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The chain is linearizable under crashes, pauses and partitions")
  void linearizable() {
    Chaos.of(Chain::start)
        .keyValueClients()
        .faults(Fault.Crash.class, Fault.Pause.class, Fault.Partition.class)
        .during(Duration.ofSeconds(3))
        .search(100)
        .assertKept();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A removed tail that answers reads is found in several of a hundred runs")
  void removedTail() {
    Findings findings = Chaos.of(ReadsAtTail::start)
        .keyValueClients()
        .faults(Fault.Crash.class, Fault.Pause.class, Fault.Partition.class)
        .search(100);

    assertThat(findings.failures()).isGreaterThan(10);
    assertThat(findings.report()).contains("partition: cyrene |", "at-cyrene reads from cyrene");
    assertThat(findings.diagram().svg()).contains(">at-cyrene<");
  }
}
