package dev.understudy.display.internal.live;

import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's log, compared with that of its leader or, without one, with the most recent log.
 *
 * @param data what the node has: its length, unless writes have replaced or deleted keys
 * @param behind how much of the other log it lacks
 * @param toDrop how much of its end a later leader does not have
 */
record LogBar(Unit unit, long length, Amount data, long behind, long toDrop) {
  record Amount(Unit unit, long count) {
    String inWords() {
      return unit.inWords(count);
    }
  }

  /** What is counted. A log is measured in writes, unless those of some log are unknown. */
  enum Unit {
    KEYS("key", "keys"),
    WRITES("write", "writes"),
    ENTRIES("entry", "entries");

    private final String one;
    private final String many;

    Unit(String one, String many) {
      this.one = one;
      this.many = many;
    }

    static Unit of(List<NodeSummary> nodesWithLogs) {
      return nodesWithLogs.stream().allMatch(it -> it.data() != null) ? WRITES : ENTRIES;
    }

    LogShape logOf(NodeSummary node) {
      return this == WRITES ? node.data().writes() : node.log();
    }

    String inWords(long count) {
      return Text.number((double) count) + " " + (count == 1 ? one : many);
    }
  }

  /** Takes a node that has a log, and all nodes. */
  static LogBar of(NodeSummary node, List<NodeSummary> all) {
    List<NodeSummary> group = groupOf(node, all);
    Unit unit = Unit.of(group);
    LogShape log = unit.logOf(node);
    Optional<NodeSummary> leader = group.stream()
        .filter(it -> NodeView.isLeading(it.role().name()) && !it.node().isDown())
        .filter(it -> it.role().term() >= log.lastTerm())
        .max(Comparator.comparingLong(it -> it.role().term()));
    LogShape model = unit.logOf(leader.or(() -> mostRecent(group)).orElse(node));
    long shared = log.sharedWith(model);
    // Within one term, a longer log was only read a moment later.
    boolean isOverruled = leader.isPresent()
        && log.lastTerm() > 0
        && log.lastTerm() < leader.get().role().term();
    return new LogBar(
        unit,
        log.length(),
        dataOf(node, group),
        model.length() - shared,
        isOverruled ? log.length() - shared : 0);
  }

  /** While each write has a key of its own, the picture needs only one word for both. */
  private static Amount dataOf(NodeSummary node, List<NodeSummary> group) {
    Unit unit = Unit.of(group);
    boolean countsKeys = unit == Unit.WRITES
        && group.stream().allMatch(it -> it.data().keys().isPresent())
        && group.stream()
            .anyMatch(it -> it.data().keys().orElseThrow() < it.data().writes().length());
    return countsKeys
        ? new Amount(Unit.KEYS, node.data().keys().orElseThrow())
        : new Amount(unit, unit.logOf(node).length());
  }

  /** This node and its peers, as far as they have logs. */
  static List<NodeSummary> groupOf(NodeSummary node, List<NodeSummary> all) {
    return all.stream()
        .filter(it -> it.log() != null)
        .filter(it -> it.name().equals(node.name()) || node.node().peers().contains(it.name()))
        .toList();
  }

  /** How much of the other log it has. */
  long shared() {
    return length - toDrop;
  }

  /** Such as "53 writes", "12 to drop" and "31 behind". */
  List<String> parts() {
    List<String> parts = new ArrayList<>(List.of(data.inWords()));
    if (toDrop > 0) {
      parts.add(ofLog(toDrop) + " to drop");
    }
    if (behind > 0) {
      parts.add(ofLog(behind) + " behind");
    }
    return parts;
  }

  private String ofLog(long count) {
    return data.unit() == unit ? Text.number((double) count) : unit.inWords(count);
  }

  /** Logs without a leader and without terms need not be copies of each other. */
  private static Optional<NodeSummary> mostRecent(List<NodeSummary> group) {
    return group.stream()
        .filter(it -> it.log().lastTerm() > 0)
        .max(Comparator.comparing(
            NodeSummary::log,
            Comparator.comparingLong(LogShape::lastTerm).thenComparingLong(LogShape::length)));
  }
}
