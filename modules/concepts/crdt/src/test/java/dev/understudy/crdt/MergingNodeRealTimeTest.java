package dev.understudy.crdt;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergingNodeRealTimeTest {
  @Test
  @DisplayName("On event loops a record of one's own converges and survives a restart")
  void inMemory() {
    try (Cluster cluster = Cluster.local()) {
      MergingNodeScenarioTest.convergesAndSurvives(cluster);
    }
  }

  @Test
  @DisplayName("A verticle is told of changes on its own context, until it is undeployed")
  void listenerOfAVerticle() throws Exception {
    Vertx application = Vertx.vertx();
    try (Cluster cluster = Cluster.local()) {
      CrdtNode<GCounter> node = new CrdtNode<>(GCounter.ZERO);
      BlockingQueue<String> told = new LinkedBlockingQueue<>();
      String verticle = application
          .deployVerticle(context -> {
            node.onChange(counter ->
                told.add(counter.value() + (context.equals(Vertx.currentContext()) ? "" : "?")));
            return Future.succeededFuture();
          })
          .await(60, SECONDS);
      cluster.startEach(name -> node, "athens");
      assertThat(told.poll(60, SECONDS)).isEqualTo("0");
      node.update((counter, replica) -> counter.increment(replica, 1));
      assertThat(told.poll(60, SECONDS)).isEqualTo("1");

      application.undeploy(verticle).await(60, SECONDS);
      cluster.await(node.update((counter, replica) -> counter.increment(replica, 1)));
      node.onChange(counter -> told.add("later " + counter.value()));
      assertThat(told.poll(60, SECONDS)).isEqualTo("later 2");
    } finally {
      application.close().await(60, SECONDS);
    }
  }

  @Test
  @DisplayName("A listener that the factory adds is the starting verticle's, also after a restart")
  void listenerOfAFactory() throws Exception {
    Vertx application = Vertx.vertx();
    try (Cluster cluster = Cluster.local()) {
      BlockingQueue<Boolean> isOnOwnContext = new LinkedBlockingQueue<>();
      application
          .deployVerticle(context -> cluster.startAsync(
              () -> {
                CrdtNode<GCounter> node = new CrdtNode<>(GCounter.ZERO);
                node.onChange(
                    counter -> isOnOwnContext.add(context.equals(Vertx.currentContext())));
                return node;
              },
              "athens"))
          .await(60, SECONDS);
      assertThat(isOnOwnContext.poll(60, SECONDS)).isTrue();
      cluster.crash("athens");
      cluster.restart("athens");
      assertThat(isOnOwnContext.poll(60, SECONDS)).isTrue();
    } finally {
      application.close().await(60, SECONDS);
    }
  }

  @Test
  @DisplayName("The listeners of an ended verticle are dropped")
  void dropped() throws Exception {
    Vertx application = Vertx.vertx();
    try {
      ValueListeners<String> listeners =
          new ValueListeners<>(action -> Future.failedFuture("not started"), () -> "");
      String verticle = application
          .deployVerticle(context -> {
            listeners.add(value -> {});
            return Future.succeededFuture();
          })
          .await(60, SECONDS);
      assertThat(listeners.size()).isOne();
      application.undeploy(verticle).await(60, SECONDS);
      listeners.tellWhenDurable();
      assertThat(listeners.size()).isZero();
    } finally {
      application.close().await(60, SECONDS);
    }
  }

  @Test
  @DisplayName("It also survives in real files")
  void inFiles(@TempDir Path folder) {
    try (Cluster cluster = Cluster.local(folder)) {
      MergingNodeScenarioTest.convergesAndSurvives(cluster);
    }
  }
}
