package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.editor.EditorServer;
import dev.understudy.editor.NotebookEditor;
import dev.understudy.election.BullyNode;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.PageServer;
import dev.understudy.playground.Guest;
import dev.understudy.playground.PlaygroundServer;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.store.StoreLoop;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual sends every call that waits to a worker thread. */
@Tag("real-time")
@Tag("thorough")
@Timeout(300)
class WaitingCallsRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final String[] NAMES = {"athens", "byzantium", "cyrene"};

  enum Caller {
    EXECUTE_BLOCKING,
    EXECUTE_BLOCKING_OF_A_WORKER_VERTICLE,
    WORKER_VERTICLE
  }

  private interface Calls {
    void make() throws Exception;
  }

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path folder;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void from(Caller caller, Calls calls) {
    Callable<Future<?>> work = () -> {
      calls.make();
      return Future.succeededFuture();
    };
    var model =
        caller == Caller.EXECUTE_BLOCKING ? ThreadingModel.EVENT_LOOP : ThreadingModel.WORKER;
    vertx
        .deployVerticle(
            context -> caller == Caller.WORKER_VERTICLE ? work.call() : vertx.executeBlocking(work),
            new DeploymentOptions().setThreadingModel(model))
        .await();
  }

  private static void write(Cluster cluster) {
    assertThat(cluster.await(cluster.client("alice").put("toy", "bear")).isOk()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A worker starts, reads, disturbs and closes a cluster, on real and on virtual time")
  void clusters(Caller caller) {
    from(caller, () -> {
      useAndClose(Cluster.local(folder));
      useAndClose(Cluster.simulated(1));
    });
  }

  private static void useAndClose(Cluster cluster) {
    try (cluster) {
      cluster.start(() -> new RaftNode(TIMEOUT), NAMES);
      cluster.attach(Client::new, "bob");
      cluster.join("carol", new Client());
      cluster.outsider("dave");
      String leader = cluster.awaitLeader();
      write(cluster);
      assertThat(cluster.state(leader, RaftNode.State.class)).isNotNull();
      assertThat(cluster.read(RaftNode.class, RaftNode::state)).hasSize(3);
      assertThat(cluster.view()).isNotNull();
      assertThat(cluster.setAside(leader)).isEmpty();
      cluster.pause(leader);
      cluster.resume(leader);
      cluster.crash(leader);
      cluster.awaitLeaderOtherThan(leader);
      cluster.restart(leader);
      SteadyWriter writer = SteadyWriter.start(cluster, "erin");
      cluster.runUntil(() -> !writer.receipts().isEmpty(), LIMIT);
      writer.stop();
      assertThat(writer.lost()).isEmpty();
      cluster.powerOff(leader);
      cluster.loseDisk(leader);
      cluster.runFor(Duration.ofMillis(1));
      assertThat(cluster.waitFor(() -> !cluster.isRunning(leader), LIMIT)).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A worker backs a blueprint up and restores it, and gets a refusal as it was thrown")
  void blueprints(Caller caller) {
    from(caller, () -> {
      var vault = DirectoryTarget.in(vertx, folder);
      var design = Blueprint.of(Mode.QUORUM, () -> new BullyNode(TIMEOUT));
      var backups = BlueprintBackups.of("toys", vault, Clock.systemUTC());
      assertThatThrownBy(() -> design.restoring(Restore.from(vault)))
          .isInstanceOf(RefusedBackupException.class);
      try (Cluster cluster = design.start(Cluster.local(), NAMES)) {
        write(cluster);
        assertThat(backups.origin(backups.full(cluster))).isEmpty();
        assertThatThrownBy(
                () -> BlueprintBackups.of("books", vault, Clock.systemUTC()).full(cluster))
            .isInstanceOf(RefusedBackupException.class);
      }
      try (Cluster cluster = design.restoring(Restore.from(vault)).start(Cluster.local(), NAMES)) {
        assertThat(cluster.await(cluster.client("bob").get("toy"))).isEqualTo(Outcome.ok("bear"));
      }
    });
  }

  private JoinOptions member(ClusterFile list, String place) {
    return JoinOptions.member("athens", list, folder.resolve(place), RaftMessage.class);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A worker joins a cluster of processes, and reads and restores a member's folder")
  void processes(Caller caller) {
    from(caller, () -> {
      ClusterFile list = ClusterFile.local("toys", LIMIT, List.of("athens"), 1);
      list.write(folder);
      try (Cluster cluster = DistributedCluster.join(member(list, "athens"))) {
        cluster.start(() -> new RaftNode(TIMEOUT), "athens").awaitLeader();
        DistributedCluster.connect(folder, LIMIT).close();
        DistributedCluster.joinAsClient(folder).close();
      }
      assertThat(DistributedCluster.salvage(folder.resolve("athens")).lsn()).isPositive();
      DistributedCluster.restore(
          member(list, "new"), DistributedCluster.journalIn(folder.resolve("athens")), "");
    });
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A worker waits for a cluster whose nodes are verticles of its own Vertx")
  void embedded(Caller caller) {
    ClusterFile list = ClusterFile.local("toys", LIMIT, List.of("athens"), 0);
    Cluster cluster = DistributedCluster.join(vertx, member(list, "athens")).await();
    from(caller, () -> {
      try (cluster) {
        cluster.start(() -> new RaftNode(TIMEOUT), "athens").awaitLeader();
        assertThat(cluster.state("athens", RaftNode.State.class)).isNotNull();
        cluster.runFor(Duration.ofMillis(1));
        if (caller != Caller.WORKER_VERTICLE) { // these futures call back on its own context
          Client client = cluster.await(cluster.deploy(new Client()));
          assertThat(cluster.await(client.put("toy", "bear")).isOk()).isTrue();
        }
      }
    });
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A worker opens and closes the servers that have a Vertx of their own")
  void servers(Caller caller) {
    from(caller, () -> {
      new PlaygroundServer(Guest.none(), 0, LIMIT, Optional.empty()).close();
      EditorServer.open(2, 0).close();
      PageServer.start(List.of(), 0, folder, new NotebookEditor(List.of(), JavaCommand.ofThisJvm()))
          .close();
      try (StoreLoop loop = new StoreLoop()) {
        assertThat(loop.await(() -> Future.succeededFuture("bear"))).isEqualTo("bear");
      }
    });
  }
}
