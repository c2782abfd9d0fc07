package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.postgres.PostgresDrill.Report;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Needs PostgreSQL. */
@Tag("real-time")
@Timeout(600)
class PostgresDrillRealTimeTest {
  @TempDir
  private Path folder;

  private Installation installation;

  @BeforeEach
  void find() {
    installation = Needed.postgres();
  }

  private Report fail(Mode mode, Failure... failures) throws Exception {
    try (PostgresDrill drill = new PostgresDrill(installation, folder, mode)) {
      drill.start();
      for (Failure failure : failures) {
        drill.failOver(failure);
        drill.rejoin();
      }
      return drill.report();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "With a synchronous standby no acknowledged write is lost, whatever happens to the primary")
  void sync() throws Exception {
    Report report = fail(Mode.SYNC, Failure.CRASH, Failure.PAUSE, Failure.PARTITION);
    assertThat(report.outages()).hasSize(3);
    assertThat(report.lost()).isZero();
    assertThat(report.violations()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("With an asynchronous standby clients are served again, and the loss is counted")
  void async() throws Exception {
    Report report = fail(Mode.ASYNC, Failure.CRASH, Failure.CRASH);
    assertThat(report.outages()).hasSize(2);
    assertThat(report.lost()).isLessThan(report.acknowledged() / 10);
    assertThat(report.violations()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("After a failover that left no standby, the drill does not crash its last server")
  void lastServer() throws Exception {
    try (PostgresDrill drill = new PostgresDrill(installation, folder, Mode.SYNC)) {
      drill.start();
      drill.failOver(Failure.CRASH); // ends as a false alarm does, with one server
      drill.failOver(Failure.CRASH);
      Report report = drill.report();
      assertThat(report.outages()).hasSize(2);
      assertThat(report.lost()).isZero();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A fence that stops nothing leaves two primaries, and the drill says so")
  void lyingFence() throws Exception {
    try (PostgresDrill drill = new PostgresDrill(installation, folder, Mode.ASYNC)) {
      drill.start(new PowerSwitch(Duration.ofMillis(1), machine -> {}));
      drill.failOver(Failure.PARTITION);
      drill.awaitTwoPrimaries();
      assertThat(drill.report().violations())
          .singleElement()
          .asString()
          .startsWith("O1 one server");
    }
  }

  /** Asks a server for its promise. */
  private static final class Operator extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Standing.class);
    }

    Future<Outcome<Standing>> survey(String server, long epoch) {
      return begin(promise ->
          ask(server, new Survey(epoch), Duration.ofMinutes(1), Standing.class, promise::complete));
    }

    @Override
    public Survey state() {
      return new Survey(0);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Neither a primary nor a standby that may lack acknowledged writes offers itself")
  void offersItself() throws Exception {
    installation.own(folder);
    try (PostgresServer athens = new PostgresServer(installation, folder, "athens", "secret");
        PostgresServer byzantium = new PostgresServer(installation, folder, "byzantium", "secret");
        Cluster cluster = Cluster.local()) {
      athens.create();
      byzantium.follow(athens);
      cluster.startEach(
          name -> new ServerNode(name.equals("athens") ? athens : byzantium, Mode.SYNC),
          "athens",
          "byzantium");
      Operator operator = cluster.join("operator", new Operator());
      for (String server : List.of("athens", "byzantium")) {
        assertThat(promises(cluster, operator.survey(server, 2))).as(server).isFalse();
      }
      athens.await(byzantium, Mode.SYNC);
      assertThat(promises(cluster, operator.survey("byzantium", 2))).isTrue();
      assertThat(promises(cluster, operator.survey("byzantium", 2))).as("twice").isFalse();
    }
  }

  private static boolean promises(Cluster cluster, Future<Outcome<Standing>> answer) {
    return ((Outcome.Ok<Standing>) cluster.await(answer)).value().promised();
  }
}
