package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be told from the folders of a cluster without starting it. */
class ClusterFolderTest {
  @TempDir
  private Path temporary;

  private final ClusterFile fresh =
      ClusterFile.local("raft", Duration.ofSeconds(1), List.of("a", "b", "c"), 1);

  private Path founded(String name) {
    Path data = temporary.resolve(name);
    new ClusterFolder(data).plan(fresh).write();
    return data;
  }

  private static ClusterFolder.Plan plan(Path data) {
    return new ClusterFolder(data).plan(ClusterFile.last(data).orElseThrow());
  }

  @Test
  @DisplayName("Wiped, foreign and swapped folders are each named with their cause and the repair")
  void unfit() throws IOException {
    Path data = founded("my data");
    assertThat(plan(data).unfit()).isEmpty();
    new ClusterFolder(data).setAside("b");
    new ClusterFolder(data).setAside("c");
    Files.move(data.resolve("a"), data.resolve("b"));
    Files.move(founded("other").resolve("c"), data.resolve("c"));
    Map<String, String> unfit = plan(data).unfit();
    assertThat(unfit.get("a"))
        .contains("wiped")
        .endsWith("./lab cluster replace a --data '" + data + "'");
    assertThat(unfit.get("b")).contains("belongs to the member a");
    assertThat(unfit.get("c")).contains("another cluster");
    assertThat(data.resolve("a")).doesNotExist();
  }

  @Test
  @DisplayName("Without the cluster file, the remaining folders remember a wiped one")
  void fileLost() {
    Path data = founded("data");
    new ClusterFolder(data).setAside("a");
    assertThat(new ClusterFolder(data).plan(fresh).unfit()).containsOnlyKeys("a");
  }

  @Test
  @DisplayName("An empty folder founds nothing next to data from before identities")
  void nextToOldData() throws IOException {
    Files.writeString(
        Files.createDirectories(temporary.resolve("c/journal")).resolve("wal"), "data");
    assertThatThrownBy(() -> Gate.at(temporary.resolve("a"), "a", fresh))
        .hasMessageContaining("wiped");
  }

  @Test
  @DisplayName("The original list does not take a member back to the address that it has left")
  void moved() {
    Path data = founded("data");
    ClusterFile stored = ClusterFile.read(data);
    ClusterFile original = stored.with(ClusterIdentity.NONE);
    ClusterIdentity moved = stored.identity().vacating("c", "127.0.0.1:1");
    new ClusterFolder(data).record(moved);
    assertThat(new ClusterFolder(data).reconcile(original).members())
        .containsEntry("c", "127.0.0.1:1");
    assertThat(original.following(moved).members()).containsEntry("c", "127.0.0.1:1");
  }

  @Test
  @DisplayName("Only a folder that the cluster has put out of use is set aside, also by a start")
  void interruptedReplace() {
    Path data = founded("data");
    ClusterFolder folder = new ClusterFolder(data);
    assertThat(folder.makeRoomFor("c")).isEmpty();
    ClusterFile list = ClusterFile.read(data);
    folder.record(list.identity().vacating("c", list.members().get("c")));
    assertThat(plan(data).unfit()).isEmpty();
    assertThat(data.resolve("c.old-1")).doesNotExist();
    plan(data).write();
    assertThat(data.resolve("c.old-1")).exists();
    assertThat(folder.makeRoomFor("c")).as("for a command that comes late").isEmpty();
    folder.record(ClusterFile.read(data).identity().vacating("c", list.members().get("c")));
    assertThat(folder.makeRoomFor("c")).contains(data.resolve("c.old-2"));
  }

  @Test
  @DisplayName("Nothing is in the way of a new member that has a seat, but is not listed yet")
  void seatBeforeList() {
    Path data = founded("data");
    ClusterFolder folder = new ClusterFolder(data);
    folder.record(ClusterFile.read(data).identity().vacating("d", "127.0.0.1:1"));
    assertThat(ClusterFile.read(data).members()).doesNotContainKey("d");
    assertThat(folder.makeRoomFor("d")).isEmpty();
  }

  @Test
  @DisplayName("A first start that ends before the journal is open has lost nothing")
  void failedFirstStart() {
    try (Gate first = Gate.at(temporary.resolve("a"), "a", fresh)) {
      first.folder().nextStart();
    }
    try (Gate second = Gate.at(temporary.resolve("a"), "a", fresh)) {
      assertThat(second.isBlank()).isTrue();
    }
  }

  @Test
  @DisplayName("A list on the command line replaces neither members nor protocol")
  void flags() {
    ClusterFolder folder = new ClusterFolder(founded("data"));
    assertThatThrownBy(() -> folder.reconcile(fresh.withMember("d", "127.0.0.1:1")))
        .hasMessageContaining("are [a, b, c]");
    assertThatThrownBy(() -> folder.reconcile(
            new ClusterFile("replication", fresh.timeout(), fresh.members(), fresh.clients())))
        .hasMessageContaining("runs raft");
    assertThat(folder.reconcile(fresh).members()).as("they may move").isEqualTo(fresh.members());
    Endpoint.ofThisProcess(1, "token").write(temporary.resolve("data/a"));
    assertThatThrownBy(() -> folder.reconcile(fresh)).hasMessageContaining("stop the cluster");
  }

  @Test
  @DisplayName(
      "A copy finds no process of its original, leads no client there, and gets other ports")
  void copy() throws IOException {
    Path data = founded("data");
    Endpoint.ofThisProcess(1, "token").write(data.resolve("a"));
    Path copy = temporary.resolve("copy");
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(data.relativize(file)));
      }
    }
    assertThat(RunningMember.find(data, "a")).isPresent();
    assertThat(RunningMember.find(copy, "a")).isEmpty();
    assertThatThrownBy(() -> ClusterFile.read(copy)).hasMessageContaining("is a copy of");
    assertThat(plan(copy).list().members()).isNotEqualTo(ClusterFile.read(data).members());
  }

  @Test
  @DisplayName("A folder on which no node has started is not left behind")
  void nothingLeft() {
    Gate.at(temporary.resolve("data/a"), "a", fresh).close();
    assertThat(temporary).isEmptyDirectory();
  }
}
