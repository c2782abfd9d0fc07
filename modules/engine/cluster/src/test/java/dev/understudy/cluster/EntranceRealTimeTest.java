package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class EntranceRealTimeTest extends EntranceContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  /** Runs code in a verticle of an application, and then closes that application's Vertx. */
  private static <T> T inClosedApplication(ThreadingModel model, Supplier<T> code) {
    Vertx application = Vertx.vertx();
    AtomicReference<T> result = new AtomicReference<>();
    try {
      application
          .deployVerticle(
              context -> {
                result.set(code.get());
                return Future.succeededFuture();
              },
              new DeploymentOptions().setThreadingModel(model))
          .await();
    } finally {
      application.close().await();
    }
    return result.get();
  }

  @Test
  @DisplayName("A caller that closes its Vertx harms neither the node nor another caller")
  void callerCloses() {
    cluster.pause("athens");
    Future<String> orphan = inClosedApplication(ThreadingModel.EVENT_LOOP, () -> {
      cluster.onRole("athens", role -> {});
      return athens.<Void>begin(Promise::complete).map("done");
    });
    Future<Void> other = athens.begin(done -> {
      athens.traceRole("leader", 1);
      done.complete();
    });
    cluster.resume("athens");
    cluster.await(other);
    assertThat(cluster.await(orphan)).isEqualTo("done");
    assertThat(cluster.isRunning("athens")).isTrue();
  }

  @Test
  @DisplayName("The callback of a worker whose Vertx has closed blocks no event loop")
  void workerCloses() {
    Promise<Void> promise =
        inClosedApplication(ThreadingModel.WORKER, cluster.world::promiseOnCallersContext);
    Future<Boolean> isOnLoop = promise.future().map(done -> Context.isOnEventLoopThread());
    inTurn(promise::complete);
    assertThat(cluster.await(isOnLoop)).isFalse();
  }

  @Test
  @DisplayName("A cluster outlives the Vertx whose verticle has created it")
  void creatorCloses() {
    try (Cluster orphan = inClosedApplication(ThreadingModel.EVENT_LOOP, Cluster::local)) {
      orphan.await(orphan.startAsync(Probe::new, "delphi"));
      assertThat(orphan.isRunning("delphi")).isTrue();
    }
  }

  @Test
  @DisplayName("Another thread may reuse a list as soon as it has handed it to the node")
  void reusedList() {
    CompletableFuture<Void> reused = new CompletableFuture<>();
    athens.onLoop(reused::join);
    List<Toys> buffer = new ArrayList<>(List.of(new Toys(List.of("bear"))));
    athens.setAside("toys", buffer);
    buffer.clear();
    reused.complete(null);
    inTurn(() -> {});
    assertThat(cluster.setAside("athens").get(0).text()).contains("bear");
  }

  @Test
  @DisplayName("An application may close its Vertx and the cluster at the same time")
  void closeBoth() throws Exception {
    Vertx application = Vertx.vertx();
    Promise<Void> closed = Promise.promise();
    application.runOnContext(now ->
        Future.join(application.close(), cluster.shutdown()).<Void>mapEmpty().onComplete(closed));
    closed.future().await(LIMIT);
    assertThat(cluster.isRunning("athens")).isFalse();
  }
}
