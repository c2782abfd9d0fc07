package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that a verticle hands to a cluster ends with that verticle, and no other node does. */
@Timeout(300)
class NodeOwnerRealTimeTest {
  private final Vertx application = Vertx.vertx();
  private final Cluster cluster = Cluster.local();

  @AfterEach
  void close() {
    application.close().await();
    cluster.close();
  }

  private void deployAndUndeploy(Deployable verticle) {
    application.undeploy(application.deployVerticle(verticle).await()).await();
  }

  @ParameterizedTest
  @DisplayName("Deployed nodes end with their verticle, also one that a callback has deployed")
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void deployed(ThreadingModel threads) {
    Deployable verticle = context ->
        cluster.deploy("first", new Client()).compose(it -> cluster.deploy("second", new Client()));
    String id = application
        .deployVerticle(verticle, new DeploymentOptions().setThreadingModel(threads))
        .await();
    assertThat(cluster.isRunning("first") && cluster.isRunning("second")).isTrue();
    application.undeploy(id).await();
    assertThat(cluster.isRunning("first")).isFalse();
    assertThat(cluster.isRunning("second")).isFalse();
  }

  @Test
  @DisplayName("A node that has joined ends with its verticle")
  void joined() {
    deployAndUndeploy(context -> context.executeBlocking(() -> cluster.join("ann", new Client())));
    assertThat(cluster.isRunning("ann")).isFalse();
  }

  @Test
  @DisplayName("A node ends if the start of its verticle fails, or if that Vertx closes")
  void otherEnds() {
    Future<String> failing = application.deployVerticle(context ->
        cluster.deploy("ann", new Client()).compose(it -> Future.failedFuture("no port")));
    assertThatThrownBy(failing::await).hasMessage("no port");
    cluster.runUntil(() -> !cluster.isRunning("ann"));

    application.deployVerticle(context -> cluster.deploy("bob", new Client())).await();
    application.close().await();
    assertThat(cluster.isRunning("bob")).isFalse();
  }

  @Test
  @DisplayName("A verticle can use its node while it stops")
  void usedInStop() {
    deployAndUndeploy(new VerticleBase() {
      private final Client ann = new Client();

      @Override
      public Future<?> start() {
        return cluster.deploy(ann);
      }

      @Override
      public Future<?> stop() {
        return ann.position();
      }
    });
  }

  @Test
  @DisplayName("A verticle that has ended deploys nothing")
  void tooLate() {
    AtomicReference<Context> ended = new AtomicReference<>();
    deployAndUndeploy(context -> {
      ended.set(context);
      return Future.succeededFuture();
    });
    Promise<Client> late = Promise.promise();
    ended.get().runOnContext(v -> cluster.deploy("ann", new Client()).onComplete(late));
    assertThatThrownBy(late.future()::await).hasMessageContaining("has ended");
    assertThat(cluster.deploy("ann", new Client()).await()).isNotNull();
  }

  @Test
  @DisplayName(
      "Members, attached nodes and shared clients outlive who has started or restarted them")
  void ofCluster() {
    deployAndUndeploy(context -> cluster.startAsync(Outsider::new, "athens", "byzantium"));
    deployAndUndeploy(context -> context.executeBlocking(() -> {
      cluster.crash("athens");
      cluster.restart("athens");
      cluster.attach(Outsider::new, "standby").outsider("carol");
      return cluster.client("ann");
    }));
    assertThat(new String[] {"athens", "byzantium", "standby", "carol", "ann"})
        .allMatch(cluster::isRunning);
  }

  @Test
  @DisplayName(
      "A callback of main only borrows the context of a node, so its node outlives that one")
  void borrowedContext() {
    Client first = cluster.join("first", new Client());
    CompletableFuture<Client> second = new CompletableFuture<>();
    cluster.pause("first");
    first
        .position()
        .compose(it -> cluster.deploy("second", new Client()))
        .onSuccess(second::complete);
    cluster.resume("first");
    second.join();
    cluster.undeploy(first).await();
    assertThat(cluster.isRunning("second")).isTrue();
  }
}
