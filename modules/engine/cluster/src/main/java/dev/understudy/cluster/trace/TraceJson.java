package dev.understudy.cluster.trace;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.PlainJson;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a trace to a file and reads it again: one JSON object per line, in ASCII. The first line
 * has the {@code schema}, the {@code seed}, the {@code hash} and the number of {@code events}. Each
 * further line has an {@code event} (the name of its record) and the fields of that record.
 *
 * <p>Messages, saved records, operations and outcomes are written as text, so a reader needs none
 * of their classes. A trace that was read prints and draws like the original, but it cannot be
 * checked, because its values are only texts.
 */
public final class TraceJson {
  /** The {@code schema} in the first line. */
  public static final String SCHEMA = "understudy-trace-1";

  private static final JsonMapper JSON =
      PlainJson.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private static final Map<String, Class<?>> KINDS = kinds();

  private TraceJson() {}

  private static Map<String, Class<?>> kinds() {
    Map<String, Class<?>> kinds = new TreeMap<>();
    for (Class<?> kind : TraceEvent.class.getPermittedSubclasses()) {
      kinds.put(kind.getSimpleName(), kind);
    }
    return kinds;
  }

  /** Writes the whole trace, with a line break after each line. */
  public static String write(Trace trace) {
    StringBuilder lines = new StringBuilder();
    ObjectNode head = JSON.createObjectNode()
        .put("schema", SCHEMA)
        .put("seed", trace.seed())
        .put("hash", String.format(Locale.ROOT, "%016x", trace.hash()))
        .put("events", trace.events().size());
    lines.append(text(head)).append('\n');
    trace.events().forEach(event -> lines.append(text(object(event))).append('\n'));
    return lines.toString();
  }

  private static String text(JsonNode node) {
    return JSON.writeValueAsString(node);
  }

  private static ObjectNode object(TraceEvent event) {
    ObjectNode object = JSON.createObjectNode().put("event", event.getClass().getSimpleName());
    for (RecordComponent field : event.getClass().getRecordComponents()) {
      put(object, field, value(event, field));
    }
    return object;
  }

  private static Object value(TraceEvent event, RecordComponent field) {
    try {
      return field.getAccessor().invoke(event);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("cannot read " + field + " of " + event, failure);
    }
  }

  private static void put(ObjectNode object, RecordComponent field, Object value) {
    if (value instanceof Number number && field.getType().isPrimitive()) {
      object.put(field.getName(), number.longValue());
    } else if (value instanceof Boolean flag && field.getType().isPrimitive()) {
      object.put(field.getName(), flag);
    } else if (value instanceof List<?> list && field.getType() == List.class) {
      ArrayNode array = object.putArray(field.getName());
      list.forEach(one -> array.add(String.valueOf(one)));
    } else {
      object.put(field.getName(), String.valueOf(value));
    }
  }

  /**
   * Reads the lines that {@link #write} wrote. Blank lines and a byte order mark are ignored.
   *
   * @throws IllegalArgumentException if a line is invalid or lines are missing; the message names
   *     the line and what was expected there
   */
  public static Trace read(Iterator<String> lines) {
    Iterator<JsonLine> objects = JsonLine.read(lines);
    if (!objects.hasNext()) {
      throw wrong(1, "is missing: a trace begins with {\"schema\":\"" + SCHEMA + "\", …}");
    }
    JsonLine first = objects.next();
    JsonNode head = first.object();
    if (!head.path("schema").asString("").equals(SCHEMA)) {
      throw wrong(1, "is not the beginning of a trace: its \"schema\" should be " + SCHEMA);
    }
    first.allowOnly(List.of("schema", "seed", "hash", "events"));
    if (!EditedJson.isWhole(head.path("seed"))) {
      throw wrong(first.number(), "has no \"seed\" of type long");
    }
    List<TraceEvent> events = new ArrayList<>();
    objects.forEachRemaining(line -> events.add(event(line)));
    long promised =
        EditedJson.isWhole(head.path("events")) ? head.path("events").asLong(0) : -1;
    if (promised != events.size()) {
      throw wrong(
          1,
          "promises " + promised + " events, and " + events.size()
              + " follow: write the file again");
    }
    return new Trace(head.path("seed").asLong(0), events, hash(head));
  }

  private static long hash(JsonNode head) {
    try {
      return Long.parseUnsignedLong(head.path("hash").asString(""), 16);
    } catch (NumberFormatException notOne) {
      throw wrong(1, "has no \"hash\" of 16 hexadecimal digits");
    }
  }

  private static TraceEvent event(JsonLine read) {
    JsonNode node = read.object();
    int line = read.number();
    Class<?> kind = KINDS.get(node.path("event").asString(""));
    if (kind == null) {
      throw wrong(
          line,
          "is the \"event\" '" + node.path("event").asString("") + "', not one of "
              + String.join(", ", KINDS.keySet()));
    }
    RecordComponent[] fields = kind.getRecordComponents();
    read.allowOnly(
        Stream.concat(Stream.of("event"), Stream.of(fields).map(RecordComponent::getName))
            .toList());
    Object[] values = new Object[fields.length];
    for (int i = 0; i < fields.length; i++) {
      values[i] = value(node.get(fields[i].getName()), fields[i], line);
    }
    try {
      Class<?>[] types =
          Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
      Constructor<?> constructor = kind.getDeclaredConstructor(types);
      return (TraceEvent) constructor.newInstance(values);
    } catch (ReflectiveOperationException failure) {
      throw wrong(line, "is no event: " + failure.getCause());
    }
  }

  private static Object value(JsonNode node, RecordComponent field, int line) {
    Class<?> type = field.getType();
    if (type == long.class && node != null && EditedJson.isWhole(node)) {
      return node.asLong(0);
    } else if (type == int.class
        && node != null
        && EditedJson.isWhole(node)
        && node.canConvertToInt()) {
      return node.asInt(0);
    } else if (type == boolean.class && node != null && node.isBoolean()) {
      return node.asBoolean(false);
    } else if (type == List.class && node != null && node.isArray()) {
      List<String> names = new ArrayList<>();
      node.forEach(name -> names.add(name.asString("")));
      return names;
    } else if ((type == String.class || type == Object.class) && node != null && node.isString()) {
      return node.asString("");
    } else if (type.isEnum() && node != null && node.isString()) {
      return constant(type, node.asString(""), line);
    }
    throw wrong(
        line,
        "has no \"" + field.getName() + "\" of type "
            + type.getSimpleName().toLowerCase(Locale.ROOT));
  }

  private static Object constant(Class<?> type, String name, int line) {
    return Arrays.stream(type.getEnumConstants())
        .filter(one -> ((Enum<?>) one).name().equals(name))
        .findFirst()
        .orElseThrow(() -> wrong(
            line, "says '" + name + "', not one of " + Arrays.toString(type.getEnumConstants())));
  }

  private static IllegalArgumentException wrong(int line, String what) {
    return new IllegalArgumentException("line " + line + " " + what);
  }
}
