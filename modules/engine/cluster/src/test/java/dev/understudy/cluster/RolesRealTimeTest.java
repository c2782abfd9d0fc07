package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Isolated("it reads the log, which all clusters share")
@Timeout(300)
class RolesRealTimeTest extends RolesContract {
  private final Vertx application = Vertx.vertx();
  private final List<Context> contexts = new CopyOnWriteArrayList<>();

  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @AfterEach
  void closeApplication() {
    application.close().await();
  }

  @Test
  @DisplayName("A verticle is told on its own context, and no longer once it is undeployed")
  void verticle() {
    String id = application
        .deployVerticle(context -> {
          contexts.add(context);
          cluster.onRole("athens", role -> {
            contexts.add(Vertx.currentContext());
            note(role);
          });
          return Future.succeededFuture();
        })
        .await();
    become("athens", "leader", 1);
    assertTold("up 0", "leader 1 leads");
    assertThat(contexts).hasSize(3).containsOnly(contexts.get(0));

    application.undeploy(id).await();
    become("athens", "follower", 2);
    Promise<Void> afterAnyCall = Promise.promise();
    contexts.get(0).runOnContext(afterAnyCall::complete);
    afterAnyCall.future().await();
    assertTold("up 0", "leader 1 leads");
  }

  @Test
  @DisplayName("A verticle starts members and calls a client, and goes on in its own context")
  void futures() {
    try (Cluster other = Cluster.local()) {
      application
          .deployVerticle(context -> {
            contexts.add(context);
            return other
                .startAsync(Actor::new, "delphi")
                .andThen(started -> contexts.add(Vertx.currentContext()));
          })
          .await();
      contexts
          .get(0)
          .runOnContext(v ->
              other.deploy(new Actor()).onSuccess(node -> contexts.add(Vertx.currentContext())));
      contexts
          .get(0)
          .runOnContext(v -> other
              .nodeOf("delphi")
              .<Void>begin(Promise::complete)
              .onSuccess(done -> contexts.add(Vertx.currentContext())));
      other.runUntil(() -> contexts.size() == 4, LIMIT);
      assertThat(contexts).containsOnly(contexts.get(0));
    }
  }

  @Test
  @DisplayName("A verticle may create a cluster of its own, start it and shut it down")
  void ownCluster() {
    application
        .deployVerticle(context -> {
          Cluster own = Cluster.local();
          assertThatThrownBy(() -> own.onRole("delphi", this::note))
              .hasMessage("there is no 'delphi' here yet: start it first");
          return own.startAsync(Actor::new, "delphi")
              .expecting(started -> started.isRunning("delphi"))
              .eventually(own::shutdown);
        })
        .await();
  }

  @Test
  @DisplayName("A start that would block an event loop names the call that does not")
  void blockingStart() {
    Future<String> deployed = application.deployVerticle(
        context -> Future.succeededFuture(cluster.start(Actor::new, "delphi")));
    assertThatThrownBy(deployed::await).hasMessageContaining("startAsync(factory, names)");
  }

  private void inVerticle(ThreadingModel model, Runnable start) {
    DeploymentOptions options = new DeploymentOptions().setThreadingModel(model);
    application
        .deployVerticle(
            context -> Future.future(started -> {
              start.run();
              started.complete();
            }),
            options)
        .await();
  }

  @Test
  @DisplayName("A listener that a factory adds is that of the verticle which has started the node")
  void addedInFactory() {
    String id = application
        .deployVerticle(context -> {
          contexts.add(context);
          return cluster.startAsync(
              () -> {
                cluster.onRole("athens", role -> {
                  contexts.add(Vertx.currentContext());
                  note(role);
                });
                return new Actor();
              },
              "delphi");
        })
        .await();
    cluster.crash("delphi");
    cluster.restart("delphi");
    assertTold("up 0", "up 0");
    assertThat(contexts).hasSize(3).containsOnly(contexts.get(0));

    application.undeploy(id).await();
    become("athens", "leader", 1);
    cluster.awaitLeader();
    assertTold("up 0", "up 0");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  @DisplayName("The wait for a leader lasts until the listener of a verticle has returned")
  void slowListener(ThreadingModel model) throws InterruptedException {
    Thread test = Thread.currentThread();
    AtomicBoolean hasReturned = new AtomicBoolean();
    become("athens", "leader", 1);
    CountDownLatch isListening = new CountDownLatch(1);
    application.deployVerticle(
        context -> {
          cluster.onRole("athens", role -> {
            isListening.countDown();
            while (test.getState() != Thread.State.TIMED_WAITING && !hasReturned.get()) {
              Thread.onSpinWait(); // until the test waits for it
            }
            note(role);
          });
          return Future.succeededFuture();
        },
        new DeploymentOptions().setThreadingModel(model));
    isListening.await();
    cluster.awaitLeader();
    List<String> heard = List.copyOf(told);
    hasReturned.set(true);
    assertThat(heard).containsExactly("leader 1 leads");
  }

  @Test
  @DisplayName("A worker that waits for a leader does not wait for its own listener, which is next")
  void workerAwaitsLeader() {
    become("athens", "leader", 1);
    List<String> warnings = warningsOf(() -> inVerticle(ThreadingModel.WORKER, () -> {
      cluster.onRole("athens", role -> told.add("listener finds " + cluster.awaitLeader()));
      told.add("start finds " + cluster.awaitLeader());
    }));
    assertTold("start finds athens", "listener finds athens");
    assertThat(warnings).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A listener that waits for the caller delays one wait for a leader, and draws a warning")
  void blockedListener() {
    CompletableFuture<Void> hasLeader = new CompletableFuture<>();
    cluster.onRole("athens", role -> hasLeader.join());
    Node athens = cluster.nodeOf("athens");
    athens.setTimer("win", Duration.ofMillis(20), () -> athens.traceRole("leader", 1));
    List<String> warnings = warningsOf(() -> {
      assertThat(cluster.awaitLeader()).isEqualTo("athens");
      become("athens", "leader", 2);
      assertThat(cluster.awaitLeader()).isEqualTo("athens");
    });
    hasLeader.complete(null);
    assertThat(warnings).singleElement().asString().contains("Do not block in a listener");
  }

  private static List<String> warningsOf(Runnable code) {
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger(Cluster.class.getName());
    logger.setFilter(entry -> !warnings.add(entry.getMessage()));
    try {
      code.run();
    } finally {
      logger.setFilter(null);
    }
    return warnings;
  }
}
