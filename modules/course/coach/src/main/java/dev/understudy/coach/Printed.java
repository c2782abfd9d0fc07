package dev.understudy.coach;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Stands in for {@code System.out} and {@code System.err} in a {@link JudgeJvm}, so that a class
 * cannot print into the {@link Testimony}. It keeps the beginning of the output, and counts the rest.
 */
final class Printed extends PrintStream {
  private static final int MAX_BYTES = 8 << 10;

  private static final class Beginning extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private long dropped;
    private boolean keepsLastRun;
    private boolean isOfEarlierRun;

    @Override
    public synchronized void write(int oneByte) {
      if (isOfEarlierRun) {
        clear(keepsLastRun);
      }
      if (kept.size() < MAX_BYTES) {
        kept.write(oneByte);
      } else {
        dropped++;
      }
    }

    synchronized void clear(boolean keepsLastRun) {
      this.keepsLastRun = keepsLastRun;
      kept.reset();
      dropped = 0;
      isOfEarlierRun = false;
    }

    synchronized void beginRun() {
      isOfEarlierRun = keepsLastRun;
    }

    synchronized String text() {
      String text = (isOfEarlierRun && kept.size() > 0 ? "(in an earlier run)\n" : "")
          + kept.toString(StandardCharsets.UTF_8);
      return dropped == 0 ? text : text + "\n... and " + dropped + " bytes more";
    }
  }

  private final Beginning beginning;

  Printed() {
    super(new Beginning(), true, StandardCharsets.UTF_8);
    beginning = (Beginning) out;
  }

  /** Lets the next print replace the earlier ones, which would not fit the run that fails. */
  static void sayNewRun() {
    if (System.out instanceof Printed printed && Search.isOpen()) { // not in a Lookahead
      printed.beginning.beginRun();
    }
  }

  /** Discards the output so far. From now on it keeps that of all runs, or of the last that prints. */
  void clear(boolean keepsLastRun) {
    beginning.clear(keepsLastRun);
  }

  String text() {
    return beginning.text();
  }

  /** Stays open for the next class. */
  @Override
  public void close() {}
}
