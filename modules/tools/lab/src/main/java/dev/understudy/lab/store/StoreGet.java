package dev.understudy.lab.store;

import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Reads one value. */
@Command(name = "get", description = "Prints a value; with --json a missing one is null.")
final class StoreGet implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "KEY", description = "the key of the value")
  private String key;

  @Mixin
  private StoreCommand.Where where;

  @Mixin
  private final Output output;

  private final StoreCalls calls;

  StoreGet(StoreCalls calls) {
    this.calls = calls;
    this.output = new Output(calls.console());
  }

  @Override
  public Integer call() throws InterruptedException {
    ObjectNode answer = calls.ask(where.data(), "store get", store -> store.get(key));
    if (output.isJson()) {
      calls.console().answer(answer.toString());
    } else if (answer.path("value").isNull()) {
      throw new WrongInput("there is nothing under '" + key + "' in " + where.data());
    } else {
      calls.console().verbatim(answer.path("value").asString());
    }
    return Exit.HOLDS;
  }
}
