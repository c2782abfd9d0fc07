package dev.understudy.lab;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a state machine on a blueprint has stored in 1.6.0 still opens, and takes further commands. */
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

  @TempDir
  private Path folder;

  private void copy(String sample, Path into) throws IOException {
    try (InputStream bytes = getClass().getResourceAsStream("/released/1.6.0/" + sample)) {
      Files.copy(bytes, into.resolve(Path.of(sample).getFileName()), REPLACE_EXISTING);
    }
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
    copy("machine-vault/000001-full.json", folder);
    copy("machine-vault/000001-full.snap-0000000000000003.snap", folder);
    Vertx vertx = Vertx.vertx();
    try (Cluster cluster = Cluster.simulated(1)) {
      DESIGN.restoring(Restore.from(DirectoryTarget.in(vertx, folder))).start(cluster, "athens");
      assertThat(shelfWithOneMoreBear(cluster)).isEqualTo("{bear=4}");
    } finally {
      vertx.close().await();
    }
  }

  @Test
  @DisplayName("A member's log that begins with that backup, and adds four kites")
  void log() throws IOException {
    try (Cluster cluster = DESIGN.start(Cluster.local(folder), "athens")) {
      cluster.crash("athens");
      copy("machine/wal-0000000000000001.log", folder.resolve("athens"));
      cluster.restart("athens");
      assertThat(shelfWithOneMoreBear(cluster)).isEqualTo("{bear=4, kite=4}");
    }
  }
}
