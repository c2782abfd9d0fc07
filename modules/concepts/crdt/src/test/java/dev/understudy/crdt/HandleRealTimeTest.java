package dev.understudy.crdt;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Vertx;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class HandleRealTimeTest {
  @Test
  @DisplayName("A handle outlasts a restart on event loops too")
  void restart() {
    try (Cluster cluster = Cluster.local()) {
      HandleScenarioTest.outlastsRestart(cluster);
    }
  }

  @Test
  @DisplayName("A verticle is called back on its own context, also after a restart, until it ends")
  void verticle() throws Exception {
    Vertx application = Vertx.vertx();
    try (Cluster cluster = Cluster.local().start(SharedCounter::member, "athens")) {
      BlockingQueue<String> told = new LinkedBlockingQueue<>();
      String verticle = application
          .deployVerticle(context -> {
            var counter = SharedCounter.at(cluster, "athens");
            Consumer<String> tell =
                what -> told.add(what + (context.equals(Vertx.currentContext()) ? "" : "?"));
            counter.onChange(count -> tell.accept("changed " + count));
            counter.when(count -> count > 0).onSuccess(count -> tell.accept("found " + count));
            return counter.get().onSuccess(count -> tell.accept("got " + count));
          })
          .await(60, SECONDS);
      assertThat(two(told)).containsExactlyInAnyOrder("changed 0", "got 0");
      cluster.crash("athens");
      cluster.restart("athens");
      var counter = SharedCounter.at(cluster, "athens");
      cluster.await(counter.increment());
      assertThat(two(told)).containsExactlyInAnyOrder("changed 1", "found 1");

      application.undeploy(verticle).await(60, SECONDS);
      cluster.await(counter.increment());
      cluster.runUntil(
          () -> cluster.read("athens", CrdtNode.class, node -> node.listeners.size()) == 0);
      assertThat(told).isEmpty();
    } finally {
      application.close().await(60, SECONDS);
    }
  }

  private static String[] two(BlockingQueue<String> told) throws InterruptedException {
    return new String[] {told.poll(60, SECONDS), told.poll(60, SECONDS)};
  }
}
