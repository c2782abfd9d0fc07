package dev.understudy.lab.store;

import dev.understudy.store.StoreServer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keeps a store open for other processes. */
@Command(
    name = "serve",
    description =
        "Keeps a store open until Ctrl-C, for put, get and backup. Creates it if necessary.")
final class StoreServe implements Callable<Integer> {
  @Mixin
  private StoreCommand.Where where;

  @Mixin
  private StoreCommand.Snapshots snapshots;

  @Option(
      names = "--accept-loss",
      description =
          "open a store even if acknowledged records at the end of its journal are missing")
  private boolean acceptsLoss;

  private final StoreCalls calls;

  StoreServe(StoreCalls calls) {
    this.calls = calls;
  }

  @Override
  public Integer call() throws InterruptedException {
    var options = new StoreServer.Options("store serve", snapshots.bytes(), acceptsLoss);
    return calls.serve(where.data(), options, (server, stoppable) -> {
      calls
          .console()
          .answer("serving " + where.data() + " at " + server.address() + "; Ctrl-C ends it");
      stoppable.awaitStop();
    });
  }
}
