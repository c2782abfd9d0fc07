package dev.understudy.display;

import dev.understudy.display.internal.diagram.DiagramPainter;
import java.time.Duration;
import java.util.Objects;

/**
 * Which part of a trace is drawn, and how large.
 *
 * @param title above the picture; may be empty
 * @param width the maximum width in pixels, at least 320; a few lanes need less
 * @param from the first moment, since the cluster was created
 * @param to the last moment
 * @param showTimers whether fired timers are marked
 * @param maximumEvents the maximum number of drawn events. The picture says how many come before
 *     and after them. The next three parameters select them; otherwise it shows the part in which
 *     most went wrong
 * @param moment shows events around this moment; null for none
 * @param fault shows events around the fault with this number; 0 for none
 * @param word draws only calls of clients whose text contains this word; empty for all
 */
public record DiagramOptions(
    String title,
    int width,
    Duration from,
    Duration to,
    boolean showTimers,
    int maximumEvents,
    Duration moment,
    long fault,
    String word) {
  private static final Duration END = Duration.ofNanos(Long.MAX_VALUE);

  public DiagramOptions {
    Objects.requireNonNull(title, "title: use \"\" for a picture without one");
    Objects.requireNonNull(word, "word: use \"\" for the calls of all words");
    if (width < 320) {
      throw new IllegalArgumentException("width is " + width + " pixels; at least 320 are needed");
    }
    if (from.isNegative() || to.compareTo(from) < 0) {
      throw new IllegalArgumentException("window from " + from.toMillis() + " ms to "
          + to.toMillis() + " ms: give 0 <= from <= to");
    }
    if (maximumEvents < 1) {
      throw new IllegalArgumentException("maximumEvents is " + maximumEvents + "; give 1 or more");
    }
  }

  /** As much of the trace as fits on a screen, at most 900 pixels wide, without timers. */
  public static DiagramOptions titled(String title) {
    return new DiagramOptions(
        title, 900, Duration.ZERO, END, false, DiagramPainter.USUAL_EVENTS, null, 0, "");
  }

  /** A copy with another title. */
  public DiagramOptions withTitle(String other) {
    return new DiagramOptions(
        other, width, from, to, showTimers, maximumEvents, moment, fault, word);
  }

  /** A copy with another maximum width in pixels. */
  public DiagramOptions withWidth(int pixels) {
    return new DiagramOptions(
        title, pixels, from, to, showTimers, maximumEvents, moment, fault, word);
  }

  /** A copy that shows only what happened between two moments, both inclusive. */
  public DiagramOptions between(Duration first, Duration last) {
    return new DiagramOptions(
        title, width, first, last, showTimers, maximumEvents, moment, fault, word);
  }

  /** A copy that marks fired timers. */
  public DiagramOptions withTimers() {
    return new DiagramOptions(title, width, from, to, true, maximumEvents, moment, fault, word);
  }

  /**
   * A copy with another maximum number of drawn events than the usual 400. They are drawn {@link
   * SpaceTimeDiagram#inFull in full}, even if they need more than a screen.
   */
  public DiagramOptions atMost(int events) {
    return new DiagramOptions(title, width, from, to, showTimers, events, moment, fault, word);
  }

  /**
   * A copy that shows events around a moment. A third of them come after it, if there are enough.
   */
  public DiagramOptions around(Duration when) {
    return new DiagramOptions(title, width, from, to, showTimers, maximumEvents, when, fault, word);
  }

  /** A copy that shows events around a fault, given by its number in the trace. */
  public DiagramOptions aroundFault(long number) {
    return new DiagramOptions(
        title, width, from, to, showTimers, maximumEvents, moment, number, word);
  }

  /** A copy that shows only calls whose text contains this word, and the clients that made them. */
  public DiagramOptions about(String what) {
    return new DiagramOptions(
        title, width, from, to, showTimers, maximumEvents, moment, fault, what);
  }
}
