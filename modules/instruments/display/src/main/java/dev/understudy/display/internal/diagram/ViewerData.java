package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.cluster.trace.TraceEvent.Started;
import dev.understudy.display.TraceViewer;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.RoleColours;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Lanes;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.SceneReader;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.ShortText;
import dev.understudy.display.internal.scene.Wording;
import dev.understudy.launch.internal.PlainJson;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The data in the page of a {@link TraceViewer}. An event is an array of its time, kind, lane and
 * text (for a message: the index in {@code bodies}), followed by what connects it with others:
 *
 * <pre>
 * a message   id, the other lane, why it was lost
 * a role      the role, its epoch; also for a start whose role is known
 * a fault     its number, its kind, the lanes it touches
 * a call      its number; if it ended, whether it was acknowledged, and its result
 * </pre>
 */
public final class ViewerData {
  private static final JsonMapper JSON =
      PlainJson.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
  private static final int SHORT = 90;

  private final Trace trace;
  private final List<String> forgotten;
  private final Duration moment;
  private final List<TraceEvent> kept;
  private final List<Lane> lanes;
  private final Wording wording;
  private final ViewerRoles roles;
  private final Map<String, Integer> laneNumbers = new TreeMap<>();
  private final Map<String, Integer> bodies = new LinkedHashMap<>();

  public ViewerData(Trace whole, int mostEvents, Duration moment, List<NodeSummary> starts) {
    this.trace = Traces.drawable(whole);
    this.forgotten = Traces.forgotten(whole);
    this.kept = kept(trace.events(), mostEvents);
    this.moment = moment;
    this.lanes = Lanes.of(trace);
    this.wording = new Wording(trace, new Selection());
    this.roles = new ViewerRoles(trace, wording, starts);
    lanes.forEach(lane -> laneNumbers.put(lane.name(), laneNumbers.size()));
  }

  /** The last events, preceded by the begins of everything that still lasted at that time. */
  private static List<TraceEvent> kept(List<TraceEvent> all, int most) {
    int cut = Math.max(0, all.size() - most);
    Map<String, TraceEvent> lasting = new LinkedHashMap<>();
    for (TraceEvent event : all.subList(0, cut)) {
      if (event instanceof RoleChanged || (event instanceof Started start && !start.client())) {
        lasting.remove("role " + event.where());
        lasting.put("role " + event.where(), event);
      } else if (event instanceof FaultBegan began) {
        lasting.put("fault " + began.fault(), event);
      } else if (event instanceof FaultEnded ended) {
        lasting.remove("fault " + ended.fault());
      }
    }
    List<TraceEvent> kept = new ArrayList<>(lasting.values());
    kept.addAll(all.subList(cut, all.size()));
    return kept;
  }

  /** A JSON object in ASCII without {@code <}, so that it can be embedded in a page. */
  public String json() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      int first = trace.events().size() - kept.size();
      json.writeStringProperty("facts", facts(first));
      json.writeNumberProperty("total", trace.events().size());
      json.writeNumberProperty("first", first);
      json.writeNumberProperty("focus", focus());
      writeLooks(json);
      json.writeArrayPropertyStart("lanes");
      for (Lane lane : lanes) {
        json.writeStartArray();
        json.writeString(lane.name());
        json.writeBoolean(lane.client());
        json.writeString(roles.epochWord(lane.name()));
        json.writeEndArray();
      }
      json.writeEndArray();
      json.writeArrayPropertyStart("events");
      for (TraceEvent event : kept) {
        write(json, event);
      }
      json.writeEndArray();
      writeBodies(json);
      json.writeEndObject();
    }
    return text.toString().replace("<", "\\u003c");
  }

  /** The index of the first event at or after the moment, or of the last event. */
  private int focus() {
    int at = 0;
    while (at < kept.size() - 1 && kept.get(at).atNanos() < moment.toNanos()) {
      at++;
    }
    return at;
  }

  private String facts(int missing) {
    return (trace.seed() == 0 ? "" : "seed " + trace.seed() + "  ·  ")
        + Text.number(trace.events().size()) + " events"
        + (missing > 0
            ? "  ·  … " + Text.number(missing) + " earlier events are not in this page"
            : "")
        + forgotten.stream().map(words -> "  ·  " + words).collect(Collectors.joining());
  }

  private void writeLooks(JsonGenerator json) {
    json.writeObjectPropertyStart("roles");
    RoleColours colours = new RoleColours(roleNames());
    for (String role : new TreeSet<>(roleNames())) {
      json.writeObjectPropertyStart(role);
      json.writeStringProperty("colour", colours.of(role));
      json.writeBooleanProperty("leads", Palette.isLeading(role));
      json.writeEndObject();
    }
    json.writeEndObject();
    json.writeObjectPropertyStart("faults");
    for (FaultKind kind : FaultKind.values()) {
      json.writeObjectPropertyStart(kind.name());
      json.writeStringProperty("colour", FaultPainter.colour(kind));
      json.writeBooleanProperty("narrow", FaultPainter.isNarrow(kind));
      json.writeBooleanProperty("stops", kind == FaultKind.CRASH);
      json.writeEndObject();
    }
    json.writeEndObject();
    json.writeStringProperty("ink", Palette.INK);
    json.writeArrayPropertyStart("epochs");
    for (int epoch = 0; epoch < Palette.EPOCHS; epoch++) {
      json.writeStartObject();
      json.writeStringProperty("colour", Palette.epoch(epoch));
      json.writeStringProperty("dashes", Palette.dashes(epoch));
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeObjectPropertyStart("results");
    for (Scene.Result result : Scene.Result.values()) {
      json.writeStringProperty(result.name(), CallPainter.colour(result));
    }
    json.writeEndObject();
  }

  private Set<String> roleNames() {
    Set<String> names = new LinkedHashSet<>();
    kept.forEach(event -> roles.takenAt(event).map(RoleChanged::role).ifPresent(names::add));
    return names;
  }

  private void write(JsonGenerator json, TraceEvent event) {
    json.writeStartArray();
    json.writeNumber(event.atNanos());
    json.writeString(event.getClass().getSimpleName());
    json.writeNumber(lane(event.where()));
    Optional<RoleChanged> role = roles.takenAt(event);
    if (role.isPresent()) {
      json.writeString(roles.text(event, role.get()));
      json.writeString(role.get().role());
      json.writeNumber(role.get().epoch());
    } else if (event instanceof Sent e) {
      writeMessage(json, e.message(), e.id(), e.to());
    } else if (event instanceof Delivered e) {
      writeMessage(json, e.message(), e.id(), e.from());
    } else if (event instanceof Dropped e) {
      writeMessage(json, e.message(), e.id(), e.from());
      json.writeString(e.reason());
    } else {
      json.writeString(wording.text(event));
      writePairing(json, event);
    }
    json.writeEndArray();
  }

  private void writeMessage(JsonGenerator json, Object message, long id, String other) {
    String body = wording.body(message);
    bodies.putIfAbsent(body, bodies.size());
    json.writeNumber(bodies.get(body));
    json.writeNumber(id);
    json.writeNumber(lane(other));
  }

  private void writePairing(JsonGenerator json, TraceEvent event) {
    if (event instanceof FaultBegan e) {
      writeFault(json, e.fault(), e.kind(), e.nodes());
    } else if (event instanceof FaultEnded e) {
      writeFault(json, e.fault(), e.kind(), e.nodes());
    } else if (event instanceof ClientCalled e) {
      json.writeNumber(e.call());
    } else if (event instanceof ClientReturned e) {
      json.writeNumber(e.call());
      json.writeBoolean(e.ok());
      json.writeString(SceneReader.result(e).name());
    }
  }

  private void writeFault(JsonGenerator json, long fault, FaultKind kind, List<String> touched) {
    json.writeNumber(fault);
    json.writeString(kind.name());
    json.writeStartArray();
    for (String node : touched) {
      json.writeNumber(lane(node));
    }
    json.writeEndArray();
  }

  /** Writes each message text once: the whole text, its type, and a short version. */
  private void writeBodies(JsonGenerator json) {
    json.writeArrayPropertyStart("bodies");
    for (String body : bodies.keySet()) {
      json.writeStartArray();
      json.writeString(body);
      json.writeString(ShortText.type(body));
      json.writeString(ShortText.of(body, SHORT));
      json.writeEndArray();
    }
    json.writeEndArray();
  }

  private int lane(String name) {
    return laneNumbers.getOrDefault(name, -1);
  }
}
