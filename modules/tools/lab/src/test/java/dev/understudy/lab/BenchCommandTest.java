package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.lab.cli.Exit;
import dev.understudy.postgres.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.ObjectMapper;

@Tag("real-time")
@Isolated("it counts the children of the JVM")
class BenchCommandTest {
  private static final String SEMI_SYNC = "return heldBy(semiSync.followers());";

  @TempDir
  private Path folder;

  private List<Path> written() throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      return walk.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  @Timeout(600)
  @DisplayName("Interrupted, it ends what it has started and leaves nothing half written")
  void interrupted() throws Exception {
    CommandLineOnTrial lab = new CommandLineOnTrial(folder);
    CompletableFuture<CommandLineOnTrial.Result> call = CompletableFuture.supplyAsync(
        () -> lab.call("bench", "--quick", "--out", "" + folder),
        Thread.ofPlatform().daemon()::start);
    while (ProcessHandle.current().children().findAny().isEmpty()) {
      assertThat(call).isNotDone();
      Thread.onSpinWait();
    }
    List<ProcessHandle> children = ProcessHandle.current().descendants().toList();
    lab.interrupt();
    assertThat(call.get().status()).isEqualTo(Exit.INTERRUPTED);
    assertThat(children).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(written()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @Timeout(600)
  @DisplayName("A misspelt system is wrong usage, and the message names the right ones")
  void unknownSystem() throws Exception {
    assumeTrue(Installation.find().isPresent(), Installation.MISSING);
    ProcessBuilder bench = LabProcess.builder(folder, "bench", "postgres", "--quick");
    bench.environment().put("UNDERSTUDY_SYSTEMS", "raft,postgress");
    assertThat(bench.start().waitFor()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(folder.resolve("complaints"))
        .content()
        .contains("UNDERSTUDY_SYSTEMS is 'raft,postgress'", "postgres-any-1")
        .doesNotContain("Exception");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @Timeout(1800)
  @DisplayName("Alone, modes shows a rough table first, and answers on one screen under new names")
  void summary() throws IOException {
    CommandLineOnTrial.Result result = new CommandLineOnTrial(folder).call("bench", "modes");

    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    assertThat(result.err()).containsSubsequence("fork 1\n", "Rough", "Raft", "fork 2 of");
    assertThat(result.out().lines())
        .hasSizeLessThanOrEqualTo(30)
        .allMatch(it -> it.length() <= 100);
    assertThat(result.out().lines().filter(line -> line.startsWith("  Raft "))).hasSize(2);
    assertThat(result.out().lines().filter(line -> line.contains(" LogReplica ")))
        .hasSize(6);
    assertThat(written())
        .map(file -> file.getFileName().toString())
        .containsExactlyInAnyOrder("modes-summary.json", "modes-summary.txt");
  }

  /** Measures our solution of E06, with this in place of its rule for SEMI_SYNC. */
  private CommandLineOnTrial.Result benchExercise(String rule) throws IOException {
    for (String name : List.of("05-log-shipping", "06-semi-sync-and-sync")) {
      Path ours = Path.of("../../../exercises", name);
      Path copy = Files.createDirectories(folder.resolve("exercises")).resolve(name);
      assumeTrue(Files.exists(ours.resolve("solution")), "a student edition has no solutions");
      try (Stream<Path> files = Files.walk(ours)) {
        for (Path file : files.toList()) {
          Files.copy(file, copy.resolve(ours.relativize(file)));
        }
      }
    }
    Path file = folder.resolve("exercises/06-semi-sync-and-sync/solution/SemiSyncAndSync.java");
    Files.writeString(file, Files.readString(file).replace(SEMI_SYNC, rule));
    return new CommandLineOnTrial(folder).call("bench", "--quick", "--json", "--node", "" + file);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A class of E06 that fails its tests is told so, and is not measured")
  void failingExercise() throws IOException {
    CommandLineOnTrial.Result result = benchExercise("return log.size();");

    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(result.err()).contains("We promised", "fails its tests").doesNotContain("fork 1");
  }

  @Test
  @Tag("thorough")
  @Timeout(900)
  @DisplayName("A class of E06 is measured in its own modes, and drawn next to ours")
  void exercise() throws IOException {
    CommandLineOnTrial.Result result = benchExercise(SEMI_SYNC);

    assertThat(result.status()).as(result.err()).isEqualTo(Exit.HOLDS);
    assertThat(new ObjectMapper().readTree(result.out()).at("/reports/0/rows"))
        .hasSize(12)
        .filteredOn(row -> row.get("setting").asString().equals("DISTANT"))
        .filteredOn(row -> row.get("mode").asString().equals("SYNC"))
        .allMatch(row -> row.get("p50Micros").asDouble() > 10_000)
        .map(row -> row.get("implementation").asString())
        .containsExactly("yours", "LogReplica");
    assertThat(new ObjectMapper().readTree(result.out()).at("/reports/0/bare"))
        .hasSize(4)
        .filteredOn(work -> work.get("p50Micros").asDouble() >= 10_000)
        .map(work -> work.get("implementation").asString())
        .contains("ROUND_TRIP", "SYNCS_AND_TRIP");
    assertThat(folder.resolve(".lab/bench/modes.svg")).content().contains("yours", "LogReplica");
  }
}
