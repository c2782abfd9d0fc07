package dev.understudy.distributed;

import dev.understudy.storage.HeldFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Lets processes take turns at changing the list of a cluster. Nobody waits for ever, because a
 * member may be paused during its turn.
 */
final class ListLock {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final String NAME = "cluster.lock";
  private static final Duration BETWEEN_TRIES = Duration.ofMillis(10);

  /** What is done during a turn. */
  @FunctionalInterface
  interface Change {
    void run() throws IOException;
  }

  private ListLock() {}

  /** Makes the change, or fails if its turn does not come in time. */
  static void change(Path data, Duration patience, Change change) throws IOException {
    if (!tryChange(data, patience, change)) {
      throw new IOException("another process still holds " + NAME + " after " + patience.toSeconds()
          + " s; if a member is paused, resume it");
    }
  }

  /** Makes the change; false if its turn does not come in time. */
  static boolean tryChange(Path data, Duration patience, Change change) throws IOException {
    for (long left = patience.dividedBy(BETWEEN_TRIES); !changeIfFree(data, change); left--) {
      if (left == 0) {
        return false;
      }
      try {
        Thread.sleep(BETWEEN_TRIES.toMillis());
      } catch (InterruptedException hurry) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for " + NAME);
      }
    }
    return true;
  }

  private static boolean changeIfFree(Path data, Change change) throws IOException {
    try (HeldFile turn = HeldFile.take(data.resolve(NAME)).orElse(null)) {
      if (turn != null) {
        change.run();
      }
      return turn != null;
    }
  }
}
