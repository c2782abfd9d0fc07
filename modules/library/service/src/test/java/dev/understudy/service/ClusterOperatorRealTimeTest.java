package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.ProcessCluster;
import dev.understudy.distributed.RunningMember;
import dev.understudy.launch.Program;
import dev.understudy.raft.RaftAdmin;
import dev.understudy.store.StoreLoop;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters on the folders that earlier releases wrote; some are changed while a client writes. */
@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
class ClusterOperatorRealTimeTest {
  private static final int MAX_ATTEMPTS = 10;

  /** The refusals of a member that has not heard from another one in time. */
  private static final String SILENT_MEMBER =
      ".*(no majority would work: first start|no majority of .* would work without).*";

  private static final Path RELEASED = Path.of("src/test/resources/released");

  @TempDir
  private Path temporary;

  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
  private volatile boolean isWriting = true;
  private Path data;
  private LocalCluster cluster;
  private ClusterOperator operator;

  /** A member's process; its arguments are the folder of the cluster and its name. */
  static final class Member {
    private Member() {}

    public static void main(String[] arguments) {
      Path data = Path.of(arguments[0]);
      ClusterFile list = ClusterFile.read(data);
      StoreMember member = new StoreMember(
          data, ProcessProtocol.named(list.protocol()).options(data, arguments[1], list));
      member.process().endingWith(System.in).endingAfter(Duration.ofMinutes(15));
      System.err.println(member.run(() -> System.out.println(ProcessCluster.READY)));
      System.exit(0);
    }
  }

  private void unpack(String zip, String folder) throws IOException {
    try (FileSystem archive = FileSystems.newFileSystem(RELEASED.resolve(zip));
        Stream<Path> files = Files.walk(archive.getPath(""))) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, temporary.resolve(file.toString()));
      }
    }
    data = temporary.resolve(folder);
    cluster = new LocalCluster(
        data,
        name ->
            Program.java(Member.class, "-Xmx128m").with(data.toString(), name).command());
    operator = new ClusterOperator(data, cluster::start, line -> {});
  }

  private ClusterFolder.Plan plan() {
    return cluster.plan(Optional.empty(), Optional.empty(), Optional.empty());
  }

  private void write(Client client, int number) {
    client.put("new-" + number, "yes").onSuccess(outcome -> {
      if (outcome.isOk()) {
        acknowledged.add("new-" + number);
      }
      if (isWriting) {
        Vertx.currentContext().owner().setTimer(100, timer -> write(client, number + 1));
      }
    });
  }

  private void assertNothingIsLost(DistributedCluster.Client here) throws IOException {
    here.cluster().runUntil(() -> !acknowledged.isEmpty(), Duration.ofMinutes(2));
    isWriting = false;
    Client reader = here.next();
    for (String line : Files.readAllLines(temporary.resolve("expected.tsv"))) {
      String[] entry = line.split("\t", 2);
      assertThat(read(here, reader, entry[0]))
          .as(entry[0])
          .isEqualTo(entry.length > 1 ? entry[1] : null);
    }
    acknowledged.forEach(key -> assertThat(read(here, reader, key)).as(key).isEqualTo("yes"));
  }

  private static String read(DistributedCluster.Client here, Client reader, String key) {
    for (int attempt = 1; ; attempt++) {
      Outcome<String> outcome = here.cluster().await(reader.get(key));
      if (outcome instanceof Outcome.Ok<String> ok) {
        return ok.value();
      }
      assertThat(outcome.toString()).as("the read of " + key).contains("no answer within");
      assertThat(attempt).as("reads of %s with %s", key, outcome).isLessThan(MAX_ATTEMPTS);
      System.out.println("REPEATED the read of " + key + ": " + outcome);
    }
  }

  /** Repeats a command that has timed out on a busy machine, or had to wait for another. */
  private static void patiently(Runnable command) {
    for (int attempt = 1; ; attempt++) {
      try {
        command.run();
        return;
      } catch (IllegalStateException | IllegalArgumentException failed) {
        if (attempt == MAX_ATTEMPTS || !isStall(failed)) {
          throw failed;
        }
        System.out.println("REPEATED an order: " + failed.getMessage());
      }
    }
  }

  private static boolean isStall(Throwable failed) {
    String message = String.valueOf(failed.getMessage());
    return failed instanceof TimeoutException
        || message.startsWith("no majority accepts a new leader") // within ten seconds
        || message.matches(SILENT_MEMBER)
        || (failed.getCause() != null && isStall(failed.getCause()));
  }

  @AfterEach
  void stop() {
    if (ClusterFile.existsIn(data)) {
      cluster.stop();
    }
  }

  /**
   * Raft's members have snapshots. In 0.3 one was replaced, and the first leader of replication lags.
   * The journals of 1.0.0 are binary, and those of replication's followers end in zeros.
   * In 1.1.0 the cluster file and the identities have checksums.
   */
  @ParameterizedTest
  @CsvSource({
    "0.3, RAFT, raft",
    "0.3, RAFT, restored",
    "0.3, REPLICATION, replication",
    "0.3, REPLICATION, restored",
    "1.0.0, RAFT, raft",
    "1.0.0, RAFT, restored",
    "1.0.0, REPLICATION, replication",
    "1.0.0, REPLICATION, restored",
    "1.1.0, RAFT, raft",
    "1.1.0, RAFT, restored",
    "1.1.0, REPLICATION, replication",
    "1.1.0, REPLICATION, restored"
  })
  @DisplayName("A cluster of an earlier release continues from its folders, and from its backup")
  void continues(String release, ProcessProtocol protocol, String folder) throws Exception {
    unpack(release + "/" + protocol.word() + ".zip", folder);
    try (StoreLoop loop = new StoreLoop()) {
      if (folder.equals("restored")) {
        Path store = temporary.resolve("store");
        loop.await(() -> Restore.from(DirectoryTarget.in(loop.vertx(), temporary.resolve("backup")))
            .into(loop.vertx(), store));
        ClusterBackup.found(store, temporary, data, new TreeMap<>(), Optional.empty(), "restored");
      }
      plan().write();
      ClusterFile list = ClusterFile.read(data);
      for (String name : list.members().keySet()) { // in this process, which is faster
        loop.await(() -> DistributedCluster.join(loop.vertx(), protocol.options(data, name, list))
            .compose(member -> member.deploy(name, protocol.node(list, credential -> false))));
      }
      try (var here = DistributedCluster.joinAsClient(data)) {
        write(here.next(), 0);
        assertNothingIsLost(here);
      }
    }
  }

  @Test
  @DisplayName("An application of release 0.3 compiles, and its own state machines continue")
  void application() throws Exception {
    unpack("0.3/shops.zip", "");
    assertThat(readWith("0.3/Shops.java")).contains("1275 bears of 1275; the books agree: true");
  }

  @ParameterizedTest
  @CsvSource({"1.0.0", "1.1.0"})
  @DisplayName("An application of 1.0.0 continues from the folders and the backup of each release")
  void embeddedApplication(String release) throws Exception {
    unpack(release + "/releases.zip", "");
    assertThat(readWith("1.0.0/Releases.java"))
        .contains(Stream.of("mixed", "second", "restored")
            .map(folder -> folder + ": worth 1395 of 1395, foxes 21 of 21")
            .toList());
  }

  private String readWith(String program) throws Exception {
    Path released = RELEASED.resolve(program);
    // Its fixed ports move below those from which other tests draw theirs meanwhile.
    String source = Files.readString(released).replaceAll("(, |:)273", "$173");
    return Program.java(
            Files.writeString(data.resolve(released.getFileName()), source).toString())
        .with("read", data.toString())
        .output(Duration.ofMinutes(10));
  }

  @Test
  @DisplayName("Raft keeps every write through add, replace and remove, which no client may order")
  void raft() throws IOException {
    unpack("clusters.zip", "raft");
    cluster.start(plan());
    try (var here = DistributedCluster.joinAsClient(data)) {
      write(here.next(), 0);
      patiently(() -> operator.add("delphi"));
      ClusterOperator unlucky = new ClusterOperator(
          data,
          name -> {
            throw new IllegalStateException("it dies");
          },
          line -> {});
      assertThatThrownBy(() -> unlucky.add("ephesus")).isInstanceOf(IllegalStateException.class);
      assertThat(ClusterFile.read(data).members()).doesNotContainKey("ephesus");
      assertThatThrownBy(
              () -> here.cluster().await(new RaftAdmin(here.next(), "").remove("delphi")))
          .hasMessageContaining("only an operator");
      patiently(() -> operator.transfer("athens"));
      patiently(() -> operator.replace("athens"));
      patiently(() -> operator.remove("byzantium"));
      assertThat(ClusterFile.read(data).members()).containsOnlyKeys("athens", "cyrene", "delphi");
      assertThat(RunningMember.find(data, "byzantium")).isEmpty();
      RunningMember.find(data, "cyrene").orElseThrow().kill(); // the last of the old folders
      assertNothingIsLost(here);
    }
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("Replication refuses a wiped member, rebuilds it, and says what it cannot do")
  void replication() throws IOException {
    unpack("clusters.zip", "replication");
    new ClusterFolder(data).setAside("byzantium");
    assertThatThrownBy(this::plan).hasMessageContaining("./lab cluster replace byzantium");
    cluster.startOthers("byzantium");
    try (var here = DistributedCluster.joinAsClient(data)) {
      write(here.next(), 0);
      patiently(() -> operator.replace("byzantium"));
      List<CompletableFuture<Void>> atOnce = Stream.of("byzantium", "cyrene")
          .map(name -> CompletableFuture.runAsync(
              () -> patiently(
                  () -> new ClusterOperator(data, cluster::start, line -> {}).replace(name)),
              task -> new Thread(task).start()))
          .toList();
      atOnce.forEach(CompletableFuture::join);
      assertThatThrownBy(() -> operator.add("delphi"))
          .hasMessageContaining("replication cannot add");
      RunningMember.find(data, "athens").orElseThrow().kill(); // the last of the old folders
      patiently(operator::promote);
      assertNothingIsLost(here);
    }
  }
}
