package dev.understudy.blueprint.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The values of a key as one text, since a client gets one: {@code siblings(bear | rabbit)}. Inside
 * it, a backslash precedes each bar and backslash of a value. A single value is shown as it is.
 */
public final class SiblingText {
  public static final String PREFIX = "siblings(";

  private SiblingText() {}

  /** Null for no value. A merged or restored value that looks like siblings is a list of one. */
  public static String of(List<String> values) {
    if (values.isEmpty()) {
      return null;
    }
    if (values.size() == 1 && !values.getFirst().startsWith(PREFIX)) {
      return values.getFirst();
    }
    return values.stream()
        .map(value -> value.replace("\\", "\\\\").replace("|", "\\|"))
        .collect(Collectors.joining(" | ", PREFIX, ")"));
  }

  /** The reverse of {@link #of}. */
  public static List<String> parse(String text) {
    if (text == null || !text.startsWith(PREFIX)) {
      return text == null ? List.of() : List.of(text);
    }
    List<String> values = new ArrayList<>();
    StringBuilder value = new StringBuilder();
    int at = PREFIX.length();
    while (at < text.length() - 1) {
      if (text.startsWith(" | ", at)) {
        values.add(value.toString());
        value.setLength(0);
        at += " | ".length();
      } else {
        at += text.charAt(at) == '\\' ? 1 : 0;
        value.append(text.charAt(at++));
      }
    }
    values.add(value.toString());
    return List.copyOf(values);
  }
}
