package dev.understudy.cluster.internal.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.node.NodeCore;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class AbandonedStartRealTimeTest {
  @Test
  @DisplayName("A start that is still being prepared fails when its world ends")
  void abandoned() throws InterruptedException {
    LocalWorld world = new LocalWorld();
    CountDownLatch isPreparing = new CountDownLatch(1);
    CompletableFuture<List<NodeCore>> never = new CompletableFuture<>();
    Future<?> first = world.deployLater(() -> {
      isPreparing.countDown();
      return never.join();
    });
    Future<?> queued = world.deployLater(never::join);
    try {
      isPreparing.await();
      world.close();
      assertThat(first.failed()).isTrue();
      assertThat(queued.failed()).isTrue();
    } finally {
      never.cancel(false);
    }
  }
}
