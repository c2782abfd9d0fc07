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

@Tag("real-time")
@Isolated("it counts the children of the JVM")
class BenchCommandTest {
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
    CompletableFuture<CommandLineOnTrial.Result> call =
        CompletableFuture.supplyAsync(() -> lab.call("bench", "--quick", "--out", "" + folder));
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
}
