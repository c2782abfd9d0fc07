package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.WatchScenarioTest.Dial;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class ListenerLifeRealTimeTest {
  private final Vertx application = Vertx.vertx();
  private final List<Object> heard = new CopyOnWriteArrayList<>();
  private final RaftServer server =
      new RaftServer(new Dial(), RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(50)));

  @AutoClose
  private final Cluster cluster = Cluster.local();

  private Context listening;

  @AfterEach
  void close() {
    application.close().await();
  }

  private void start() {
    cluster.start(() -> server, "athens");
    cluster.awaitLeader();
  }

  /** Returns when all earlier watches have been told. */
  private void turn(int to) {
    Promise<Void> told = Promise.promise();
    server.<Integer>watch(new Dial.Look(), value -> {
      if (value == to) {
        told.complete();
      }
    });
    cluster.await(RaftClient.of(Dial.class, cluster.client("alice")).submit(new Dial.Turn(to)));
    cluster.await(told.future());
  }

  /** Completes with the first result. */
  private Future<Void> listen(Context context) {
    listening = context;
    Promise<Void> first = Promise.promise();
    server.onChange(heard::add);
    server.watch(new Dial.Look(), value -> {
      heard.add(value);
      first.tryComplete();
    });
    return first.future();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Listeners end with their verticle, also if its start fails")
  void ended(boolean failsToStart) {
    start();
    application
        .deployVerticle(context -> listen(context).expecting(first -> !failsToStart))
        .compose(application::undeploy)
        .otherwiseEmpty()
        .await();
    drain();
    assertThat(heard).contains(0);
    heard.clear();

    turn(1);
    cluster.crash("athens");
    server.stopped().await();
    drain();
    assertThat(heard).isEmpty();
  }

  private void drain() {
    Future.future(done -> listening.runOnContext(there -> done.complete())).await();
  }

  @Test
  @DisplayName("A member outlives a worker verticle that has watched it, and its pool")
  void worker() {
    start();
    DeploymentOptions worker =
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER).setWorkerPoolName("own");
    application
        .deployVerticle(this::listen, worker)
        .compose(application::undeploy)
        .await();
    turn(1);
    turn(2);
    assertThat(heard).contains(0).doesNotContain(1, 2);
  }

  @Test
  @DisplayName("Listeners do not end with a client on whose event loop they were added")
  void addedOnLoopOfClient() {
    start();
    cluster.client("bob");
    Future<Void> first = cluster.read("bob", Client.class, bob -> listen(Vertx.currentContext()));
    cluster.await(first);
    cluster.crash("bob");
    turn(1);
    assertThat(heard).contains(0, 1);
    cluster.crash("athens");
    assertThat(heard).endsWith(server.status());
  }

  @Test
  @DisplayName("An error of a listener outside a verticle does not stop the member")
  void errors() {
    server.onChange(ListenerLifeRealTimeTest::fail);
    start();
    cluster.await(server.watch(new Dial.Look(), ListenerLifeRealTimeTest::fail));
    turn(1);
    turn(2);
    assertThat(server.status().isReady()).isTrue();
  }

  private static void fail(Object news) {
    throw new AssertionError(news);
  }
}
