package dev.understudy.checker.file;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.JsonLine;
import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.storage.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Our own format: one JSON object per line. The first line is
 * <code>{"schema":"understudy-history-1"}</code>. Every other line is a begin or an end with these
 * members:
 *
 * <ul>
 *   <li>{@code process}: the client, a text or a number;
 *   <li>{@code type}: {@code invoke}, {@code ok}, {@code fail} or {@code info};
 *   <li>{@code f}: the operation, such as {@code put};
 *   <li>{@code key}: the key, if there are several;
 *   <li>{@code value}: what is written, appended or was read; {@code [expected, new]} for a cas;
 *   <li>{@code found}: the value that the operation found, in an end of our own store;
 *   <li>{@code time}: nanoseconds, if known;
 *   <li>{@code error}: why it failed.
 * </ul>
 *
 * <p>Jepsen's {@code index} and {@code node} are ignored. Any other member is refused.
 */
public final class JsonLines {
  /** The version of this format. */
  public static final String SCHEMA = "understudy-history-1";

  private JsonLines() {}

  /**
   * Writes a history of the key-value store. Reading the text gives an equal history.
   *
   * @throws IllegalArgumentException if the history {@link History#isShortened}
   */
  public static String text(History<Command, String> history) {
    if (history.isShortened()) {
      throw new IllegalArgumentException("the history is shortened, so its verdict is unknown,"
          + " and a file of it would pass for the whole: " + Traces.ADVICE);
    }
    StringBuilder text = new StringBuilder();
    text.append(JsonNodeFactory.instance.objectNode().put("schema", SCHEMA)).append('\n');
    Map<String, Integer> running = new LinkedHashMap<>();
    Map<Integer, String> processes = new LinkedHashMap<>();
    history.forEachMoment((index, isCall) -> {
      Operation<Command, String> operation = history.operations().get(index);
      String client = operation.client();
      if (isCall) {
        // A process has one operation at a time, so a client with more is written as several.
        boolean isFree = running.putIfAbsent(client, index) == null;
        processes.put(index, isFree ? client : client + "/" + operation.number());
      } else {
        running.remove(client, index);
      }
      text.append(line(operation, processes.get(index), isCall)).append('\n');
    });
    return text.toString();
  }

  private static ObjectNode line(
      Operation<Command, String> operation, String process, boolean isCall) {
    Command command = operation.command();
    ObjectNode line = JsonNodeFactory.instance.objectNode().put("process", process);
    line.put("type", isCall ? "invoke" : type(operation.outcome()));
    line.put("f", function(command)).put("key", command.key());
    if (isCall) {
      switch (command) {
        case Command.CompareAndSet swap ->
          line.putArray("value").add(swap.expected()).add(swap.value());
        case Command.Conditional change ->
          line.putArray("value").add(change.match()).add(change.noneMatch()).add(change.value());
        case Command.Put put -> line.put("value", put.value());
        case Command.Append append -> line.put("value", append.suffix());
        case Command.Get _, Command.Delete _ -> {}
      }
    } else {
      switch (operation.outcome()) {
        case Outcome.Ok<String> ok ->
          line.put(command.isReadOnly() ? "value" : "found", ok.value());
        case Outcome.Fail<String> fail -> line.put("error", fail.reason());
        case Outcome.Unknown<String> unknown -> line.put("error", unknown.reason());
      }
    }
    return line.put("time", (isCall ? operation.called() : operation.returned()).toNanos());
  }

  private static String type(Outcome<String> outcome) {
    return switch (outcome) {
      case Outcome.Ok<String> _ -> "ok";
      case Outcome.Fail<String> _ -> "fail";
      case Outcome.Unknown<String> _ -> "info";
    };
  }

  private static String function(Command command) {
    return switch (command) {
      case Command.Put _ -> "put";
      case Command.Append _ -> "append";
      case Command.CompareAndSet _ -> "cas";
      case Command.Conditional _ -> "conditional";
      case Command.Get _ -> "get";
      case Command.Delete _ -> "delete";
    };
  }

  static void read(Characters characters, Readers.Taker taker)
      throws IOException, UnreadableHistoryException {
    boolean isFirst = true;
    int number = characters.line();
    for (String line = characters.nextLine(); line != null; line = characters.nextLine()) {
      Optional<JsonLine> read = parse(number, line, isFirst);
      if (read.isPresent()) {
        JsonNode object = read.get().object();
        if (!isFirst) {
          taker.take(entry(object, number));
        } else if (!object.path("schema").asString("").equals(SCHEMA)) {
          throw new UnreadableHistoryException(
              number, "expected {\"schema\":\"" + SCHEMA + "\"} in the first line");
        }
        isFirst = false;
      }
      number = characters.line();
    }
  }

  /** Reads objects in a single array, as other programs write them. They need no schema. */
  static void readArray(Characters characters, Readers.Taker taker)
      throws IOException, UnreadableHistoryException {
    int before = characters.line() - 1;
    try (JsonParser parser = EditedJson.parser(characters.asReader())) {
      parser.nextToken(); // the bracket
      while (parser.nextToken() == JsonToken.START_OBJECT) {
        int line = before + parser.currentTokenLocation().getLineNr();
        taker.take(entry(EditedJson.value(parser), line));
      }
      boolean isWhole = parser.currentToken() == JsonToken.END_ARRAY && parser.nextToken() == null;
      if (!isWhole) {
        throw new UnreadableHistoryException(
            before + parser.currentTokenLocation().getLineNr(),
            "expected a JSON array of objects and no more");
      }
    } catch (JacksonIOException unread) {
      throw unread.getCause();
    } catch (JacksonException problem) {
      int line = problem.getLocation() == null ? 1 : problem.getLocation().getLineNr();
      throw new UnreadableHistoryException(
          before + line,
          "this is not valid JSON: " + EditedText.jsonProblem(problem.getOriginalMessage()));
    }
  }

  private static Optional<JsonLine> parse(int number, String text, boolean isFirst)
      throws UnreadableHistoryException {
    try {
      Optional<JsonLine> line = JsonLine.parse(number, text);
      if (!isFirst) {
        line.ifPresent(entry -> entry.allowOnly(FieldNames.KNOWN));
      }
      return line;
    } catch (IllegalArgumentException wrong) {
      throw new UnreadableHistoryException(wrong.getMessage());
    }
  }

  private static Entry entry(JsonNode object, int line) throws UnreadableHistoryException {
    List<String> names = new ArrayList<>(object.propertyNames());
    Entry entry = new Entry(
        line,
        word(object, "process", line),
        Entry.Kind.of(word(object, "type", line), line),
        word(object, "f", line),
        object.hasNonNull("key") ? object.get("key").asString("") : null,
        plain(object.get("value")),
        object.has("found") ? found(object.get("found"), line) : null,
        nanos(object.path("time"), line),
        object.hasNonNull("error"),
        false);
    return FieldNames.checked(entry, names);
  }

  private static long nanos(JsonNode time, int line) throws UnreadableHistoryException {
    boolean isNumber = time.isNumber() || time.asString("").matches("\\d+\\.\\d*[1-9]\\d*");
    if (isNumber && !EditedJson.isWhole(time)) {
      throw new UnreadableHistoryException(line, "'time' must be a whole number of nanoseconds");
    }
    return time.asLong(-1);
  }

  private static Entry.Found found(JsonNode value, int line) throws UnreadableHistoryException {
    if (!value.isValueNode()) {
      throw new UnreadableHistoryException(line, "'found' must be one value or null");
    }
    return new Entry.Found(value.isNull() ? null : value.asString(""));
  }

  private static String word(JsonNode object, String name, int line)
      throws UnreadableHistoryException {
    JsonNode value = object.get(name);
    if (value == null || !value.isValueNode() || value.isNull()) {
      throw new UnreadableHistoryException(line, "there is no '" + name + "' in it");
    }
    return value.asString("");
  }

  private static Object plain(JsonNode value) {
    if (value == null || value.isNull()) {
      return null;
    }
    if (value.isArray()) {
      List<Object> parts = new ArrayList<>();
      value.forEach(part -> parts.add(plain(part)));
      return parts;
    }
    return value.isString() ? value.asString("") : new Entry.Literal(value.toString());
  }
}
