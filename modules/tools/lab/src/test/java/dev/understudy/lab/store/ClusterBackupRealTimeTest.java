package dev.understudy.lab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.Stalls;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
class ClusterBackupRealTimeTest extends InEmptyProject {
  private static final int KEYS = 50; // more than a page
  private static final String VALUE = "\"🧸\n" + "v".repeat(30_000);

  /** Runs a command, in which a word that begins with a slash names a subfolder. */
  private CommandLineOnTrial.Result lab(String line) {
    String[] words = Arrays.stream(line.split(" "))
        .map(word -> word.startsWith("/") ? folder + word : word)
        .toArray(String[]::new);
    return Stalls.repeatCommand(line, () -> lab.call(words));
  }

  private String must(String line) {
    CommandLineOnTrial.Result result = lab(line);
    assertThat(result.status()).as(line + ": " + result.err()).isZero();
    return result.out();
  }

  private List<Outcome<String>> forAllKeys(String data, Function<String, Command> command) {
    try (var here = DistributedCluster.joinAsClient(folder.resolve(data))) {
      Client client = here.next();
      assertThat(Stalls.repeat("the first read", () -> here.cluster().await(client.get(""))))
          .matches(Outcome::isOk);
      return IntStream.range(0, KEYS)
          .mapToObj(key -> here.cluster().await(client.execute(command.apply("key" + key))))
          .toList();
    }
  }

  @AfterEach
  void stop() {
    lab("cluster stop --data /old");
    lab("cluster stop --data /new");
    lab("cluster stop --data /third");
  }

  @Test
  @DisplayName("The backup of a running cluster founds a new cluster with the keys of that moment")
  void ofRaft() {
    roundTrip("raft");
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("The backup of a cluster with replication does the same")
  void ofReplication() {
    roundTrip("replication");
  }

  private void roundTrip(String protocol) {
    must("cluster start --data /old --nodes 2 --timeout 2s --protocol " + protocol);
    assertThat(forAllKeys("old", key -> new Command.Put(key, VALUE))).allMatch(Outcome::isOk);
    must("backup create --data /old --to /vault");
    Instant beforeTheMistake = Instant.now();
    assertThat(forAllKeys("old", Command.Delete::new)).allMatch(Outcome::isOk);
    must("backup create --data /old --to /vault --copy-to /abroad");
    assertThat(lab("backup create --data /old --to /old/vault").err()).contains("elsewhere");
    assertThat(lab("backup restore --from /vault --into /old").err()).contains("not empty");
    ClusterFile old = ClusterFile.read(folder.resolve("old"));
    must("cluster stop --data /old");
    assertThat(must("backup create --data /old --to /vault"))
        .contains("no acknowledged write is missing");

    must("backup verify --from /abroad");
    must("backup restore --from /abroad --into /new --to-time " + beforeTheMistake);
    must("cluster start --data /new");
    assertThat(forAllKeys("new", Command.Get::new)).containsOnly(Outcome.ok(VALUE));
    ClusterFile founded = ClusterFile.read(folder.resolve("new"));
    assertThat(founded.protocol()).isEqualTo(protocol);
    assertThat(founded.identity().isForeignTo(old.identity())).isTrue();
    assertThat(lab("backup create --data /new --to /vault").err()).contains("a target of its own");
    if (!OS.WINDOWS.isCurrentOs()) {
      List.of("old", "vault", "abroad").forEach(name -> assertPrivate(folder.resolve(name)));
    }

    forAllKeys("new", key -> new Command.Append(key, "!"));
    assertThat(lab("backup create --data /new/athens --to /last").err()).contains("in use");
    must("cluster stop --data /new");
    TemporaryFiles.delete(folder.resolve("new/byzantium"));
    assertThat(lab("cluster start --data /new").err()).contains("./lab backup create");
    assertThat(lab("backup create --data /new --to /last").err())
        .contains("are missing", "--accept-loss");
    assertThat(folder.resolve("last")).doesNotExist();
    must("backup create --data /new/athens --to /last --accept-loss");
    String restore = "backup restore --from /last --into /third"
        + " --members delphi=127.0.0.1:7001,ithaca=127.0.0.1:7002 --only ";
    assertThat(must(restore + "delphi")).contains("are missing");
    assertThat(lab(restore + "ithaca --label other").err()).contains("another cluster");
    must(restore + "ithaca");
    must("cluster start --data /third");
    assertThat(forAllKeys("third", Command.Get::new)).containsOnly(Outcome.ok(VALUE + "!"));
  }

  private static void assertPrivate(Path place) {
    try (Stream<Path> all = Files.walk(place)) {
      assertThat(all.toList())
          .allSatisfy(path -> assertThat(Files.getPosixFilePermissions(path))
              .as("%s", path)
              .allMatch(right -> right.name().startsWith("OWNER")));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
