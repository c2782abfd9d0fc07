package dev.understudy.benchmarks.harness;

import dev.understudy.storage.WriteAheadLog;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/** Lets a {@link Load} write to a journal: a write appends a record and waits for its flush. */
public final class Writers implements Replicated {
  private final Context context;
  private final WriteAheadLog journal;
  private final Buffer record;
  private volatile long syncs;
  private long durable; // used only on the journal's event loop

  public Writers(Context context, WriteAheadLog journal, Buffer record) {
    this.context = context;
    this.journal = journal;
    this.record = record;
  }

  /** The number of flushes that have made records durable so far. */
  public long syncs() {
    return syncs;
  }

  @Override
  public void onLeader(Runnable action) {
    context.runOnContext(v -> action.run());
  }

  @Override
  public void write(Consumer<Throwable> over) {
    journal.append(record);
    journal.flush().onComplete(flushed -> {
      if (journal.durableLsn() != durable) {
        durable = journal.durableLsn();
        syncs = syncs + 1; // written only by this event loop
      }
      over.accept(flushed.cause());
    });
  }

  @Override
  public void close() {}
}
