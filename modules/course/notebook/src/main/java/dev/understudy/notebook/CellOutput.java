package dev.understudy.notebook;

import dev.understudy.launch.internal.PlainJson;
import dev.understudy.notebook.internal.files.NotebookJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** An output of a code cell, as stored in a notebook file. */
public sealed interface CellOutput {
  /** Orders plain text before HTML and images. */
  Comparator<String> TEXT_FIRST = Comparator.<String, Boolean>comparing(
          mime -> !mime.equals("text/plain"))
      .thenComparing(Comparator.naturalOrder());

  /** Printed text. */
  record Printed(String stream, String text) implements CellOutput {}

  /** The value of the cell, or something that another kernel has displayed, by MIME type. */
  record Shown(Map<String, String> content) implements CellOutput {
    /** Keeps the order of the renderings. */
    public Shown {
      content = new LinkedHashMap<>(content);
    }
  }

  /** An error that ended the cell. */
  record Raised(String name, String message, List<String> traceback) implements CellOutput {
    /** Copies the traceback. */
    public Raised {
      traceback = List.copyOf(traceback);
    }
  }

  /** The output as lines of text, for comparisons and messages, with the plain text first. */
  default List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (this instanceof Printed printed) {
      printed.text().lines().forEach(line -> lines.add(printed.stream() + ": " + line));
    } else if (this instanceof Shown shown) {
      shown.content().entrySet().stream()
          .sorted(Map.Entry.comparingByKey(TEXT_FIRST))
          .forEach(
              one -> one.getValue().lines().forEach(line -> lines.add(one.getKey() + ": " + line)));
    } else if (this instanceof Raised raised) {
      raised.traceback().forEach(line -> lines.add("error: " + line));
    }
    return lines;
  }

  /** Reads an output of any kernel. */
  static CellOutput fromJson(JsonNode json) {
    return switch (json.path("output_type").asString("")) {
      case "stream" ->
        new Printed(json.path("name").asString(""), NotebookJson.text(json.path("text")));
      case "error" -> {
        List<String> traceback = new ArrayList<>();
        json.path("traceback").forEach(line -> traceback.add(line.asString("")));
        yield new Raised(
            json.path("ename").asString(""), json.path("evalue").asString(""), traceback);
      }
      default -> {
        Map<String, String> content = new LinkedHashMap<>();
        json.path("data")
            .properties()
            .forEach(one -> content.put(one.getKey(), mimeText(one.getKey(), one.getValue())));
        yield new Shown(content);
      }
    };
  }

  private static String mimeText(String mime, JsonNode content) {
    return content.isObject() || isJson(mime) ? content.toString() : NotebookJson.text(content);
  }

  private static boolean isJson(String mime) {
    return mime.equals("application/json") || mime.endsWith("+json");
  }

  /** The content in the form that a front end expects: JSON as JSON, everything else as text. */
  static JsonNode content(String mime, String text) {
    try {
      return isJson(mime) ? PlainJson.MAPPER.readTree(text) : StringNode.valueOf(text);
    } catch (JacksonException noJson) {
      return StringNode.valueOf(text);
    }
  }

  /** The output in the notebook format (nbformat). */
  default ObjectNode toJson(int executionCount) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    if (this instanceof Printed printed) {
      json.put("output_type", "stream").put("name", printed.stream());
      json.set("text", NotebookJson.lines(printed.text()));
    } else if (this instanceof Shown shown) {
      json.put("output_type", "execute_result").put("execution_count", executionCount);
      json.putObject("metadata");
      ObjectNode data = json.putObject("data");
      shown.content().forEach((mime, text) -> {
        JsonNode content = content(mime, text);
        data.set(mime, content.isString() ? NotebookJson.lines(text) : content);
      });
    } else if (this instanceof Raised raised) {
      json.put("output_type", "error").put("ename", raised.name()).put("evalue", raised.message());
      raised.traceback().forEach(json.putArray("traceback")::add);
    }
    return json;
  }
}
