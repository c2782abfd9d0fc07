package dev.understudy.display.internal.scene;

import dev.understudy.cluster.internal.OutcomeText;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Flushed;
import dev.understudy.cluster.trace.TraceEvent.Joined;
import dev.understudy.cluster.trace.TraceEvent.Noted;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.cluster.trace.TraceEvent.Saved;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.cluster.trace.TraceEvent.TimerFired;
import dev.understudy.display.internal.scene.Scene.Call;
import dev.understudy.display.internal.scene.Scene.Crashed;
import dev.understudy.display.internal.scene.Scene.Fate;
import dev.understudy.display.internal.scene.Scene.Fault;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Mark;
import dev.understudy.display.internal.scene.Scene.Message;
import dev.understudy.display.internal.scene.Scene.Result;
import dev.understudy.display.internal.scene.Scene.Role;
import dev.understudy.sim.internal.DropReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a trace up to the end of the window, and connects related events. It also reads what comes
 * before the window, because a role that began earlier still colours the lane.
 */
public final class SceneReader {
  private final long from;
  private final long to;
  private final boolean timers;

  private final CommandNames commands = new CommandNames();
  private final Map<Long, Sent> sent = new LinkedHashMap<>();
  private final Map<Long, Integer> arrivals = new LinkedHashMap<>();
  private final Map<String, RoleChanged> openRoles = new LinkedHashMap<>();
  private final Map<Long, FaultBegan> openFaults = new LinkedHashMap<>();
  private final Map<String, ClientCalled> openCalls = new LinkedHashMap<>();

  private final List<Message> messages = new ArrayList<>();
  private final List<Role> roles = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();

  public SceneReader(long from, long to, boolean timers) {
    this.from = from;
    this.to = to;
    this.timers = timers;
  }

  /** Everything in the window, without folding. */
  public Scene read(Trace trace) {
    trace.events().stream().filter(e -> e.atNanos() <= to).forEach(this::on);
    sent.values().stream()
        .filter(s -> !arrivals.containsKey(s.id()) && s.atNanos() >= from)
        .forEach(
            s -> messages.add(message(s.id(), s.message(), s.from(), s.to(), to, Fate.IN_FLIGHT)));
    List.copyOf(openRoles.keySet()).forEach(node -> endRole(node, to));
    openFaults.values().forEach(f -> addFault(f, to, false));
    openCalls.values().forEach(c -> addCall(c, to, Result.OPEN, ""));
    return new Scene(
        new ArrayList<>(Lanes.of(trace)),
        from,
        to,
        messages,
        roles,
        faults,
        calls,
        marks,
        new ArrayList<>(),
        List.of(),
        Scene.Outside.NOTHING);
  }

  private void on(TraceEvent event) {
    switch (event) {
      case Sent e -> sent.put(e.id(), e);
      case Delivered e -> {
        Fate fate = arrivals.merge(e.id(), 1, Integer::sum) == 1 ? Fate.DELIVERED : Fate.AGAIN;
        arrived(message(e.id(), e.message(), e.from(), e.to(), e.atNanos(), fate));
      }
      case Dropped e -> {
        arrivals.merge(e.id(), 1, Integer::sum);
        arrived(lost(e));
      }
      case RoleChanged e -> {
        endRole(e.node(), e.atNanos());
        openRoles.put(e.node(), e);
      }
      case FaultBegan e -> onFault(e);
      case FaultEnded e -> {
        FaultBegan began = openFaults.remove(e.fault());
        if (began != null) {
          addFault(began, e.atNanos(), true);
        }
      }
      case ClientCalled e -> {
        commands.learnFrom(e);
        openCalls.put(e.client() + " " + e.call(), e);
      }
      case ClientReturned e -> {
        ClientCalled call = openCalls.remove(e.client() + " " + e.call());
        if (call != null) {
          addCall(call, e.atNanos(), result(e), String.valueOf(e.outcome()));
        }
      }
      case Started e ->
        mark(e.atNanos(), e.node(), e.incarnation() > 1 ? Kind.RESTART : Kind.START, "");
      case Saved e -> mark(e.atNanos(), e.node(), Kind.SAVE, commands.textOf(e.saved()));
      case Flushed e -> mark(e.atNanos(), e.node(), Kind.FLUSH, "");
      case TimerFired e when timers -> mark(e.atNanos(), e.node(), Kind.TIMER, e.timer());
      case Noted e -> mark(e.atNanos(), e.node(), Kind.NOTE, e.remark());
      case TimerFired _, Joined _ -> {}
    }
  }

  /** The trace says "crashed" whichever end it was. */
  private Crashed crashed(Dropped lost) {
    if (!DropReason.CRASHED.is(lost.reason())) {
      return Crashed.NOBODY;
    } else if (isDown(lost.to())) {
      return Crashed.RECEIVER;
    }
    return isDown(lost.from()) ? Crashed.SENDER : Crashed.UNKNOWN;
  }

  private boolean isDown(String node) {
    return openFaults.values().stream()
        .anyMatch(fault -> fault.kind() == FaultKind.CRASH && fault.nodes().contains(node));
  }

  private void onFault(FaultBegan fault) {
    openFaults.put(fault.fault(), fault);
    if (fault.kind() == FaultKind.CRASH) {
      fault.nodes().forEach(node -> endRole(node, fault.atNanos()));
    }
  }

  public static Result result(ClientReturned returned) {
    if (returned.ok()) {
      return Result.OK;
    }
    boolean unknown = OutcomeText.isUnknown(String.valueOf(returned.outcome()));
    return unknown ? Result.UNKNOWN : Result.FAIL;
  }

  private Message message(long id, Object body, String from, String to, long end, Fate fate) {
    return new Message(
        id, sentAt(id), end, from, to, commands.textOf(body), fate, "", Crashed.NOBODY);
  }

  private Message lost(Dropped e) {
    Crashed crashed = crashed(e);
    String reason = switch (crashed) {
      case RECEIVER -> "receiver down";
      case SENDER -> "sender crashed";
      case NOBODY, UNKNOWN -> e.reason();
    };
    String body = commands.textOf(e.message());
    return new Message(
        e.id(), sentAt(e.id()), e.atNanos(), e.from(), e.to(), body, Fate.DROPPED, reason, crashed);
  }

  private long sentAt(long id) {
    Sent start = sent.get(id);
    return start == null ? from : Math.max(from, start.atNanos());
  }

  private void arrived(Message message) {
    if (message.end() >= from) {
      messages.add(message);
    }
  }

  private void endRole(String node, long at) {
    RoleChanged role = openRoles.remove(node);
    if (role != null && at >= from) {
      boolean began = role.atNanos() >= from;
      roles.add(
          new Role(node, Math.max(from, role.atNanos()), at, role.role(), role.epoch(), began));
    }
  }

  private void addFault(FaultBegan f, long end, boolean ended) {
    if (end >= from) {
      long start = Math.max(from, f.atNanos());
      faults.add(new Fault(f.kind(), f.nodes(), f.detail(), start, end, f.atNanos(), ended));
    }
  }

  private void addCall(ClientCalled call, long end, Result result, String outcome) {
    if (end < from) {
      return;
    }
    long start = Math.max(from, call.atNanos());
    boolean began = call.atNanos() >= from;
    String operation = String.valueOf(call.operation());
    String words = Wording.outcome(Wording.ofStore(call), outcome);
    calls.add(new Call(call.client(), start, end, operation, result, words, began, 0));
  }

  private void mark(long at, String lane, Kind kind, String text) {
    if (at < from) {
      return;
    }
    int last = marks.size() - 1;
    if (last >= 0 && kind != Kind.NOTE) {
      Mark before = marks.get(last);
      if (before.at() == at && before.lane().equals(lane) && before.kind() == kind) {
        marks.set(last, new Mark(at, lane, kind, before.text(), before.count() + 1));
        return;
      }
    }
    marks.add(new Mark(at, lane, kind, text, 1));
  }
}
