package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.Program;
import dev.understudy.service.OperatorClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the experiments of the classroom page, with real processes. */
@Tag("real-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
class ExperimentsRealTimeTest extends AbstractProcessesRealTimeTest {
  private static final Path PAGE = Path.of("../../../docs/CLASSROOM.md");

  @Test
  @Tag("thorough")
  @DisplayName("Split brain sells a seat twice, and overwrites the storage")
  void splitBrain() throws IOException {
    play("split");
    await("cluster status", "(?s)leader .*leader .*and [1-9]\\d* of them overwrote");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A quorum with fences does neither, and STONITH ends a frozen leader")
  void fenced() throws IOException {
    play("safe-seat");
    // The returning cyrene may take over between the status and the pause. Nobody shoots a
    // follower.
    for (int missed = 0; !isFrozenLeaderShot(); missed++) {
      assertThat(missed).as("leaders that were frozen, and not shot").isLessThan(3);
    }
    await("client get seat", "alice");
    await("cluster status", "(?s)STONITH has switched \\w+ off");
  }

  private boolean isFrozenLeaderShot() throws IOException {
    Matcher leader = await("cluster status", "(?m)^(\\w+) +leader .* process (\\d+)");
    Optional<ProcessHandle> frozen = ProcessHandle.of(Long.parseLong(leader.group(2)));
    lab("cluster pause " + leader.group(1));
    await("cluster status", "(?m)^\\w+ +leader ");
    if (!Files.readString(data.resolve("power/log")).contains("process " + leader.group(2))) {
      lab("cluster resume " + leader.group(1));
      return false;
    }
    frozen.ifPresent(process -> process.onExit().join());
    return true;
  }

  @Test
  @Tag("thorough")
  @DisplayName("Last writer wins drops a toy, and commands that do not apply change nothing")
  void lastWriterWins() throws IOException {
    play("last");
    ClusterFile before = ClusterFile.read(data);
    for (String command :
        List.of("add", "remove athens", "replace athens", "transfer", "promote")) {
      lab("cluster " + command).assertFailed(Exit.WRONG_INPUT, "a blueprint cannot");
    }
    lab("cluster start --conflicts union").assertFailed(Exit.WRONG_INPUT, "cannot be changed");
    assertThat(ClusterFile.read(data)).isEqualTo(before);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A merge keeps both toys. A cut is one-way, and outlasts its sender but not its cluster")
  void merge(@TempDir Path project) throws IOException, InterruptedException {
    play("merge");
    playCurl(project);
    assertThat(lab("cluster cut athens byzantium").status()).isZero();
    assertThat(lab("cluster kill athens").status()).isZero();
    assertThat(lab("cluster start").out()).isEqualToIgnoringNewLines("athens runs again");
    await("client put pet owl --via athens", "done");
    await("client put toy kite --via byzantium", "done");
    await("cluster status --json", "\"cutTo\":\\[\"byzantium\"]");
    await("client get pet --via byzantium", "no such key");
    assertThat(OperatorClient.cuts(data, "byzantium")).isEmpty();
    new ClusterFolder(data).heal("athens"); // as heal does for a member that is still starting
    await("client get pet --via byzantium", "owl");
    assertThat(lab("cluster cut athens byzantium").status()).isZero();
    assertThat(lab("cluster stop").status()).isZero();
    assertThat(OperatorClient.cuts(data, "athens")).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The client shows siblings with their context, which resolves them")
  void siblings() {
    assertThat(lab("cluster start --conflicts siblings --nodes 1").status()).isZero();
    assertThat(lab("client put toy bear").err()).isEmpty();
    assertThat(lab("client put toy fox").err()).contains("siblings(bear | fox)", "--context");
    lab("client delete toy").assertFailed(Exit.DOES_NOT_HOLD, "--context");
    var both = lab("client get toy");
    assertThat(both.out()).isEqualTo("siblings(bear | fox)\n");
    String context = both.err().strip().replaceFirst(".* --context ", "");
    lab("client put pet owl --context " + context).assertFailed(Exit.WRONG_INPUT, "another key");
    assertThat(lab("client put toy owl --context " + context).err()).isEmpty();
    assertThat(lab("client delete toy --context " + context).err()).contains("now has owl");
    String ofOwl = lab("client get toy --context").out().lines().findFirst().orElseThrow();
    assertThat(lab("client delete toy --context " + ofOwl).out()).isEqualTo("done: toy\n");
    lab("client get toy").assertFailed(Exit.DOES_NOT_HOLD, "no such key");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      classroom a=127.0.0.1 --fence stonith                  | give --fence lease or epoch
      node a --members a=192.0.2.1:7001 --fence stonith      | give --fence lease or epoch
      classroom storage=127.0.0.1 --election bully           | names a fence
      cluster start --conflicts union --fence lease          | no leader to elect or to fence
      cluster start --election bully --protocol raft         | both say what runs
      cluster start --election bully --node Mine.java        | both say what runs
      """)
  @DisplayName("A design that cannot run is refused, and nothing is written")
  void refusals(String command, String reason) {
    lab(command).assertFailed(Exit.WRONG_INPUT, reason);
    assertThat(data).isEmptyDirectory();
  }

  /** Runs the page's commands for this folder, but for the last one, which stops the cluster. */
  private void play(String folder) throws IOException {
    Matcher line = Pattern.compile("(?m)^\\./lab (.*) --data \\.lab/" + folder + "(?: +# (.*))?$")
        .matcher(Files.readString(PAGE));
    int answers = 0;
    while (line.find() && !line.group(1).equals("cluster stop")) {
      if (line.group(2) == null) {
        Result result = lab(line.group(1));
        assertThat(result.status()).as(result.err()).isZero();
      } else {
        await(line.group(1), patternFor(line.group(1), line.group(2)));
        answers++;
      }
    }
    assertThat(answers).isGreaterThanOrEqualTo(3);
  }

  /** Runs the page's lines of curl in a shell. The last one has its answer in a comment. */
  private void playCurl(Path project) throws IOException, InterruptedException {
    Matcher block =
        Pattern.compile("(?s)```\n(url=.*?) +# (\\S+)\n").matcher(Files.readString(PAGE));
    assertThat(block.find()).isTrue();
    Files.createSymbolicLink(Files.createDirectory(project.resolve(".lab")).resolve("merge"), data);
    String script = "cd \"$1\"; export no_proxy='*'; " + block.group(1);
    Process shell = Program.of("sh", "-ec", script, "sh", project.toString()).start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(said).isZero();
    assertThat(said).endsWith("\n" + block.group(2));
  }

  /** A conditional put that is repeated after a timeout may find its own value. */
  private static String patternFor(String command, String comment) {
    return Pattern.quote(comment)
        + (comment.startsWith("done") ? "|has the value " + command.split(" ", -1)[3] : "");
  }
}
