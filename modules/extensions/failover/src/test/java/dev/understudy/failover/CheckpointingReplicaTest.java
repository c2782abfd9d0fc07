package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.WithCluster;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.replication.Mode;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it counts allocated bytes")
class CheckpointingReplicaTest extends WithCluster {
  @Test
  @DisplayName("A checkpoint allocates no more for a large store than for an empty one")
  void copiesNoState() {
    cluster.attach(OpenStorage::new, "storage");
    cluster.start(
        () -> new CheckpointingReplica(Mode.ASYNC, "storage", List.of(), Duration.ofSeconds(1)),
        "athens");
    long empty = bytesWhileIdle();
    Client alice = cluster.client("alice");
    for (int i = 0; i < 2000; i++) {
      cluster.await(alice.put("toy " + i, "bear"));
    }
    assertThat(bytesWhileIdle()).isLessThan(2 * empty);
  }

  private long bytesWhileIdle() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    cluster.runFor(Duration.ofSeconds(1)); // loads the classes
    long before = threads.getCurrentThreadAllocatedBytes();
    cluster.runFor(Duration.ofSeconds(10));
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
