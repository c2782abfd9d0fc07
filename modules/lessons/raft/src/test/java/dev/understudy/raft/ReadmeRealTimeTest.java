package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReadmeRealTimeTest {
  @Test
  @DisplayName("The README's three nodes store a value on real event loops")
  void onEventLoops() {
    Outcome<?> outcome = write();
    for (int repeats = 0; repeats < 5 && isTimeout(outcome); repeats++) {
      System.out.println("REPEATED the README's write, after " + outcome);
      outcome = write();
    }
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
  }

  /** A client that has sent a write gives up with an unknown outcome. */
  private static boolean isTimeout(Outcome<?> outcome) {
    return outcome instanceof Outcome.Unknown<?>;
  }

  private static Outcome<?> write() {
    var cluster = Cluster.local().start(() -> new RaftNode(Duration.ofMillis(150)), "a", "b", "c");
    var outcome = cluster.await(cluster.client("alice").put("toy", "bear"));
    cluster.close();
    return outcome;
  }
}
