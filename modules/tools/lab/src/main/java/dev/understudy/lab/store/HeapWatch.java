package dev.understudy.lab.store;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.launch.UserShell;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Ends this process when the store is too large for the heap. An {@link OutOfMemoryError} on the
 * store's event loop may be lost, because handling it needs memory, too, and then all clients would
 * wait indefinitely. Acknowledged writes are on the disk.
 */
final class HeapWatch implements AutoCloseable {
  private static final double FULL = 0.9; // the share of the heap in use after a collection
  private static final long INTERVAL_MILLIS = 500;

  private final Console console;
  private final byte[] lastWords; // made while there is memory for them
  private final Thread watcher = new Thread(this::watch, "heap watch");

  private HeapWatch(Console console) {
    this.console = console;
    String line = "lab: the store needs more memory than the "
        + (Runtime.getRuntime().maxMemory() >> 20)
        + " MiB that Java has: start it again with more, by JAVA_TOOL_OPTIONS=-Xmx8g";
    lastWords = (UserShell.here().fitted(line) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Starts to watch the heap. */
  static HeapWatch start(Console console) {
    HeapWatch watch = new HeapWatch(console);
    watch.watcher.setDaemon(true);
    watch.watcher.start();
    return watch;
  }

  private void watch() {
    try {
      do {
        TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
      } while (!isFull());
    } catch (InterruptedException closed) {
      return;
    } catch (OutOfMemoryError full) {
      // the same
    }
    try {
      console.err().write(lastWords, 0, lastWords.length);
      console.err().flush();
    } finally {
      Runtime.getRuntime().halt(Exit.WRONG_INPUT); // closing the store would need memory as well
    }
  }

  private static boolean isFull() {
    long used = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage kept =
          pool.isCollectionUsageThresholdSupported() ? pool.getCollectionUsage() : null;
      used += kept == null ? 0 : kept.getUsed();
    }
    return used > FULL * Runtime.getRuntime().maxMemory();
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
