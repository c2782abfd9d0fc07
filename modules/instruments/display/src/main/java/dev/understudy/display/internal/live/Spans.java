package dev.understudy.display.internal.live;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest states of one row of a {@link Story}, in the order of their beginnings. */
final class Spans<S> {
  static final long OPEN = Long.MAX_VALUE;
  static final int MAX = 300;

  /** A state from one time to another, or to {@link #OPEN}. Times are nanoseconds. */
  record Span<S>(long from, long to, S state) {
    Span<S> until(long end) {
      return new Span<>(from, end, state);
    }
  }

  private final Deque<Span<S>> spans = new ArrayDeque<>();
  private long forgottenUntil;

  void add(Span<S> span) {
    spans.add(span);
    if (spans.size() > MAX) {
      forgottenUntil = Math.max(forgottenUntil, spans.remove().to());
    }
  }

  /** Ends the current state, and begins this one. */
  void change(long at, S state) {
    if (!spans.isEmpty()) {
      replaceLast(last().until(at));
    }
    add(new Span<>(at, OPEN, state));
  }

  void replaceLast(Span<S> span) {
    spans.removeLast();
    spans.add(span);
  }

  boolean isEmpty() {
    return spans.isEmpty();
  }

  Span<S> last() {
    return spans.getLast();
  }

  List<Span<S>> all() {
    return List.copyOf(spans);
  }

  /** Before this time the row is incomplete. */
  long forgottenUntil() {
    return forgottenUntil;
  }
}
