package dev.understudy.notebook.internal.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.notebook.CellOutput;
import java.util.Iterator;
import java.util.TreeSet;

/**
 * Writes notebook files exactly as Jupyter does: with sorted keys, an indentation of one space,
 * text as lists of lines, and a newline at the end. So a diff shows only relevant changes,
 * whichever tool wrote the file.
 */
public final class NotebookJson {
  private NotebookJson() {}

  /** An output of a cell that is still running. A value among them is not the cell's result. */
  public static ObjectNode intermediate(CellOutput output) {
    ObjectNode json = output.toJson(0);
    if (output instanceof CellOutput.Shown) {
      json.put("output_type", "display_data").remove("execution_count");
    }
    return json;
  }

  /** The text of the whole file. */
  public static String write(JsonNode notebook) {
    StringBuilder text = new StringBuilder();
    write(notebook, 0, text);
    return text.append('\n').toString();
  }

  /** A multi-line text as the list of its lines, each with its newline. */
  public static ArrayNode lines(String text) {
    ArrayNode lines = JsonNodeFactory.instance.arrayNode();
    int start = 0;
    while (start < text.length()) {
      int end = text.indexOf('\n', start) + 1;
      lines.add(text.substring(start, end == 0 ? text.length() : end));
      start = end == 0 ? text.length() : end;
    }
    return lines;
  }

  /** Reads a text, which may be stored as one string or as a list of lines. */
  public static String text(JsonNode stringOrLines) {
    if (!stringOrLines.isArray()) {
      return stringOrLines.asText();
    }
    StringBuilder text = new StringBuilder();
    stringOrLines.forEach(line -> text.append(line.asText()));
    return text.toString();
  }

  private static void write(JsonNode node, int depth, StringBuilder text) {
    if (node.isEmpty() || !node.isContainerNode()) {
      if (node.isTextual()) {
        quote(node.textValue(), text);
      } else {
        text.append(node);
      }
      return;
    }
    boolean isObject = node.isObject();
    text.append(isObject ? '{' : '[');
    String separator = "\n";
    Iterator<String> names = isObject ? sortedNames(node) : null;
    for (int i = 0; i < node.size(); i++) {
      text.append(separator).append(" ".repeat(depth + 1));
      JsonNode child;
      if (isObject) {
        String name = names.next();
        quote(name, text);
        text.append(": ");
        child = node.get(name);
      } else {
        child = node.get(i);
      }
      write(child, depth + 1, text);
      separator = ",\n";
    }
    text.append('\n').append(" ".repeat(depth)).append(isObject ? '}' : ']');
  }

  private static Iterator<String> sortedNames(JsonNode object) {
    TreeSet<String> names = new TreeSet<>();
    object.fieldNames().forEachRemaining(names::add);
    return names.iterator();
  }

  private static void quote(String value, StringBuilder text) {
    text.append('"');
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '"' -> text.append("\\\"");
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        case '\b' -> text.append("\\b");
        case '\f' -> text.append("\\f");
        default -> text.append(c < 0x20 ? String.format("\\u%04x", (int) c) : String.valueOf(c));
      }
    }
    text.append('"');
  }
}
