package dev.understudy.lab.store;

import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Output;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Writes one value. */
@Command(
    name = "put",
    description =
        "Writes a value, and confirms when it is durable. Creates the store if necessary.")
final class StorePut implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "KEY", description = "the key of the value")
  private String key;

  @Parameters(index = "1", paramLabel = "VALUE", description = "what is kept")
  private String value;

  @Mixin
  private StoreCommand.Where where;

  @Mixin
  private final Output output;

  private final StoreCalls calls;

  StorePut(StoreCalls calls) {
    this.calls = calls;
    this.output = new Output(calls.console());
  }

  @Override
  public Integer call() throws InterruptedException {
    ObjectNode answer = calls.ask(where.data(), "store put", store -> store.put(key, value));
    output.answer(
        () -> answer,
        () -> "durable: " + key + "; the store is at record "
            + answer.path("lastLsn").asLong());
    return Exit.HOLDS;
  }
}
