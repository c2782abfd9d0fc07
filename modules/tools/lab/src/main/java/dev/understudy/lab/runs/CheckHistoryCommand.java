package dev.understudy.lab.runs;

import dev.understudy.checker.Linearizability;
import dev.understudy.checker.OffendingPart;
import dev.understudy.checker.Operation;
import dev.understudy.checker.Shown;
import dev.understudy.checker.Verdict;
import dev.understudy.checker.file.Dialect;
import dev.understudy.checker.file.HistoryFile;
import dev.understudy.checker.file.UnreadableHistoryException;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Checks whether a recorded history is linearizable. */
@Command(
    name = "check-history",
    description = {
      "Says whether a recorded history is linearizable: the first line is 'linearizable', 'not"
          + " linearizable' or 'unknown'. If it is not, the smallest part that no order explains"
          + " follows.",
      "",
      "It reads what Jepsen logged ('INFO  jepsen.util - 0 :invoke :write 3'), EDN as Knossos and"
          + " Porcupine have it ('{:process 0, :type :invoke, :f :cas, :value [1 2]}', one after"
          + " the other or in a vector) and our own JSON lines. An operation that ends with :info,"
          + " or not at all, may have happened, may happen still, or never; one that ends with :fail"
          + " did not happen, except that a cas that fails without an error found another value."
    },
    footer = {
      "",
      "Exit code: 0 linearizable, 1 not linearizable, 2 wrong usage or input, 3 unknown."
    })
public final class CheckHistoryCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-check-history-1";
  private static final long MOST_BYTES = 1L << 30;
  private static final long PART_STEPS = 5_000_000;
  private static final long PART_STEPS_PER_OPERATION = 50;

  @Parameters(paramLabel = "FILE", description = "the history")
  private Path file;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "what it is a history of: cas-register (read, write, cas), kv-append (get, put,"
          + " append), lock (acquire, release) or store (our own)")
  private String model;

  @Option(
      names = "--steps",
      paramLabel = "N",
      description =
          "give up on a key after N steps; " + Linearizability.MOST_STEPS + " unless given,"
              + " and for the smallest part a number that follows the length of the history")
  private Long steps;

  @Mixin
  private final Output output;

  private final Console console;

  public CheckHistoryCommand(Console console) {
    this.console = console;
    this.output = new Output(console);
  }

  @Override
  public Integer call() {
    if (steps != null && steps < 1) {
      throw new WrongInput("--steps " + steps + ": give 1 or more");
    }
    return judge(dialect());
  }

  private Dialect<?, ?, ?> dialect() {
    List<String> names = Dialect.ALL.stream().<String>map(Dialect::name).toList();
    String known = String.join(", ", names);
    if (model == null) {
      throw new WrongInput("which model? Give --model with one of " + known);
    }
    return Dialect.ALL.stream()
        .filter(one -> one.name().equals(model))
        .findFirst()
        .orElseThrow(() -> new WrongInput("there is no model '" + model + "', only " + known));
  }

  private <S, C, R> int judge(Dialect<S, C, R> dialect) {
    HistoryFile<S, C, R> read = read(dialect);
    Verdict verdict =
        Linearizability.check(read.history(), dialect.model(), stepsOr(Linearizability.MOST_STEPS));
    return switch (verdict) {
      case Verdict.NotLinearizable no -> {
        if (!output.isJson()) {
          console.answer("not linearizable");
        }
        long usual =
            PART_STEPS + PART_STEPS_PER_OPERATION * read.history().operations().size();
        OffendingPart<C, R> part =
            Linearizability.offendingPart(read.history(), dialect.model(), no, stepsOr(usual));
        output.answer(() -> object(read, no, part), () -> text(read, no, part));
        yield Exit.DOES_NOT_HOLD;
      }
      case Verdict.Linearizable _ -> {
        output.answer(() -> object(read, "linearizable"), () -> "linearizable");
        yield Exit.HOLDS;
      }
      case Verdict.Unknown(String reason) -> {
        output.answer(
            () -> object(read, "unknown").put("reason", reason),
            () -> "unknown\n" + reason + "; --steps allows more");
        yield Exit.UNKNOWN;
      }
    };
  }

  private long stepsOr(long usual) {
    return steps == null ? usual : steps;
  }

  private <S, C, R> HistoryFile<S, C, R> read(Dialect<S, C, R> dialect) {
    try {
      if (!Files.isRegularFile(file)) {
        throw new WrongInput(file + (Files.exists(file) ? " is no file" : " does not exist"));
      }
      if (Files.size(file) > MOST_BYTES) {
        throw new WrongInput(file + " has more than " + (MOST_BYTES >> 30)
            + " GiB: cut the history into parts, by key or by time");
      }
      return HistoryFile.read(file, dialect);
    } catch (UnreadableHistoryException problem) {
      throw new WrongInput(file + ": " + problem.getMessage());
    } catch (IOException problem) {
      throw new WrongInput(file + " cannot be read: " + problem.getMessage());
    }
  }

  private static <S, C, R> String text(
      HistoryFile<S, C, R> read, Verdict.NotLinearizable no, OffendingPart<C, R> part) {
    StringBuilder text = new StringBuilder();
    text.append("No order explains these operations of key ").append(Shown.of(no.key()));
    text.append(", whatever came of all others");
    text.append(
        part.isSmallest()
            ? "; without any one of them there is an order:\n"
            : "; the search for fewer was given up, --steps allows more:\n");
    for (Operation<C, R> operation : part.operations()) {
      text.append("  ").append(read.describe(operation)).append('\n');
    }
    return text.toString().stripTrailing();
  }

  private ObjectNode object(HistoryFile<?, ?, ?> read, String verdict) {
    return Output.object(SCHEMA)
        .put("file", file.toString())
        .put("model", model)
        .put("verdict", verdict)
        .put("operations", read.history().operations().size());
  }

  private <S, C, R> ObjectNode object(
      HistoryFile<S, C, R> read, Verdict.NotLinearizable no, OffendingPart<C, R> part) {
    ObjectNode object =
        object(read, "not linearizable").put("key", no.key()).put("smallest", part.isSmallest());
    var entries = object.putArray("part");
    for (Operation<C, R> operation : part.operations()) {
      entries
          .addObject()
          .put("process", operation.client())
          .put("where", read.where(operation))
          .put("text", read.dialect().words(operation));
    }
    return object;
  }
}
