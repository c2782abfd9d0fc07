package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.activeactive.Version;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Cluster;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.GSet;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.election.BullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.lab.cli.Exit;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.text.Text;
import dev.understudy.text.TextCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Files of every format that users keep, as a released version wrote them: this one still opens them.
 * A format that gets a new version adds a sample, and the old one stays.
 */
class ReleasedFilesTest {
  @TempDir
  private Path folder;

  private CommandLineOnTrial lab;

  @BeforeEach
  void copyFiles() throws IOException {
    ReleasedSamples.copy("version-1", folder);
    ReleasedSamples.copy("1.4.0", folder.resolve("1.4.0"));
    ReleasedSamples.copy("1.5.0", folder.resolve("1.5.0"));
    lab = new CommandLineOnTrial(folder.resolve("project"));
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private String run(String... arguments) {
    CommandLineOnTrial.Result result = lab.call(arguments);
    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    return result.out();
  }

  private static SortedMap<String, String> rows(Path file) throws IOException {
    SortedMap<String, String> rows = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      JsonNode row = new ObjectMapper().readTree(line);
      rows.put(row.get("key").asString(), row.get("value").asString());
    }
    return rows;
  }

  /** Table t of a store. */
  private SortedMap<String, String> table(String store) throws IOException {
    String target = path("rows of " + store);
    run("backup", "create", "--data", path(store), "--to", target, "--table", "t");
    try (Stream<Path> files = Files.list(Path.of(target))) {
      return rows(files
          .filter(file -> file.getFileName().toString().matches("dump-[^.]*\\.\\d+Z\\.jsonl"))
          .findFirst()
          .orElseThrow());
    }
  }

  @Test
  @DisplayName("A store: its keys, overwritten and of many scripts")
  void store() throws IOException {
    assertThat(run("store", "get", "alice", "--data", path("store"))).isEqualTo("42\n");
    assertThat(table("store"))
        .isNotEmpty()
        .isEqualTo(rows(folder.resolve("expected/rows-330.jsonl")));
  }

  @Test
  @DisplayName("A store with a snapshot")
  void snapshot() throws IOException {
    Path store = Files.createDirectory(folder.resolve("with snapshot"));
    try (InputStream file = Files.newInputStream(folder.resolve("store-with-snapshot.zip"));
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, store.resolve(Path.of(entry.getName()).getFileName()));
      }
    }
    assertThat(run("store", "get", "load-0000000001", "--data", store.toString()))
        .startsWith("1181 ");
  }

  @Test
  @DisplayName("A vault: its chain of backups is restored to the end, and to a record within it")
  void vault() throws IOException {
    assertThat(run("backup", "list", "--from", path("vault"), "--json")).contains("000003-log");
    run("backup", "restore", "--from", path("vault"), "--into", path("end"));
    run("backup", "restore", "--from", path("vault"), "--into", path("250"), "--to-index", "250");
    assertThat(table("end")).isEqualTo(rows(folder.resolve("expected/rows-300.jsonl")));
    assertThat(table("250")).isEqualTo(rows(folder.resolve("expected/rows-250.jsonl")));
  }

  @Test
  @DisplayName("A schedule of faults still breaks what it broke, and a history is still judged")
  void scheduleAndHistory() {
    CommandLineOnTrial.Result broken = lab.call("replay", path("schedule.jsonl"));
    assertThat(broken.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(broken.out()).contains("R1 ");
    assertThat(run("check-history", path("history.jsonl"), "--model", "store"))
        .isEqualTo("linearizable\n");
  }

  @Test
  @DisplayName("So does a schedule that names its wake order and offload time")
  void laterSchedule() {
    CommandLineOnTrial.Result broken = lab.call("replay", path("1.4.0/schedule.jsonl"));
    assertThat(broken.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(broken.out()).contains("R1 ");
  }

  @Test
  @DisplayName("A pruned vault still knows when its abandoned history ran")
  void prunedFork() {
    String vault = path("1.4.0/pruned-fork");
    String abandoned = "2027-01-01T23:10:16.074Z";
    assertThat(lab.call(
                "backup",
                "restore",
                "--from",
                vault,
                "--into",
                path("then"),
                "--to-time",
                abandoned)
            .err())
        .contains(abandoned + " is out of reach");
    run("backup", "restore", "--from", vault, "--into", path("now"));
    assertThat(run("store", "get", "a", "--data", path("now"))).isEqualTo("4\n");
  }

  @Test
  @DisplayName("A large CRDT value: its copy has 1,200 elements, and two deltas add one each")
  void crdtDeltas() throws IOException {
    try (Cluster cluster = Cluster.local(folder.resolve("nodes"))) {
      cluster.start(() -> new CrdtNode<>(GSet.EMPTY), "athens");
      restartOn("1.4.0/crdt-deltas", cluster, "athens");
      assertThat(cluster.state("athens", GSet.class).elements())
          .hasSize(1202)
          .contains("bear", "kite");
    }
  }

  @Test
  @DisplayName("A blueprint's cluster: its file, a member's log and the storage's highest epoch")
  void blueprint() throws IOException {
    assertThat(ClusterFile.last(folder.resolve("1.5.0/blueprint")).orElseThrow().attached())
        .containsExactly("storage");
    try (Cluster cluster = Cluster.local(folder.resolve("nodes"))) {
      cluster.attach(FencedStorage::new, "storage");
      restartOn("1.5.0/blueprint/storage", cluster, "storage");
      assertThat(cluster.state("storage", FencedStorage.State.class).highestEpoch())
          .isPositive();
      cluster.crash("storage");
      var design = Blueprint.of(Mode.QUORUM, () -> new BullyNode(Duration.ofSeconds(1)));
      cluster.start(design::newMember, "cyrene");
      restartOn("1.5.0/blueprint/cyrene", cluster, "cyrene");
      assertThat(cluster.state("cyrene", LogReplica.State.class).log().toString())
          .contains("toy", "bear");
    }
  }

  @Test
  @DisplayName("Two siblings that were written at one member")
  void siblings() throws IOException {
    try (Cluster cluster = Cluster.local(folder.resolve("nodes"))) {
      cluster.start(Blueprint.activeActive(new Siblings())::newMember, "athens");
      restartOn("1.5.0/siblings", cluster, "athens");
      assertThat(
              cluster.state("athens", ActiveActiveNode.State.class).versions().get("toy"))
          .extracting(Version::value)
          .containsExactlyInAnyOrder("bear", "kite");
    }
  }

  @Test
  @DisplayName("An active-active member's snapshot with two siblings, and a third one in its log")
  void compacted() throws IOException {
    try (Cluster cluster = Cluster.local(folder.resolve("nodes"))) {
      cluster.start(Blueprint.activeActive(new Siblings())::newMember, "athens");
      cluster.crash("athens");
      ReleasedSamples.copy("2.0.0/compacted", folder.resolve("nodes/athens"));
      cluster.restart("athens");
      assertThat(
              cluster.state("athens", ActiveActiveNode.State.class).versions().get("toy"))
          .extracting(Version::value)
          .containsExactlyInAnyOrder("bear", "kite", "fox");
    }
  }

  private void restartOn(String sample, Cluster cluster, String node) throws IOException {
    cluster.crash(node);
    ReleasedSamples.copy(sample, folder.resolve("nodes").resolve(node));
    cluster.restart(node);
  }

  @Test
  @DisplayName("A trace is read, and written as it was")
  void trace() {
    run("view", path("trace.jsonl"), "--trace", "--out", path("again.jsonl"));
    assertThat(folder.resolve("again.jsonl"))
        .hasSameTextualContentAs(folder.resolve("trace.jsonl"));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A notebook gives the outputs that are in it")
  void notebook() {
    assertThat(List.of(run("notebooks", "--compare", path("notebook.ipynb")).split("\n")))
        .last()
        .asString()
        .contains("0 errors");
  }

  @Test
  @DisplayName("A saved text opens")
  void text() throws IOException {
    Text text = new Text("reader");
    TextCodec.decode(Files.readAllBytes(folder.resolve("text/saved.bin"))).forEach(text::apply);
    assertThat(text).hasToString(Files.readString(folder.resolve("text/expected.txt")));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A design file is reviewed, whatever the verdict")
  void design() {
    CommandLineOnTrial.Result result = lab.call("review", path("design.json"));
    assertThat(result.status()).as(result.err()).isIn(Exit.HOLDS, Exit.DOES_NOT_HOLD);
  }
}
