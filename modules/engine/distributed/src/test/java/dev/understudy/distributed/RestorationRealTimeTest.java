package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftBackup;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real folders are read without their member, and restored. */
@Tag("real-time")
@Timeout(600)
class RestorationRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path data;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private JoinOptions member(String name, ClusterFile list, String folder) {
    return JoinOptions.member(name, list, data.resolve(folder), RaftMessage.class);
  }

  private Cluster start(JoinOptions member) {
    Cluster here = DistributedCluster.join(vertx, member).await();
    var options =
        RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(100)).withSnapshotEvery(4);
    here.deploy(member.name(), new RaftServer(new KeyValueMachine(), options)).await();
    return here;
  }

  private static Path newest(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("journal"))) {
      return files.filter(file -> file.toString().endsWith(suffix)).max(Path::compareTo).orElseThrow();
    }
  }

  @Test
  @DisplayName("A folder with a torn end and a bad snapshot is read unchanged, and founds a cluster")
  void roundTrip() throws IOException {
    ClusterFile list = ClusterFile.local("shop", SeveralPlacements.SILENCE, List.of("athens"), 0);
    Path old = data.resolve("old");
    try (Cluster here = start(member("athens", list, "old"))) {
      Client client = here.deploy(new Client()).await();
      for (int i = 0; i < 14; i++) {
        String value = "v" + i;
        Asking.untilDone(here, () -> client.put("paw", value));
      }
      assertThatThrownBy(() -> DistributedCluster.journalIn(old)).hasMessageContaining("in use");
    }
    Path segment = newest(old, ".log");
    long size = Files.size(Files.writeString(segment, "torn", StandardOpenOption.APPEND));
    Files.writeString(newest(old, ".snap"), "rotten");
    RaftBackup backup = RaftBackup.of(DistributedCluster.journalIn(old));
    assertThat(backup.toString()).contains("torn end", "check this disk");
    assertThat(backup.mayLackWrites()).isFalse();
    assertThat(segment).hasSize(size);

    var journal = backup.journalFor(List.of("athens"));
    assertThatThrownBy(() -> DistributedCluster.restore(member("athens", list, "old"), journal, ""))
        .hasMessageContaining("not empty");
    DistributedCluster.restore(member("athens", list, "new"), journal, "");
    try (Cluster here = start(member("athens", list, "new"))) {
      Client client = here.deploy(new Client()).await();
      assertThat(Asking.untilDone(here, () -> client.get("paw"))).isEqualTo("v13");
      Path copy = Files.createDirectories(data.resolve("copy/journal"));
      here.runUntil(() -> isCommitNoted(data.resolve("new/journal"), copy), LIMIT);
    }
    assertThat(data.toFile().list()).containsExactlyInAnyOrder("old", "new", "copy");
  }

  private static boolean isCommitNoted(Path journal, Path copy) {
    try (Stream<Path> files = Files.list(journal)) {
      for (Path file : files.toList()) {
        Files.write(copy.resolve(file.getFileName()), Files.readAllBytes(file));
      }
      RaftBackup backup = RaftBackup.of(DistributedCluster.journalIn(copy.getParent()));
      return backup.committedIndex() == backup.lastIndex();
    } catch (IOException | IllegalArgumentException changing) {
      return false;
    }
  }

  @Test
  @DisplayName("Machines agree on the new identity, which has no seat for an empty or an old folder")
  void identity() {
    ClusterFile list = ClusterFile.local("shop", SeveralPlacements.SILENCE, List.of("a", "b"), 0);
    var journal = RaftBackup.of(new KeyValueMachine(), 1).journalFor(List.of("a", "b"));
    ClusterFile first = DistributedCluster.restore(member("a", list, "1/a"), journal, "");
    assertThat(DistributedCluster.restore(member("b", list, "2/b"), journal, "")).isEqualTo(first);
    ClusterFile second = DistributedCluster.restore(member("b", list, "3/b"), journal, "again");
    assertThat(second.identity().isForeignTo(first.identity())).isTrue();
    assertThatThrownBy(() -> Gate.at(data.resolve("3/b"), "b", first))
        .hasMessageContaining("another cluster");
    Admission empty =
        new Admission("b", FolderIdentity.first("b", list, "f0"), list, new SplittableRandom(1));
    FolderIdentity restored = IdentityFile.readIfSound(data.resolve("1/a")).orElseThrow();
    assertThatThrownBy(() -> empty.onGreeting(new IdentityMessage.Greeting(restored, true, "")))
        .hasMessageContaining("is empty");
  }
}
