package dev.understudy.display.internal.live;

import dev.understudy.cluster.trace.TraceEvent;

/**
 * A leader whose pause has ended after another took over. It counts as a second leader, from that end
 * on, only if it does not step down at once: in its first turn, or within a few milliseconds. The
 * messages of a turn leave after it, so a node that handles an event and then sends has finished one.
 */
final class Waking {
  private static final long AT_ONCE = FoldedAxis.SECOND / 100; // a sync and a round trip
  private static final long MAX_SILENCE = FoldedAxis.SECOND / 4; // for a leader that never sends

  final long since;
  private boolean hasHandled;
  private boolean hasSent;

  Waking(long since) {
    this.since = since;
  }

  /** Takes an event of this node. */
  void read(TraceEvent event) {
    hasHandled |= event instanceof TraceEvent.Delivered || event instanceof TraceEvent.TimerFired;
    hasSent |= hasHandled && event instanceof TraceEvent.Sent;
  }

  boolean goesOnLeading(long now) {
    return now - since >= (hasSent ? AT_ONCE : MAX_SILENCE);
  }
}
