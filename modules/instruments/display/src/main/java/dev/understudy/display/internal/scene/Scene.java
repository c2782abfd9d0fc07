package dev.understudy.display.internal.scene;

import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.markup.RoleColours;
import java.util.Comparator;
import java.util.List;

/**
 * A trace as shapes: an arrow connects the send of a message with its delivery, and a span connects
 * a begin with its end. Times are nanoseconds and lie within the window from {@code from} to {@code
 * to}, except those of bands. The lists can be changed while the scene is composed.
 *
 * @param outside what the picture omits
 */
public record Scene(
    List<Lane> lanes,
    long from,
    long to,
    List<Message> messages,
    List<Role> roles,
    List<Fault> faults,
    List<Call> calls,
    List<Mark> marks,
    List<Band> bands,
    List<Fold> folds,
    Outside outside) {

  /**
   * The number of events before and after the window, what is not drawn within it, and what the
   * trace has forgotten.
   */
  public record Outside(int earlier, int later, List<String> notDrawn, List<String> forgotten) {
    public static final Outside NOTHING = new Outside(0, 0, List.of(), List.of());
  }

  /** The column of a node or client, or of several. */
  public record Lane(String name, boolean client, List<String> nodes) {
    Lane(String name, boolean client) {
      this(name, client, List.of(name));
    }

    public boolean isShared() {
      return nodes.size() > 1;
    }
  }

  /** The time for which a node holds something, such as a lease. */
  public record Band(String node, long from, long to, String name) {}

  /** What happened to a message. */
  public enum Fate {
    DELIVERED,
    AGAIN,
    DROPPED,
    IN_FLIGHT
  }

  /** Whose crash has lost a message. */
  public enum Crashed {
    NOBODY,
    SENDER,
    RECEIVER,
    UNKNOWN
  }

  /** A message from its send to its delivery or loss. A duplicate is a separate message. */
  public record Message(
      long id,
      long sent,
      long end,
      String from,
      String to,
      String body,
      Fate fate,
      String reason,
      Crashed crashed) {

    public String type() {
      return ShortText.type(body);
    }

    public boolean crosses(Message other) {
      return from.equals(other.to) && to.equals(other.from) && sent < other.end && other.sent < end;
    }
  }

  /**
   * The time of a node in one role; {@code began} is false if it had the role before the window.
   */
  public record Role(String node, long from, long to, String name, long epoch, boolean began) {}

  /** A fault and its duration; {@code since} is its true beginning, maybe before the window. */
  public record Fault(
      FaultKind kind,
      List<String> nodes,
      String detail,
      long from,
      long to,
      long since,
      boolean ended) {
    public boolean began() {
      return since == from;
    }

    public Fault on(List<String> shown) {
      return new Fault(kind, shown, detail, from, to, since, ended);
    }
  }

  /** The outcome of a call, as far as its client knows. */
  public enum Result {
    OK,
    FAIL,
    UNKNOWN,
    OPEN
  }

  /** A client's call until its outcome. Calls that overlap are in different slots. */
  public record Call(
      String client,
      long from,
      long to,
      String operation,
      Result result,
      String outcome,
      boolean began,
      int slot) {
    Call in(int other) {
      return new Call(client, from, to, operation, result, outcome, began, other);
    }
  }

  /** The kinds of marks on a lane. */
  public enum Kind {
    START,
    RESTART,
    SAVE,
    FLUSH,
    TIMER,
    NOTE
  }

  /** A small sign on a lane, or {@code count} equal ones at the same time. */
  public record Mark(long at, String lane, Kind kind, String text, int count) {
    public boolean isStart() {
      return kind == Kind.START || kind == Kind.RESTART;
    }
  }

  /** Periodic messages between two moments, which are counted instead of drawn. */
  public record Fold(long from, long to, String text) {}

  /** True if something that began before the window must be described at its top. */
  public boolean beginsInTheMiddle() {
    return roles.stream().anyMatch(r -> !r.began())
        || faults.stream().anyMatch(f -> !f.began())
        || bands.stream().anyMatch(b -> b.from() < from);
  }

  /** A copy with fewer messages, some of which are counted instead. */
  Scene folded(List<Message> drawn, List<Fold> counted, Outside left) {
    return new Scene(lanes, from, to, drawn, roles, faults, calls, marks, bands, counted, left);
  }

  /** All epochs in which a node is, in order. */
  public List<Long> epochs() {
    return roles.stream().map(Role::epoch).distinct().sorted().toList();
  }

  public RoleColours colours() {
    return new RoleColours(roles.stream()
        .sorted(Comparator.comparingLong(Role::from))
        .map(Role::name)
        .toList());
  }

  public boolean isEmpty() {
    return lanes.isEmpty();
  }
}
