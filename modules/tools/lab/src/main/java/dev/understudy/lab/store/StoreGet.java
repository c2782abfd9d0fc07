package dev.understudy.lab.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Reads one value. */
@Command(name = "get", description = "Prints a value; with --json a missing one is null.")
final class StoreGet implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "KEY", description = "the key of the value")
  private String key;

  @Mixin
  private StoreCommand.Where where;

  @Mixin
  private final Output output;

  private final Console console;
  private final Interruption interruption;

  StoreGet(Console console, Interruption interruption) {
    this.console = console;
    this.output = new Output(console);
    this.interruption = interruption;
  }

  @Override
  public Integer call() throws InterruptedException {
    ObjectNode answer = new StoreCalls(console, interruption)
        .ask(where.data(), "store get", store -> store.get(key));
    if (output.isJson()) {
      console.answer(answer.toString());
    } else if (answer.path("value").isNull()) {
      throw new WrongInput("there is nothing under '" + key + "' in " + where.data());
    } else {
      console.verbatim(answer.path("value").asText());
    }
    return Exit.HOLDS;
  }
}
