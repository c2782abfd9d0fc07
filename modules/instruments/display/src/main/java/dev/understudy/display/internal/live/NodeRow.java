package dev.understudy.display.internal.live;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.display.internal.live.Spans.Span;
import java.util.Optional;

/** The roles, crashes and pauses of one node, and the latest summary of it. */
final class NodeRow {
  /** The role of a running node, whatever it calls that role, or the reason why it is down. */
  record State(String name, long term, boolean isDown) {
    static State ofRole(String role, long term) {
      return new State(role, term, false);
    }

    boolean isLeading() {
      return NodeView.isLeading(name);
    }
  }

  static final State UP = State.ofRole("up", 0); // and has traced no role
  static final State DOWN = new State("down", 0, true);
  static final State OFF = new State("switched off", 0, true);
  static final State FENCED = new State("switched off by STONITH", 0, true);
  static final State NO_DISK = new State("disk lost", 0, true);
  static final String PAUSED = "paused";
  static final long AT_ONCE = FoldedAxis.SECOND / 5; // a crash and a loss of the disk count as one

  final Spans<State> roles = new Spans<>();
  final Spans<String> pauses = new Spans<>(); // those that have ended
  final Marks marks = new Marks();
  final Marks work = new Marks(); // whom a storage or a lease server has served
  final Lag lag = new Lag();
  final Volume volume = new Volume();
  NodeSummary summary; // null until it has answered, and while it has no disk
  Waking waking; // null unless it is a replaced leader whose pause has just ended
  boolean lacksOldData; // from the loss of its disk until it has caught up
  int incarnation;
  boolean tracesRoles; // in this incarnation
  private int pausedBy; // faults add up
  private long pausedSince;
  private boolean hasChanged;

  NodeRow(long joinedAt) {
    roles.change(joinedAt, UP);
  }

  void become(long at, State state) {
    if (!is(state)) {
      roles.change(at, state);
      hasChanged = true;
      waking = null;
    }
  }

  void pause(long at) {
    hasChanged = true;
    waking = null;
    if (pausedBy++ == 0) {
      pausedSince = at;
    }
  }

  void resume(long at) {
    if (pausedBy > 0 && --pausedBy == 0) {
      pauses.add(new Span<>(pausedSince, at, PAUSED));
    }
  }

  State state() {
    return roles.last().state();
  }

  /** Has a meaning only while the node {@link #isPaused}. */
  Span<String> pause() {
    return new Span<>(pausedSince, Spans.OPEN, PAUSED);
  }

  boolean isDown() {
    return state().isDown();
  }

  boolean is(State state) {
    return state().equals(state);
  }

  /** What it does for the members; empty unless it is a fence or a storage. */
  Optional<NodeSummary.Duty> duty() {
    return Optional.ofNullable(summary)
        .filter(it -> it.role().name().isEmpty())
        .map(NodeSummary::duty);
  }

  boolean hasLog() {
    return summary != null && summary.log() != null;
  }

  boolean isPaused() {
    return pausedBy > 0 && !isDown();
  }

  boolean hasLeadingRole() {
    return state().isLeading();
  }

  /** A paused leader does nothing, so it does not count. */
  boolean leads() {
    return hasLeadingRole() && !isPaused() && waking == null;
  }

  boolean hasChanged() {
    return hasChanged || !marks.spans.isEmpty();
  }
}
