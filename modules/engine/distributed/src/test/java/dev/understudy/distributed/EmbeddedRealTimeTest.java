package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.MemberRole;
import dev.understudy.cluster.Node;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members and clients on the Vertx of an application. */
@Tag("real-time")
@Timeout(600)
class EmbeddedRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofMillis(100);

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path data;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private JoinOptions alone(String folder) {
    ClusterFile list = ClusterFile.local("raft", SeveralPlacements.SILENCE, List.of("athens"), 0);
    return JoinOptions.member("athens", list, data.resolve(folder), RaftMessage.class);
  }

  private Future<Cluster> start(JoinOptions options) {
    return DistributedCluster.join(vertx, options)
        .compose(
            here -> here.deploy("athens", new RaftNode(Duration.ofMillis(100))).map(here));
  }

  @Test
  @DisplayName("Two clusters with the same names share a Vertx, which outlives them")
  void twoClusters() {
    Cluster left = start(alone("left")).await();
    Cluster right = start(alone("right")).await();
    Client ofLeft = left.deploy(new Client()).await();
    Client ofRight = right.deploy(new Client()).await();
    Asking.untilDone(left, () -> ofLeft.put("paw", "left"));
    Asking.untilDone(right, () -> ofRight.put("paw", "right"));
    assertThat(Asking.untilDone(left, () -> ofLeft.get("paw"))).isEqualTo("left");
    assertThat(vertx.deploymentIDs()).contains(ofLeft.deploymentID(), ofRight.deploymentID());
    left.close();
    assertThat(Asking.untilDone(right, () -> ofRight.get("paw"))).isEqualTo("right");
    right.undeploy(ofRight).await();
    assertThatThrownBy(() -> right.isRunning(ofRight.self())).hasMessageContaining("there is no");
    right.shutdown().await();
    vertx.timer(1).await();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  @DisplayName(
      "A verticle is called back on its context, and its end frees the port and the folder")
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  void endsWithItsVerticle() {
    JoinOptions options = alone("athens");
    for (int round = 0; round < 2; round++) {
      String id = vertx
          .deployVerticle(context -> start(options)
              .compose(here -> here.deploy(new Client()))
              .expecting(client -> Vertx.currentContext() == context)
              .compose(client ->
                  client.put("paw", "left").expecting(done -> Vertx.currentContext() == context)))
          .await();
      vertx.undeploy(id).await();
    }
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  @DisplayName("A verticle that has joined is told on its context when its member leads")
  void role() {
    JoinOptions options = alone("athens");
    Promise<Boolean> isOnContext = Promise.promise();
    vertx
        .deployVerticle(context -> {
          Consumer<MemberRole> onRole = role -> {
            if (role.isLeading()) {
              isOnContext.tryComplete(context.equals(Vertx.currentContext()));
            }
          };
          return DistributedCluster.join(vertx, options)
              .compose(cluster -> cluster.startAsync(() -> new RaftNode(TIMEOUT), "athens"))
              .onSuccess(cluster -> cluster.onRole("athens", onRole));
        })
        .await();
    assertThat(isOnContext.future().await()).isTrue();
  }

  @Test
  @DisplayName("A cluster closes and frees its folder even if the stop() of a node fails")
  void failedStop() {
    JoinOptions options = alone("athens");
    Cluster here = DistributedCluster.join(vertx, options).await();
    Node rude = new RaftNode(TIMEOUT) {
      @Override
      public Future<?> stop() {
        return Future.failedFuture("no goodbye");
      }
    };
    here.deploy("athens", rude).await();
    here.shutdown().await();
    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(start(options).await().isRunning("athens")).isTrue();
  }

  @Test
  @DisplayName("A node that fails to start fails its deployment with the cause")
  void failedStart() {
    Cluster here = DistributedCluster.join(vertx.exceptionHandler(told -> {}), alone("athens"))
        .await();
    Node broken = new RaftNode(Duration.ofSeconds(1)) {
      @Override
      protected void onStart() {
        throw new IllegalStateException("no paws");
      }
    };
    assertThatThrownBy(() -> here.deploy("athens", broken).await()).hasMessageContaining("no paws");
  }

  @Test
  @DisplayName("A bare node, and a join that would block, name the call to use")
  void wrongCalls() {
    assertThatThrownBy(() -> vertx.deployVerticle(new Client()).await())
        .hasMessageContaining("cluster.deploy(name, node)");
    assertThatThrownBy(() -> vertx
            .deployVerticle(
                context -> Future.succeededFuture(DistributedCluster.join(alone("athens"))))
            .await())
        .hasMessageContaining("join(vertx, options)");
  }
}
