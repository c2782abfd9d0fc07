package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.internal.FaultText;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Composition;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Band;
import dev.understudy.display.internal.scene.Scene.Call;
import dev.understudy.display.internal.scene.Scene.Fault;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.Scene.Mark;
import dev.understudy.display.internal.scene.Scene.Message;
import dev.understudy.display.internal.scene.Scene.Role;
import dev.understudy.display.internal.scene.ShortText;
import dev.understudy.display.internal.scene.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says a diagram from top to bottom, with a line for each shape of the scene that is painted. */
final class DiagramWords {
  private static final long EARLIER = -1; // for what comes in through the upper edge

  private final Composition what;
  private final Scene scene;
  private final Wording words;
  private final Ticks ticks;
  private final TreeMap<Long, List<String>> lines = new TreeMap<>();

  DiagramWords(Composition what, Wording words) {
    this.what = what;
    this.scene = what.scene();
    this.words = words;
    this.ticks = Ticks.of(what).tellingApart(what.moments());
    // Within one instant, a node gets its role before it acts, and acts before it crashes.
    scene.faults().stream().filter(f -> f.kind() != FaultKind.CRASH).forEach(this::addFault);
    scene.marks().stream().filter(Mark::isStart).forEach(this::addMark);
    scene.roles().forEach(this::addRole);
    scene.bands().forEach(this::addBand);
    scene.marks().stream().filter(mark -> !mark.isStart()).forEach(this::addMark);
    scene.calls().forEach(this::addCall);
    scene.messages().forEach(this::addMessage);
    scene.faults().stream().filter(f -> f.kind() == FaultKind.CRASH).forEach(this::addFault);
    scene.folds().forEach(f -> add(f.from(), "a gap until " + time(f.to()) + ": " + f.text()));
  }

  String text() {
    String lanes = scene.lanes().stream().map(Lane::name).collect(Collectors.joining(", "));
    List<String> all =
        new ArrayList<>(List.of("A space-time diagram with lanes for " + lanes + "."));
    lines.values().forEach(all::addAll);
    return String.join("\n", all);
  }

  private void addMessage(Message m) {
    String fate = switch (m.fate()) {
      case DELIVERED -> "it arrives at " + time(m.end());
      case AGAIN -> "a duplicate arrives at " + time(m.end());
      case DROPPED -> "it is lost at " + time(m.end()) + " (" + m.reason() + ")";
      case IN_FLIGHT -> "it is still on its way";
    };
    String look = what.highlighted().filter(m::equals).isPresent()
        ? " (highlighted)"
        : what.ticking().contains(m) ? " (periodic)" : "";
    String label = words.of(m).get(0);
    add(m.sent(), lane(m.from()) + " sends " + label + " to " + lane(m.to()) + look + "; " + fate);
  }

  private void addCall(Call call) {
    String end = time(call.to()) + ": " + ShortText.of(call.outcome(), CallPainter.OUTCOME);
    String outcome = switch (call.result()) {
      case OK -> "it succeeds at " + end;
      case FAIL -> "it fails at " + end;
      case UNKNOWN -> "it ends with an unknown outcome at " + end;
      case OPEN -> "it is still open";
    };
    String operation = ShortText.of(call.operation(), CallPainter.OPERATION);
    add(
        call.began() ? call.from() : EARLIER,
        lane(call.client()) + " calls " + operation + "; " + outcome);
  }

  private void addRole(Role role) {
    add(
        role.began() ? role.from() : EARLIER,
        lane(role.node()) + " is " + role.name() + words.epochOf(role, scene));
  }

  private void addFault(Fault fault) {
    String label = Wording.label(fault, scene);
    boolean namesNodes = fault.nodes().stream().allMatch(fault.detail()::contains);
    String where =
        (namesNodes && !label.equals(fault.kind().words())) || fault.nodes().isEmpty()
            ? ""
            : " (" + String.join(", ", fault.nodes()) + ")";
    add(
        fault.began() ? fault.from() : EARLIER,
        FaultText.spoken(label)
            + where
            + (fault.began() ? "" : ", since " + Text.duration(fault.since()))
            + until(fault.ended(), fault.to()));
  }

  private void addBand(Band band) {
    add(
        band.from() >= scene.from() ? band.from() : EARLIER,
        band.name() + " of " + lane(band.node()) + until(band.to() <= scene.to(), band.to()));
  }

  private void addMark(Mark mark) {
    String deed = switch (mark.kind()) {
      case START -> " starts";
      case RESTART -> " restarts";
      case SAVE -> " writes " + Wording.saved(mark) + " to its disk";
      case FLUSH -> " has made its writes durable";
      case TIMER -> " has a timer fire: " + mark.text();
      case NOTE -> " notes: " + mark.text();
    };
    add(mark.at(), lane(mark.lane()) + deed);
  }

  private void add(long at, String line) {
    String when = at == EARLIER ? "From earlier" : time(at);
    lines.computeIfAbsent(at, first -> new ArrayList<>()).add(Text.oneLine(when + ": " + line));
  }

  private String until(boolean ends, long at) {
    return ends ? ", until " + time(at) : ", to the end of the picture";
  }

  private String time(long at) {
    return ticks.label(at) + " " + ticks.unit();
  }

  private String lane(String node) {
    return scene.lanes().stream()
        .filter(lane -> lane.nodes().contains(node))
        .findFirst()
        .orElseThrow()
        .name();
  }
}
