package dev.understudy.benchmarks.harness;

import dev.understudy.storage.Command;
import java.util.List;

/** Counts writes, and keeps only the last batch in memory, which is less than any protocol keeps. */
final class BareList implements Keeping {
  private final Runnable onKept;
  private List<Command.Put> last = List.of();
  private long before;

  /** {@code onKept} is called after each write. */
  BareList(Runnable onKept) {
    this.onKept = onKept;
  }

  @Override
  public void keep(List<Command.Put> batch) {
    before = kept();
    last = batch;
    onKept.run();
  }

  @Override
  public long kept() {
    return before + last.size();
  }

  @Override
  public void close() {}
}
