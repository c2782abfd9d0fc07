package dev.understudy.display.internal.live;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.LogShape;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's log, compared with that of its leader or, without one, with the most recent log.
 *
 * @param behind how many entries of the other log it lacks
 * @param toDrop how many of its last entries a later leader does not have
 */
record LogBar(long length, long behind, long toDrop) {
  /** Takes a node that has a log, and all nodes. */
  static LogBar of(Glance node, List<Glance> all) {
    LogShape log = node.log();
    List<Glance> group = all.stream()
        .filter(it -> it.log() != null)
        .filter(it -> it.name().equals(node.name()) || node.node().peers().contains(it.name()))
        .toList();
    Optional<Glance> leader = group.stream()
        .filter(it -> NodeView.isLeading(it.role().name()) && !it.node().isDown())
        .filter(it -> it.role().term() >= log.lastTerm())
        .max(Comparator.comparingLong(it -> it.role().term()));
    LogShape model = leader.map(Glance::log).orElseGet(() -> mostRecent(group).orElse(log));
    long shared = log.sharedWith(model);
    // Within one term, a longer log was only read a moment later.
    boolean isOverruled = leader.isPresent()
        && log.lastTerm() > 0
        && log.lastTerm() < leader.get().role().term();
    return new LogBar(
        log.length(), model.length() - shared, isOverruled ? log.length() - shared : 0);
  }

  static String entries(long count) {
    return Text.number((double) count) + (count == 1 ? " entry" : " entries");
  }

  /** Such as "53 entries", "12 to drop" and "31 behind". */
  List<String> parts() {
    List<String> parts = new ArrayList<>(List.of(entries(length)));
    if (toDrop > 0) {
      parts.add(Text.number((double) toDrop) + " to drop");
    }
    if (behind > 0) {
      parts.add(Text.number((double) behind) + " behind");
    }
    return parts;
  }

  /** Logs without a leader and without terms need not be copies of each other. */
  private static Optional<LogShape> mostRecent(List<Glance> group) {
    return group.stream()
        .map(Glance::log)
        .filter(log -> log.lastTerm() > 0)
        .max(Comparator.comparingLong(LogShape::lastTerm).thenComparingLong(LogShape::length));
  }
}
