package dev.understudy.cluster.live;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The little that a live picture shows of a node. Unlike a {@code NodeView}, it copies no data.
 *
 * @param log null if the node has none
 * @param data what the log has; null if that cannot be counted
 * @param values by key, or under "" if the node is one value
 * @param duty null unless the node serves the members
 */
public record NodeSummary(
    Identity node,
    Role role,
    LogShape log,
    WriteTally.Count data,
    Map<String, Value> values,
    Duty duty) {
  /** The text of a key without a value. */
  public static final String NO_VALUE = "(none)";

  /** An immutable value. The picture calls it, also for {@code equals} and its text, on its own thread. */
  public interface Value {
    /** False if nothing was written, or the key was deleted. */
    boolean isPresent();

    /** True if the node merges what was written at different nodes, and does not choose. */
    boolean isMerged();
  }

  /** One start of a node. Both numbers count from 1. */
  public record Identity(
      String name, int incarnation, int disk, boolean isDown, List<String> peers) {}

  /**
   * A role, whose name is "" and whose term is 0 if the node has none.
   *
   * @param isTraced false if only the node's fields tell it
   * @param saysTerm true if the node calls the number a term, and not an epoch
   */
  public record Role(String name, long term, boolean isTraced, boolean saysTerm) {}

  /**
   * What a fence or a storage is doing.
   *
   * @param words such as "athens holds the lease"
   * @param holder of the lease that it has granted last; else ""
   * @param left until that lease ends; negative once it has ended
   */
  public record Duty(Service service, String words, String holder, Duration left) {
    public Duty(Service service, String words) {
      this(service, words, "", Duration.ZERO);
    }
  }

  /** The kinds of nodes that serve the members. All but the first are fences. */
  public enum Service {
    OPEN_STORAGE,
    FENCED_STORAGE,
    LEASE_SERVER,
    POWER_SWITCH,
    OTHER_FENCE
  }

  public String name() {
    return node.name();
  }

  /** With this role, unless the node has traced one. */
  public NodeSummary orRole(String name, long term) {
    return role.isTraced() ? this : withRole(new Role(name, term, false, role.saysTerm()));
  }

  /** For a node that calls its epochs terms. */
  public NodeSummary inTerms() {
    return withRole(new Role(role.name(), role.term(), role.isTraced(), true));
  }

  public NodeSummary withLog(LogShape other) {
    return new NodeSummary(node, role, other, data, values, duty);
  }

  public NodeSummary withData(WriteTally.Count other) {
    return new NodeSummary(node, role, log, other, values, duty);
  }

  public NodeSummary withValues(Map<String, Value> others) {
    return new NodeSummary(node, role, log, data, others, duty);
  }

  public NodeSummary withDuty(Duty other) {
    return new NodeSummary(node, role, log, data, values, other);
  }

  private NodeSummary withRole(Role other) {
    return new NodeSummary(node, other, log, data, values, duty);
  }
}
