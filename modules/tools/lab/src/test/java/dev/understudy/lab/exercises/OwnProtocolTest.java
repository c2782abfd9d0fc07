package dev.understudy.lab.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chain of the manual as an exercise: its files keep their package, and its test is a search. */
@Tag("thorough")
class OwnProtocolTest {
  private static final Path CHAIN = Path.of("../../instruments/chaos/src/test/java/example/chain");
  private static final String APPEND = "    log.append(request);\n";
  private static final String TRIAL = """
      package example.chain;

      import dev.understudy.chaos.Chaos;
      import dev.understudy.cluster.fault.Fault;
      import org.junit.jupiter.api.*;

      class ChainNodeTrial {
        @Test @Tag("faults") @DisplayName("The chain is linearizable")
        void faults() {
          Chaos.of(Chain::start).keyValueClients().faults(Fault.Partition.class).search(4).assertKept();
        }
      }
      """;
  private static final String MUTANT = """
      title: The tail reads alone
      why: A removed tail has old data.
      expected: at-cyrene reads from cyrene
      find:
          if (place() == 0) {
      replace:
          if (isTail() && request.command().isReadOnly()) {
            reply(new Done(request.sequence(), store.get(request.command().key())));
          } else if (place() == 0) {
      """;

  @TempDir
  private Path folder;

  private CommandLineOnTrial lab;
  private String node;

  @BeforeEach
  void writeCourse() throws IOException {
    TinyExercise.in(folder.resolve("course"));
    lab = new CommandLineOnTrial(folder.resolve("course"));
    node = Files.readString(CHAIN.resolve("ChainNode.java"));
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private Path exercise(String name) throws IOException {
    Path exercise = folder.resolve("mine/exercises").resolve(name);
    write(exercise.resolve("exercise.json"), """
        {"title": "chain", "minutes": 5, "className": "ChainNode",
          "groups": [{"name": "faults", "title": "faults", "points": 10}]}""");
    write(exercise.resolve("README.md"), "# A chain");
    write(exercise.resolve("suite/ChainNodeTrial.java"), TRIAL);
    for (String given : new String[] {"Chain.java", "ChainMaster.java"}) {
      write(exercise.resolve("given").resolve(given), Files.readString(CHAIN.resolve(given)));
    }
    String marked = "// begin: yours\n// > // Log it.\n" + APPEND + "// end: yours\n";
    write(exercise.resolve("solution/ChainNode.java"), node.replace(APPEND, marked));
    write(exercise.resolve("mutants/tail.txt"), MUTANT);
    return exercise;
  }

  @Test
  @DisplayName("Its stub fails, its mutant is killed and replayed, and a submission is graded")
  void checked() throws IOException {
    String exercise = exercise("24-chain").toString();
    assertThat(lab.call("exercises", "check", exercise).out())
        .contains("1 stubs fail, 1 solutions pass, 1 mutants killed");

    write(folder.resolve("in/pat/ChainNode.java"), node);
    assertThat(lab.call("exercises", "grade", "--submissions", "" + folder.resolve("in"), exercise)
            .err())
        .contains("pat: 10 of 10 points");
  }

  @Test
  @DisplayName("As a project, its report has the line that threw, and the number of the level")
  void project() throws IOException {
    Path project = exercise("p4-chain");
    write(
        project.resolve("yours/ChainNode.java"),
        node.replace(APPEND, "log.slice(7, 9).getLast();\n"));

    CommandLineOnTrial.Result result = lab.call("exercises", "run", project.toString());
    assertThat(result.status()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(result.out())
        .containsPattern("ChainNode.java:\\d+")
        .containsPattern("p4-chain'? --level 1\n");
  }
}
