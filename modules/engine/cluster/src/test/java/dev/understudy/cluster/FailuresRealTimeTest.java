package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("real-time")
@Timeout(600)
class FailuresRealTimeTest extends FailuresContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @Test
  @DisplayName("A callback that keeps failing is logged each time, and fails one call")
  void repeats() {
    Future<Pong> answer = till.ping();
    cluster.await(answer);
    for (int i = 0; i < 3; i++) {
      answer.onSuccess(pong -> bug());
    }
    assertThat(log).hasSize(3);
    assertThatThrownBy(() -> cluster.runFor(Duration.ZERO))
        .hasMessage("a callback failed: " + BUG + " [node 'till']");
    cluster.runFor(Duration.ZERO);
  }

  @Test
  @DisplayName("A failure for which nobody waited is thrown even by a wait whose condition holds")
  void beforeTheWait() throws InterruptedException {
    CountDownLatch stopped = new CountDownLatch(1);
    till.endOfLife().onComplete(end -> stopped.countDown());
    go(node -> bug());
    stopped.await();
    assertThat(log).singleElement().asString().startsWith("'till' stops after an exception");
    assertThatThrownBy(() -> cluster.runUntil(() -> true, LONG)).hasRootCauseMessage(BUG);
  }
}
