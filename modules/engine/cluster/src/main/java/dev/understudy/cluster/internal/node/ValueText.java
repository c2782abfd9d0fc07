package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the values in a view of a node into short texts. */
final class ValueText {
  private static final int MAX_ELEMENTS = 100;
  private static final int MAX_LETTERS = 200;
  private static final int MAX_CHARACTERS = 1000; // of each text within a value
  private static final int MAX_DEPTH = 4; // of objects within objects, which may form a cycle

  /** What {@code Object.toString} gives for an element of a collection or a field of a record. */
  private static final Pattern IDENTITY =
      Pattern.compile("(?<![\\w$.])(?:[\\w$.]*[$.])?([A-Z]\\w*+)@[0-9a-f]{6,8}(?=[,=\\]}])");

  private ValueText() {}

  /** An entry of a log, without the fields that have these names. */
  static String caption(Object value, List<String> omitted) {
    return switch (value) {
      case ClientMessage.Request request -> caption(request.command(), omitted);
      case Command.Put put -> of(TypedKey.isIn(put) ? put.value() : put.key() + "=" + put.value());
      case Command.Append append -> of(append.key() + "+=" + append.suffix());
      case Command command ->
        of(command.getClass().getSimpleName().toLowerCase(Locale.ROOT) + " " + command.key());
      case Record _ -> {
        Map<String, Object> parts = Fields.of(value);
        parts.keySet().removeAll(omitted);
        yield parts.values().stream()
            .map(part -> caption(part, omitted))
            .collect(Collectors.joining(" "))
            .strip();
      }
      case null -> "";
      default -> of(value);
    };
  }

  /** Leaves out identity hashes, which say nothing and differ from run to run. */
  static String of(Object value) {
    Object shown = value instanceof KeyValueStore store ? store.snapshot() : value;
    String text = spelledOut(shown, MAX_DEPTH);
    if (shown != null && text.startsWith(shown.getClass().getName() + "@")) {
      return shown.getClass().isSynthetic()
          ? "(function)"
          : "(" + shown.getClass().getSimpleName() + ")";
    }
    text = IDENTITY.matcher(text).replaceAll("($1)");
    if (text.codePointCount(0, text.length()) > MAX_LETTERS) {
      return text.substring(0, text.offsetByCodePoints(0, MAX_LETTERS)) + "…";
    }
    return text.isEmpty() ? "\"\"" : text;
  }

  /** Like {@code toString}, but a learner's class without one shows its fields, as a record does. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private static String spelledOut(Object value, int depth) {
    if (value instanceof Map.Entry<?, ?> entry) {
      return spelledOut(entry.getKey(), depth) + "=" + spelledOut(entry.getValue(), depth);
    } else if (value instanceof String text) {
      return text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
    } else if (depth > 0 && value instanceof Map<?, ?> map && isOfJdk(map)) {
      return "{" + spelledOut(map.entrySet().stream(), depth) + "}";
    } else if (depth > 0 && value instanceof Collection<?> items && isOfJdk(items)) {
      return "[" + spelledOut(items.stream(), depth) + "]";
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
        ? type.getSimpleName() + "[" + spelledOut(Fields.of(value).entrySet().stream(), depth) + "]"
        : text;
  }

  /** Its text is known to be that of its elements, so a large one need not be written whole. */
  private static boolean isOfJdk(Object container) {
    return container.getClass().getName().startsWith("java.util.");
  }

  private static String spelledOut(Stream<?> parts, int depth) {
    return parts
        .limit(MAX_ELEMENTS)
        .map(part -> spelledOut(part, depth - 1))
        .collect(Collectors.joining(", "));
  }
}
