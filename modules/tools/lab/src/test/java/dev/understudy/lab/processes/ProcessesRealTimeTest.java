package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.Screen;
import dev.understudy.lab.Stalls;
import dev.understudy.lab.cli.BrokenPromise;
import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.PathConverter;
import dev.understudy.lab.cli.WrongInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands about clusters of real processes. */
@Tag("real-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
class ProcessesRealTimeTest {
  private final Screen screen = new Screen();
  private final Console console = screen.console();
  private final Interruption interruption = new Interruption(console);

  @TempDir
  private Path data;

  private int run(Object command, String... arguments) {
    screen.clear();
    Complaints complaints = new Complaints(console);
    return new CommandLine(command)
        .registerConverter(Path.class, new PathConverter())
        .setParameterExceptionHandler(complaints)
        .setExecutionExceptionHandler(complaints)
        .execute(arguments);
  }

  private int cluster(String... arguments) {
    return run(new ClusterCommand(console, file -> {}), inData(arguments));
  }

  private int client(String... arguments) {
    return run(new ClientCommand(console), inData(arguments));
  }

  private String[] inData(String... arguments) {
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--data";
    all[arguments.length + 1] = data.toString();
    return all;
  }

  private String printed() {
    return screen.out() + screen.err();
  }

  /** A busy machine may take longer than a client's patience. */
  private void clientDoes(String... arguments) {
    Result result = Stalls.repeatCommand(
        "client " + String.join(" ", arguments),
        () -> new Result(client(arguments), screen.out(), screen.err()));
    assertThat(result.status()).as(printed()).isZero();
  }

  private void clientFails(int exit, String words, String... arguments) {
    Stalls.repeatCommand(
            "client " + String.join(" ", arguments),
            () -> new Result(client(arguments), screen.out(), screen.err()))
        .assertFailed(exit, words);
  }

  @AfterEach
  void stop() {
    cluster("stop");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A cluster is started, loses a member, is stopped, and goes on where it ended")
  void life() {
    assertThat(cluster("start", "--timeout", "2s")).as(printed()).isZero();
    assertThat(cluster("start")).isEqualTo(Exit.WRONG_INPUT);
    assertThat(printed()).contains("a cluster runs in").hasLineCount(1);
    clientDoes("put", "paw", "left");
    assertThat(cluster("kill", "athens")).isZero();
    assertThat(cluster("pause", "athens")).isEqualTo(Exit.WRONG_INPUT);
    assertThat(printed()).contains("athens does not run: ./lab node athens").hasLineCount(1);
    clientDoes("put", "paw", "right");
    clientFails(Exit.DOES_NOT_HOLD, "nothing was changed", "put", "paw", "up", "--if", "left");
    clientFails(Exit.DOES_NOT_HOLD, "there is no such key", "get", "tail");
    assertThat(cluster("transfer", "athens")).as(printed()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(cluster("cut", "byzantium", "sparta")).isEqualTo(Exit.WRONG_INPUT);
    assertThat(cluster("cut", "byzantium", "cyrene")).as(printed()).isZero();
    assertThat(cluster("heal")).isZero();
    assertThat(cluster("status")).isZero();
    assertThat(printed())
        .hasLineCount(3)
        .containsPattern("athens +not running +term - +process - ");
    assertThat(cluster("stop")).isZero();
    assertThat(cluster("status")).isEqualTo(Exit.WRONG_INPUT);
    assertThat(cluster("start", "--nodes", "5")).isEqualTo(Exit.WRONG_INPUT);
    assertThat(printed()).contains("has the data of 3 members that ran raft").hasLineCount(1);
    assertThat(cluster("start", "--timeout", "2s")).as(printed()).isZero();
    clientDoes("get", "paw");
    assertThat(printed()).isEqualTo("right\n");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The node of an exercise runs as a process, and restarts without being named again")
  void ownNode() {
    String source = "../../../exercises/12-raft-log-replication/solution/RaftReplication.java";
    assertThat(cluster("start", "--nodes", "1", "--node", source)).as(printed()).isZero();
    clientDoes("put", "paw", "left");
    assertThat(cluster("stop")).isZero();
    assertThat(cluster("start", "--timeout", "3s")).as(printed()).isZero();
    assertThat(printed()).contains("RaftReplication", "add a constructor that takes a Duration");
    clientDoes("get", "paw");
    assertThat(printed()).isEqualTo("left\n");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("The store of the first project answers HTTP as processes, also after a kill")
  void ownStoreTour() throws InterruptedException {
    new OwnStoreTour(console, data).run(Path.of("../../../exercises/p1-store/solution/Store.java"));
    printed()
        .lines()
        .filter(line -> line.contains(" answers 50"))
        .forEach(line -> System.out.println("REPEATED" + line));
    assertThat(printed()).contains("athens is killed", "byzantium answers 200 hello");
    assertThat(cluster("kill", "cyrene")).as("no process is left").isNotZero();
  }

  @Test
  @DisplayName("What only a drill of processes can do is refused without them")
  void needsProcesses() {
    ProcessDrillOptions options =
        CommandLine.populateCommand(new ProcessDrillOptions(), "--kills", "1");
    assertThatThrownBy(options::areAsked)
        .isInstanceOf(WrongInput.class)
        .hasMessageContaining("add --processes");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A drill breaks processes under load, and judges all that clients saw")
  void drillOfRaft() {
    drill("raft");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A drill does the same with quorum replication")
  void drillOfQuorum() {
    drill("quorum");
  }

  private void drill(String mode) {
    ProcessDrillOptions options = CommandLine.populateCommand(
        new ProcessDrillOptions(), "--processes", "--kills", "1", "--pauses", "1");
    int status = options.run(mode, console, new Output(console), interruption);
    printed().lines().filter(line -> line.startsWith("REPEATED")).forEach(System.out::println);
    assertThat(status).as(printed()).isZero();
    assertThat(printed())
        .containsPattern(mode + " killed: clients waited +[0-9]+ ms")
        .containsPattern(mode + " resumed: followed after")
        .contains("wiped, replaced: slowest write", "rolling restart: slowest write")
        .containsPattern("orders and reads repeated after a timeout: [0-9]+")
        .containsPattern("holds: none of [1-9][0-9]* acknowledged writes was lost");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Without a majority the outcome of a write is unknown, and a load is not done")
  void noMajority() {
    assertThat(cluster("start", "--nodes", "2", "--timeout", "2s"))
        .as(printed())
        .isZero();
    assertThat(cluster("kill", "athens")).isZero();
    assertThat(client("put", "paw", "left")).as(printed()).isEqualTo(Exit.UNKNOWN);
    assertThat(printed()).containsIgnoringCase("unknown").doesNotContain("done: paw");
    assertThat(client("load", "--records", "1", "--concurrency", "1"))
        .isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(printed()).startsWith("0 of 1 writes acknowledged");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A store that does not replicate fails the tour")
  void ownStoreTourFails(@TempDir Path sources) throws IOException {
    Path source = Files.writeString(sources.resolve("Store.java"), """
        import dev.understudy.cluster.*;
        import dev.understudy.cluster.ClientMessage.*;

        public class Store extends Node {
          @Override
          protected Handlers handlers() {
            return Handlers.of().on(Request.class, (from, it) -> reply(new Done(it.sequence(), null)));
          }
        }
        """);
    assertThatThrownBy(() -> new OwnStoreTour(console, data).run(source))
        .isInstanceOf(BrokenPromise.class)
        .hasMessageContainingAll("as processes, the store read", "not hello");
  }
}
