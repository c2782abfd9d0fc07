package dev.understudy.display;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.display.Spans.Span;

/** The roles, crashes and pauses of one node, and the latest glance at it. */
final class NodeRow {
  static final String UP = "up"; // and has traced no role
  static final String DOWN = "down";
  static final String OFF = "switched off";
  static final String NO_DISK = "disk lost";
  static final String PAUSED = "paused";

  final Spans roles = new Spans();
  final Spans pauses = new Spans(); // those that have ended
  final Marks marks = new Marks();
  Glance glance; // null until it has answered, and while it has no disk
  Waking waking; // null unless it is a replaced leader whose pause has just ended
  int incarnation;
  boolean tracesRoles; // in this incarnation
  private int pausedBy; // faults add up
  private long pausedSince;
  private boolean hasChanged;

  NodeRow(long joinedAt) {
    roles.change(joinedAt, UP, 0);
  }

  void become(long at, String role, long term) {
    if (!role().state().equals(role) || role().term() != term) {
      roles.change(at, role, term);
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
      pauses.add(new Span(pausedSince, at, PAUSED, 0));
    }
  }

  boolean hasResumedSince(long at) {
    return !pauses.isEmpty() && pauses.last().to() >= at;
  }

  Span role() {
    return roles.last();
  }

  /** Has a meaning only while the node {@link #isPaused}. */
  Span pause() {
    return new Span(pausedSince, Spans.OPEN, PAUSED, 0);
  }

  boolean isDown() {
    return isDown(role().state());
  }

  static boolean isDown(String state) {
    return state.equals(DOWN) || state.equals(OFF) || state.equals(NO_DISK);
  }

  boolean is(String state) {
    return role().state().equals(state);
  }

  /** What it does for the members; "" unless it is a fence or a storage. */
  String duty() {
    return glance == null ? "" : glance.duty();
  }

  boolean isPaused() {
    return pausedBy > 0 && !isDown();
  }

  boolean hasLeadingRole() {
    return NodeView.isLeading(role().state());
  }

  /** A paused leader does nothing, so it does not count. */
  boolean leads() {
    return hasLeadingRole() && !isPaused() && waking == null;
  }

  boolean hasChanged() {
    return hasChanged || !marks.spans.isEmpty();
  }
}
