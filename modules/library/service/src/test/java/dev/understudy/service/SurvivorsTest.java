package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.StoredJournal;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.HardState;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.storage.RealDisk;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of the folders that are left is backed up, and what is said about it. */
class SurvivorsTest {
  private final Vertx vertx = Vertx.vertx();
  private final ClusterFile list =
      ClusterFile.local("shop", Duration.ofSeconds(1), List.of("a", "b", "c"), 0);

  @TempDir
  private Path data;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static StoredJournal journal(long... terms) {
    List<Entry> log =
        Arrays.stream(terms).mapToObj(term -> new Entry(term, null)).toList();
    return StoredJournal.of(List.of(new HardState(9, "")), 0, List.of(), log);
  }

  /** A member of the cluster with this label, which once had two entries and now has these. */
  private ClusterFile member(String name, String label, long... terms) {
    JoinOptions member = JoinOptions.member(name, list, data.resolve(name), RaftMessage.class);
    ClusterFile founded = DistributedCluster.restore(member, journal(1, 1), label);
    Path journal = data.resolve(name).resolve("journal");
    TemporaryFiles.delete(journal);
    vertx
        .timer(1)
        .compose(onLoop -> journal(terms).writeTo(new RealDisk(vertx, journal)))
        .await();
    return founded;
  }

  @Test
  @DisplayName("A later term beats a longer log, and only a majority has every acknowledged write")
  void majority() {
    ClusterFile founded = member("a", "", 1, 1, 1, 1);
    assertThat(new Survivors(data, founded).mayLackWrites()).isTrue();
    member("b", "", 1, 1, 2);
    Survivors both = new Survivors(data, Survivors.listOf(data));
    assertThat(both.mayLackWrites()).isFalse();
    assertThat(both.statement()).contains("2 of 3", "is in b", "entry 3", "no acknowledged write");
  }

  @ParameterizedTest
  @CsvSource({
    "QUORUM, c, false",
    "ASYNC, a, true",
    "SEMI_SYNC, a, true",
    "SYNC, a, false",
    "SYNC, c, true"
  })
  @DisplayName("A majority of the folders has every acknowledged write only in some modes")
  void modes(Mode mode, String inSync, boolean mayLackWrites) {
    ClusterFile replicas = new ClusterFile(
        ProcessProtocol.replication(mode), list.timeout(), list.members(), list.clients());
    StoredJournal journal = StoredJournal.of(
        List.of(new Configuration(2, 0, mode, List.of(inSync))),
        0,
        List.of(),
        List.of(new dev.understudy.replication.Entry(1, null)));
    for (String name : List.of("a", "b")) {
      DistributedCluster.restore(
          JoinOptions.member(name, replicas, data.resolve(name), RaftMessage.class), journal, "");
    }
    assertThat(new Survivors(data, Survivors.listOf(data)).mayLackWrites())
        .isEqualTo(mayLackWrites);
  }

  @Test
  @DisplayName("A folder that has lost its end, or is of another cluster, makes no majority")
  void unsound() {
    ClusterFile founded = member("a", "", 1, 1);
    member("b", "", 1);
    member("c", "other", 1, 1, 5);
    Survivors survivors = new Survivors(data, founded);
    assertThat(survivors.mayLackWrites()).isTrue();
    assertThat(survivors.statement())
        .contains("1 of 3", "is in a", "lost the end", "c: it belongs to another cluster");
    assertThatThrownBy(() -> Survivors.listOf(data)).hasMessageContaining("several clusters");
  }

  /** Changes the byte that lies this many percent into the member's first file of the journal. */
  private void damage(String member, int percent) throws IOException {
    Path file = data.resolve(member).resolve("journal/wal-0000000000000001.log");
    byte[] bytes = Files.readAllBytes(file);
    int index = (int) ((bytes.length - 1L) * percent / 100);
    bytes[index] = (byte) ~bytes[index];
    Files.write(file, bytes);
  }

  @Test
  @DisplayName("A damaged folder makes no majority, and is used only if it still has the most")
  void damaged() throws IOException {
    ClusterFile founded = member("a", "", 1, 1, 1, 1);
    damage("a", 100);
    member("b", "", 1, 1);
    assertThat(new Survivors(data, founded).statement())
        .contains("1 of 3", "is in a", "is damaged in", "saved up to entry 3", "are missing");
    member("c", "", 1, 1, 1);
    assertThat(new Survivors(data, founded).statement())
        .contains("2 of 3", "is in c", "is damaged in", "no acknowledged write");
    damage("b", 0);
    assertThat(new Survivors(data, founded).statement())
        .contains("1 of 3", "is in c", "Not used: b", "No entry lies before", "are missing");
  }

  @Test
  @DisplayName("Where a majority may lack writes, a longer damaged log beats it")
  void damagedLeader() throws IOException {
    ClusterFile replicas = new ClusterFile(
        ProcessProtocol.replication(Mode.ASYNC), list.timeout(), list.members(), list.clients());
    var entry = new dev.understudy.replication.Entry(1, null);
    for (String name : List.of("a", "b", "c")) {
      DistributedCluster.restore(
          JoinOptions.member(name, replicas, data.resolve(name), RaftMessage.class),
          StoredJournal.of(List.of(), 0, List.of(), List.of(entry)),
          "");
    }
    Path journal = data.resolve("b/journal");
    StoredJournal longer = StoredJournal.of(List.of(), 0, List.of(), List.of(entry, entry, entry));
    TemporaryFiles.delete(journal);
    vertx
        .timer(1)
        .compose(onLoop -> longer.writeTo(new RealDisk(vertx, journal)))
        .await();
    damage("b", 100);
    assertThat(new Survivors(data, Survivors.listOf(data)).statement())
        .contains("is in b", "ends with entry 2", "are missing");
  }

  @ParameterizedTest
  @CsvSource({"0.3, raft", "0.3, replication", "1.0.0, raft", "1.0.0, replication"})
  @Tag("thorough")
  @DisplayName("A damaged folder of a release gives the entries before the damage")
  void released(String release, String protocol) throws IOException {
    Path zip = Path.of("src/test/resources/released", release, protocol + ".zip");
    try (FileSystem archive = FileSystems.newFileSystem(zip);
        Stream<Path> files = Files.walk(archive.getPath(protocol, "athens"))) {
      for (Path file : files.toList()) {
        Files.copy(file, data.resolve(file.subpath(1, file.getNameCount()).toString()));
      }
    }
    Path athens = data.resolve("athens");
    try (Stream<Path> files = Files.list(athens.resolve("journal"))) {
      files.filter(file -> file.toString().endsWith(".snap")).forEach(TemporaryFiles::delete);
    }
    List<String> all = entriesOf(DistributedCluster.journalIn(athens));
    damage("athens", 50);
    List<String> saved = entriesOf(DistributedCluster.salvage(athens));
    assertThat(saved).isNotEmpty().hasSizeLessThan(all.size());
    assertThat(saved.equals(all.subList(0, saved.size()))).isTrue();
    assertThat(new Survivors(data, Survivors.listOf(data)).statement())
        .contains("ends with entry " + saved.size() + ".", "is damaged in", "are missing");
  }

  private static List<String> entriesOf(StoredJournal journal) {
    return journal.lines().filter(line -> line.startsWith("entry")).toList();
  }
}
