package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the {@link NodeView} of any node. Like a debugger, it reads fields by reflection. */
public final class NodeReader {
  private static final int MOST_ENTRIES = 100;
  private static final int MOST_LETTERS = 200;
  private static final int MAX_DEPTH = 4; // of objects within objects, which may form a cycle
  static final List<String> TERM = List.of("term", "currentTerm", "epoch");
  private static final List<String> COMMIT_INDEX = List.of("commitIndex", "committed");

  /** What {@code Object.toString} gives for an element of a collection or a field of a record. */
  private static final Pattern IDENTITY =
      Pattern.compile("(?<![\\w$.])(?:[\\w$.]*[$.])?([A-Z]\\w*+)@[0-9a-f]{6,8}(?=[,=\\]}])");

  /** Looked up once for each class, because a guest's role is read in every turn. */
  private static final ClassValue<Map<String, Field>> FIELDS = new ClassValue<>() {
    @Override
    protected Map<String, Field> computeValue(Class<?> type) {
      return readableFields(type);
    }
  };

  private NodeReader() {}

  /** Must be called while none of the node's handlers is running. */
  public static NodeView read(NodeInstance node, NodeView.Status status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (node.life().hasStarted()) {
      Record state = node.verticle().state();
      fields = fieldsOf(state == null || state instanceof NoState ? node.verticle() : state);
      if (fieldOf(node.verticle(), "log") instanceof Log<?> log) {
        fields.replace(
            "log", log); // unlike a list of its entries, it knows how many were compacted
      }
    }
    RoleChanged traced = node.tracedRole();
    Object ownRole = fields.remove("role");
    String role = ownRole != null ? ownRole.toString() : traced != null ? traced.role() : "";
    boolean hasTerm = fields.containsKey("term") || fields.containsKey("currentTerm");
    boolean hasEpoch = !hasTerm && (traced != null || fields.containsKey("epoch"));
    long term = takeNumber(
        fields, TERM, traced == null || traced.epoch() == 0 ? NodeView.NONE : traced.epoch());
    long commitIndex = takeNumber(fields, COMMIT_INDEX, NodeView.NONE);
    List<NodeView.Entry> log = takeLog(fields);
    Map<String, String> others = new LinkedHashMap<>();
    fields.forEach((name, value) -> others.put(name, text(value)));
    if (node.guest() != null && node.life().hasStarted()) {
      others.put(node.guest().name(), headlineOfGuest(node.guest().node()));
    }
    return new NodeView(
        node.self(),
        status,
        inWords(role),
        term,
        log,
        commitIndex,
        others,
        hasEpoch ? "epoch" : "term");
  }

  private static String headlineOfGuest(NodeInstance guest) {
    NodeView view = read(guest, NodeView.Status.UP);
    return view.role().isEmpty()
        ? guest.verticle().getClass().getSimpleName() + " has reported no role with traceRole"
        : view.headline();
  }

  /** The field {@code role} of a node or else of its state, as text; "" if there is none. */
  static String roleInField(Node node) {
    Object role = fieldOf(node, "role"); // first, because a state may copy a whole log
    if (role == null) {
      Record state = node.state();
      role = state == null ? null : fieldOf(state, "role");
    }
    return role == null ? "" : role.toString();
  }

  static String inWords(String role) {
    return role.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static long takeNumber(Map<String, Object> fields, List<String> names, long otherwise) {
    for (String name : names) {
      if (fields.get(name) instanceof Number number) {
        fields.remove(name);
        return number.longValue();
      }
    }
    return otherwise;
  }

  private static List<NodeView.Entry> takeLog(Map<String, Object> fields) {
    if (fields.get("log") instanceof Log<?> log) {
      fields.remove("log");
      return entries(log.entries(), log.start());
    }
    return fields.get("log") instanceof List
        ? entries((List<?>) fields.remove("log"), 0)
        : List.of();
  }

  private static List<NodeView.Entry> entries(List<?> log, long compacted) {
    List<NodeView.Entry> entries = new ArrayList<>();
    for (int i = Math.max(0, log.size() - MOST_ENTRIES); i < log.size(); i++) {
      Object entry = log.get(i);
      long term = entry instanceof Record
          ? takeNumber(fieldsOf(entry), TERM, NodeView.NONE)
          : NodeView.NONE;
      entries.add(new NodeView.Entry(compacted + i + 1, term, caption(entry)));
    }
    return entries;
  }

  private static String caption(Object value) {
    if (value instanceof ClientMessage.Request request) {
      return caption(request.command());
    } else if (value instanceof Command.Put put) {
      return text(put.key() + "=" + put.value());
    } else if (value instanceof Command.Append append) {
      return text(append.key() + "+=" + append.suffix());
    } else if (value instanceof Command command) {
      return text(
          command.getClass().getSimpleName().toLowerCase(Locale.ROOT) + " " + command.key());
    } else if (value instanceof Record) {
      Map<String, Object> parts = fieldsOf(value);
      parts.keySet().removeAll(TERM);
      return parts.values().stream()
          .map(NodeReader::caption)
          .collect(Collectors.joining(" "))
          .strip();
    }
    return value == null ? "" : text(value);
  }

  /** Leaves out identity hashes, which say nothing and differ from run to run. */
  private static String text(Object value) {
    Object shown = value instanceof KeyValueStore store ? store.snapshot() : value;
    String text = spelledOut(shown, MAX_DEPTH);
    if (shown != null && text.startsWith(shown.getClass().getName() + "@")) {
      return shown.getClass().isSynthetic()
          ? "(function)"
          : "(" + shown.getClass().getSimpleName() + ")";
    }
    text = IDENTITY.matcher(text).replaceAll("($1)");
    if (text.codePointCount(0, text.length()) > MOST_LETTERS) {
      return text.substring(0, text.offsetByCodePoints(0, MOST_LETTERS)) + "…";
    }
    return text.isEmpty() ? "\"\"" : text;
  }

  /** Like {@code toString}, but a learner's class without one shows its fields, as a record does. */
  private static String spelledOut(Object value, int depth) {
    if (value instanceof Map.Entry<?, ?> entry) {
      return spelledOut(entry.getKey(), depth) + "=" + spelledOut(entry.getValue(), depth);
    }
    String inBrackets = Arrays.deepToString(new Object[] {value});
    String text = inBrackets.substring(1, inBrackets.length() - 1);
    if (depth == 0 || !text.contains("@")) {
      return text;
    } else if (value instanceof Map<?, ?> map) {
      return "{" + spelledOut(map.entrySet().stream(), depth) + "}";
    } else if (value instanceof Collection<?> items) {
      return "[" + spelledOut(items.stream(), depth) + "]";
    } else if (value instanceof Object[] items) {
      return "[" + spelledOut(Arrays.stream(items), depth) + "]";
    } else if (value instanceof Optional<?> optional) {
      return "Optional[" + spelledOut(optional.stream(), depth) + "]";
    }
    Class<?> type = value.getClass();
    boolean isLearners =
        !type.getModule().isNamed() && type.getClassLoader() != Node.class.getClassLoader();
    boolean isPlain = text.startsWith(type.getName() + "@")
        || (value instanceof Record && IDENTITY.matcher(text).find());
    return isLearners && isPlain && !type.isSynthetic() && !(value instanceof Node)
        ? type.getSimpleName() + "[" + spelledOut(fieldsOf(value).entrySet().stream(), depth) + "]"
        : text;
  }

  private static String spelledOut(Stream<?> parts, int depth) {
    return parts
        .limit(MOST_ENTRIES)
        .map(part -> spelledOut(part, depth - 1))
        .collect(Collectors.joining(", "));
  }

  private static Map<String, Object> fieldsOf(Object owner) {
    Map<String, Object> values = new LinkedHashMap<>();
    FIELDS.get(owner.getClass()).forEach((name, field) -> values.put(name, valueOf(field, owner)));
    return values;
  }

  /** The value of one field; null if the owner has none of this name. */
  static Object fieldOf(Object owner, String name) {
    return fieldOf(owner.getClass(), owner, name);
  }

  static Object fieldOf(Class<?> type, Object owner, String name) {
    Field field = FIELDS.get(type).get(name);
    return field == null ? null : valueOf(field, owner);
  }

  static boolean hasField(Class<?> type, String name) {
    return FIELDS.get(type).containsKey(name);
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException refused) {
      throw new IllegalStateException("cannot read " + field, refused);
    }
  }

  private static Map<String, Field> readableFields(Class<?> type) {
    if (type == Node.class || type == Record.class || type == Object.class) {
      return new LinkedHashMap<>();
    }
    Map<String, Field> fields = readableFields(type.getSuperclass());
    for (Field field : type.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())
          && !field.isSynthetic()
          && field.trySetAccessible()) {
        fields.put(field.getName(), field);
      }
    }
    return fields;
  }
}
