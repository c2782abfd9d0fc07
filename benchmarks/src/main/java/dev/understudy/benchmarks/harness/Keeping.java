package dev.understudy.benchmarks.harness;

import dev.understudy.storage.Command;
import java.util.List;

/** The storage of a member of the {@link Floor}. */
interface Keeping extends AutoCloseable {
  /** Stores these writes, too. Called on the member's event loop. */
  void keep(List<Command.Put> batch);

  /** The number of stored writes that would survive a crash, if there is a disk. */
  long kept();

  @Override
  void close();
}
