package dev.understudy.lab.store;

import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Seed;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.store.LoadPlan;
import dev.understudy.store.StoreAccess;
import dev.understudy.store.StoreServer;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes many values. */
@Command(
    name = "load",
    description = {
      "Writes many values and measures how fast. Creates the store if necessary; "
          + "other commands can use it meanwhile.",
      "",
      "When interrupted, it waits for the writes in flight and reports what was acknowledged."
    })
final class StoreLoad implements Callable<Integer> {
  private static final long MOST_RECORDS = 1_000_000_000;
  private static final int MOST_AT_ONCE = 10_000;

  @Option(names = "--records", paramLabel = "N", required = true, description = "how many to write")
  private long records;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "the number of keys, which are used in turn; as many as records unless given")
  private Long keys;

  @Option(
      names = "--value-bytes",
      paramLabel = "B",
      defaultValue = "100",
      description = "the length of a value; ${DEFAULT-VALUE} unless given")
  private int valueBytes;

  @Option(
      names = "--concurrency",
      paramLabel = "C",
      defaultValue = "64",
      description = "the number of writes under way; ${DEFAULT-VALUE} unless given")
  private int concurrency;

  @Mixin
  private Seed seed;

  @Option(names = "--each", description = "print a line for each write that is acknowledged")
  private boolean each;

  @Mixin
  private StoreCommand.Where where;

  @Mixin
  private StoreCommand.Snapshots snapshots;

  private final StoreCalls calls;

  StoreLoad(StoreCalls calls) {
    this.calls = calls;
  }

  @Override
  public Integer call() throws InterruptedException {
    LoadPlan plan = plan();
    var options = new StoreServer.Options("store load", snapshots.bytes(), false);
    return calls.serve(where.data(), options, (server, stoppable) -> {
      Progress progress = new Progress(calls.console());
      StoreServer.Loaded loaded = server.load(plan, stoppable::isStopped, number -> {
        if (each) {
          calls.console().answer("acknowledged " + number + " " + plan.key(number));
        }
        progress.bytes("load", number * valueBytes, records * valueBytes);
      });
      progress.end();
      calls.console().answer(summary(loaded));
    });
  }

  private LoadPlan plan() {
    WrongInput.checkRange("--records", records, 1, MOST_RECORDS);
    WrongInput.checkRange("--keys", keys, 1, MOST_RECORDS);
    WrongInput.checkRange("--value-bytes", valueBytes, 1, StoreAccess.MOST_VALUE_BYTES);
    WrongInput.checkRange("--concurrency", concurrency, 1, MOST_AT_ONCE);
    return new LoadPlan(
        records, keys == null ? records : keys, valueBytes, concurrency, seed.value());
  }

  private String summary(StoreServer.Loaded load) {
    return String.format(
        Locale.ROOT,
        "loaded: %d of %d records acknowledged in %.1f s, %.0f a second; the store has %d",
        load.acknowledged(),
        records,
        load.seconds(),
        load.acknowledged() / Math.max(load.seconds(), 1e-9),
        load.lastLsn());
  }
}
