package dev.understudy.cluster.trace;

import dev.understudy.sim.internal.DropReason;
import java.util.List;
import java.util.Locale;

/**
 * An event in a cluster. Diagrams, invariants, drills, golden files and exports read the ordered
 * list of these events, the {@link Trace}, and nothing else.
 *
 * <p>Times are nanoseconds since the cluster was created, by the world's clock (virtual if it is
 * simulated), not by the possibly skewed clock of a node.
 */
public sealed interface TraceEvent {

  /** Nanoseconds since the cluster was created. */
  long atNanos();

  /** The event's lane: a node or a client. For a fault it is the first affected node, or "". */
  String where();

  /** The event as one line of text, without its time. */
  String text();

  /** A node or client joined the cluster. The order of these events is the order of the lanes. */
  record Joined(long atNanos, String node, boolean client) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return client ? "joins, beside the members" : "joins as a member";
    }
  }

  /** A node or client started; {@code incarnation} counts its starts from 1. */
  record Started(long atNanos, String node, int incarnation, boolean client) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return incarnation == 1 ? "starts" : "restarts, incarnation " + incarnation;
    }
  }

  /** A message left {@code from}. Its delivery or drop has the same {@code id}. */
  record Sent(long atNanos, long id, String from, String to, Object message) implements TraceEvent {
    @Override
    public String where() {
      return from;
    }

    @Override
    public String text() {
      return "-> " + to + "  #" + id + " " + message;
    }
  }

  /**
   * A message was delivered to {@code to}. A duplicate is delivered again with the same {@code id}.
   */
  record Delivered(long atNanos, long id, String from, String to, Object message)
      implements TraceEvent {
    @Override
    public String where() {
      return to;
    }

    @Override
    public String text() {
      return "<- " + from + "  #" + id + " " + message;
    }
  }

  /** A message was lost for this reason: "partition", "crashed", "loss", … */
  record Dropped(long atNanos, long id, String from, String to, Object message, String reason)
      implements TraceEvent {
    @Override
    public String where() {
      return to;
    }

    @Override
    public String text() {
      return DropReason.appendTo("x  " + from + "  #" + id + " " + message, reason);
    }
  }

  /** A timer of a node fired. */
  record TimerFired(long atNanos, String node, String timer) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return "timer " + timer;
    }
  }

  /** A node wrote a record, which is not yet durable. */
  record Saved(long atNanos, String node, Object saved) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return "saves " + saved;
    }
  }

  /** Everything that a node had written is now durable. */
  record Flushed(long atNanos, String node, int records) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return "flushed " + records + (records == 1 ? " record" : " records");
    }
  }

  /** A node took another role (leader, follower, …) in an epoch or term. */
  record RoleChanged(long atNanos, String node, String role, long epoch) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return "becomes " + role + " of epoch " + epoch;
    }
  }

  /** The kinds of faults. */
  enum FaultKind {
    CRASH,
    CRASH_LOOP,
    FAILPOINT,
    PAUSE,
    PARTITION,
    BRIDGE,
    RING,
    REGION,
    CUT,
    FLAPPING,
    SLOW,
    OVERLOAD,
    LOSS,
    DUPLICATION,
    REORDERING,
    DELAY,
    SKEW,
    DRIFT,
    STEP,
    DISK,
    DISK_FULL,
    SLOW_DISK,
    SYNC_FAILURE,
    BIT_ROT,
    POWER_OFF;

    /** The kind in words: "slow disk". */
    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * A fault began. Its end has the same number {@code fault}. {@code nodes} are the affected lanes,
   * and {@code detail} describes it ("athens | byzantium cyrene").
   */
  record FaultBegan(long atNanos, long fault, FaultKind kind, List<String> nodes, String detail)
      implements TraceEvent {
    public FaultBegan {
      nodes = List.copyOf(nodes);
    }

    @Override
    public String where() {
      return nodes.isEmpty() ? "" : nodes.get(0);
    }

    @Override
    public String text() {
      return "FAULT " + kind.words() + " begins: " + detail;
    }
  }

  /** The fault with this number ended. */
  record FaultEnded(long atNanos, long fault, FaultKind kind, List<String> nodes)
      implements TraceEvent {
    public FaultEnded {
      nodes = List.copyOf(nodes);
    }

    @Override
    public String where() {
      return nodes.isEmpty() ? "" : nodes.get(0);
    }

    @Override
    public String text() {
      return "FAULT " + kind.words() + " ends: " + String.join(" ", nodes);
    }
  }

  /** A client was asked for an operation. Its outcome has the same number {@code call}. */
  record ClientCalled(long atNanos, String client, long call, Object operation)
      implements TraceEvent {
    @Override
    public String where() {
      return client;
    }

    @Override
    public String text() {
      return "calls   [" + call + "] " + operation;
    }
  }

  /** A client's call ended; {@code ok} is true only if it was acknowledged. */
  record ClientReturned(long atNanos, String client, long call, boolean ok, Object outcome)
      implements TraceEvent {
    @Override
    public String where() {
      return client;
    }

    @Override
    public String text() {
      return "returns [" + call + "] " + outcome;
    }
  }

  /** A remark of a node or of an operator, for readers of the trace. */
  record Noted(long atNanos, String node, String remark) implements TraceEvent {
    @Override
    public String where() {
      return node;
    }

    @Override
    public String text() {
      return "note: " + remark;
    }
  }
}
