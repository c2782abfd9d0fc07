package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.election.BullyNode;
import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a state machine has stored in a release still opens, and takes further commands. */
@Tag("real-time")
@Timeout(300)
class ReleasedMachineRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Blueprint DESIGN = Blueprint.of(
          Mode.QUORUM, () -> new BullyNode(Duration.ofMillis(300)))
      .replicating(Shelf::new);

  /** Its types must stay those of the samples. */
  static final class Shelf
      implements StateMachine<Shelf.Stock, String, SortedMap<String, Integer>> {
    record Stock(String toy, int pieces) {}

    private SortedMap<String, Integer> toys = new TreeMap<>();

    @Override
    public String apply(Stock more) {
      toys.merge(more.toy(), more.pieces(), Integer::sum);
      return toys.toString();
    }

    @Override
    public SortedMap<String, Integer> snapshot() {
      return toys;
    }

    @Override
    public void restore(SortedMap<String, Integer> state) {
      toys = new TreeMap<>(state);
    }
  }

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path folder;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static String shelfWithOneMoreBear(Cluster cluster) {
    Client bob = cluster.join("bob", Client.concurrent(LIMIT, 0));
    var shelf = RaftClient.of(Shelf.class, bob).submit(new Shelf.Stock("bear", 1));
    cluster.runUntil(shelf::isComplete, LIMIT);
    return cluster.await(shelf);
  }

  @Test
  @DisplayName("A backup with three bears")
  void backup() throws IOException {
    ReleasedSamples.copy("1.6.0/machine-vault", folder);
    try (Cluster cluster = Cluster.simulated(1)) {
      DESIGN.restoring(Restore.from(DirectoryTarget.in(vertx, folder))).start(cluster, "athens");
      assertThat(shelfWithOneMoreBear(cluster)).isEqualTo("{bear=4}");
    }
  }

  @Test
  @DisplayName("A member's log that begins with that backup, and adds four kites")
  void log() throws IOException {
    assertThat(shelfWithOneMoreBearIn("1.6.0/machine")).isEqualTo("{bear=4, kite=4}");
  }

  @Test
  @DisplayName("An archive in which oscar takes the three bears, after four kites were added")
  void archive() throws IOException {
    ReleasedSamples.copy("2.0.0/archive", folder);
    Restore point = BlueprintBackups.of(
            "shelf", DirectoryTarget.in(vertx, folder), Clock.systemUTC())
        .before(write -> write.client().equals("oscar"));
    try (Cluster cluster = DESIGN.restoring(point).start(Cluster.simulated(1), "athens")) {
      assertThat(shelfWithOneMoreBear(cluster)).isEqualTo("{bear=4, kite=4}");
    }
  }

  @Test
  @DisplayName("A member's log that names that point of the archive, and adds two foxes")
  void restored() throws IOException {
    assertThat(shelfWithOneMoreBearIn("2.0.0/restored")).isEqualTo("{bear=4, fox=2, kite=4}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.0.0", "3.0.0"})
  @DisplayName("An embedded member with ten bears in its snapshot, and ten kites in convoys")
  void convoys(String release) throws IOException {
    ReleasedSamples.copy(release + "/convoys", folder);
    ClusterFile list = ClusterFile.local("shelf", Duration.ofSeconds(1), List.of("athens"), 0);
    EmbeddedMember<Shelf.Stock, String> member = EmbeddedMember.inCluster("shelf")
        .members("athens=" + list.members().get("athens"))
        .name("athens")
        .folder(folder)
        .deadline(LIMIT)
        .start(vertx, new Shelf())
        .await();
    assertThat(member.submit(new Shelf.Stock("bear", 1)).await()).isEqualTo("{bear=11, kite=10}");
  }

  private String shelfWithOneMoreBearIn(String sample) throws IOException {
    try (Cluster cluster = DESIGN.start(Cluster.local(folder), "athens")) {
      cluster.crash("athens");
      ReleasedSamples.copy(sample, folder.resolve("athens"));
      cluster.restart("athens");
      return shelfWithOneMoreBear(cluster);
    }
  }
}
