package dev.understudy.chaos;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.JsonLine;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.sim.WakeOrder;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Converts schedules to text and back. Each line is a JSON object: the first one describes the
 * whole, each further one a step. Reading the text gives an equal schedule. A file has the field
 * {@code wakeOrder} unless its order is {@link WakeOrder#MESSAGES_FIRST}, and {@code offloadTime}
 * unless that is {@link OffloadTime#FIXED}.
 */
public final class ScheduleFile {
  /** The version of the format, which is in the first line of a file. */
  public static final String SCHEMA = "understudy-schedule-1";

  /** The longest text that is read, in characters, and the most steps. */
  public static final int MOST_CHARACTERS = 16 << 20;

  private static final int MOST_STEPS = 100_000;
  private static final WakeOrder UNNAMED_ORDER = WakeOrder.MESSAGES_FIRST;
  private static final OffloadTime UNNAMED_TIME = OffloadTime.FIXED;

  private record FirstLine(
      String schema,
      String subject,
      long seed,
      List<String> nodes,
      Duration length,
      List<Fault> forGood,
      @JsonInclude(JsonInclude.Include.NON_NULL) String wakeOrder,
      @JsonInclude(JsonInclude.Include.NON_NULL) String offloadTime) {}

  private record BreakLine(Duration at, Fault fault, Duration lasting) {}

  private record ActLine(Duration at, JsonNode act) {}

  private final RecordCodec codec = new RecordCodec();

  /** Converts a schedule of this subject to text. */
  public String write(Subject subject, Schedule schedule) {
    StringBuilder lines = new StringBuilder();
    lines.append(codec.encode(new FirstLine(
        SCHEMA,
        schedule.subject(),
        schedule.seed(),
        schedule.nodes(),
        schedule.length(),
        schedule.forGood(),
        schedule.wakeOrder() == UNNAMED_ORDER ? null : schedule.wakeOrder().word(),
        schedule.offloadTime() == UNNAMED_TIME ? null : schedule.offloadTime().word())));
    for (Step step : schedule.steps()) {
      lines.append('\n').append(line(subject, step));
    }
    return lines.append('\n').toString();
  }

  private Buffer line(Subject subject, Step step) {
    return switch (step) {
      case Step.Act act -> {
        String json = codec.encode(act.act(), subject.acts()).toString();
        yield codec.encode(new ActLine(act.at(), PlainJson.MAPPER.readTree(json)));
      }
      case Step.Break breaking ->
        codec.encode(new BreakLine(breaking.at(), breaking.fault(), breaking.lasting()));
    };
  }

  /**
   * Reads a schedule. Blank lines and a byte order mark are ignored.
   *
   * @param subjects finds a subject by its name
   * @throws IllegalArgumentException if the text is not a schedule; the message is one line that
   *     says which line is wrong, and why
   */
  public Schedule read(String text, Function<String, Optional<Subject>> subjects) {
    if (text.length() > MOST_CHARACTERS) {
      throw new IllegalArgumentException("a schedule has at most " + MOST_CHARACTERS
          + " characters, and this text has " + text.length());
    }
    long count = text.lines().filter(line -> !line.isBlank()).count();
    Iterator<JsonLine> lines = JsonLine.read(text.lines().iterator());
    if (count > MOST_STEPS + 1 || !lines.hasNext()) {
      throw new IllegalArgumentException("a schedule has a line about the whole and up to "
          + MOST_STEPS + " steps, and this text has " + count + " lines");
    }
    JsonLine first = lines.next();
    FirstLine head = at(first, () -> head(first.object()));
    Subject subject = at(
        first,
        () -> subjects
            .apply(head.subject())
            .orElseThrow(() ->
                new IllegalArgumentException("there is no subject '" + head.subject() + "'")));
    at(first, () -> {
      checkNodes(head.nodes(), subject);
      return null;
    });
    List<Step> steps = new ArrayList<>();
    lines.forEachRemaining(line ->
        steps.add(at(line, () -> checked(step(line.object(), subject), head.nodes(), subject))));
    return at(
        first,
        () -> new Schedule(
            head.subject(),
            head.seed(),
            head.nodes(),
            head.length(),
            head.forGood(),
            steps,
            WakeOrder.of(head.wakeOrder()),
            OffloadTime.of(head.offloadTime())));
  }

  private static void checkNodes(List<String> nodes, Subject subject) {
    for (String node : nodes) {
      if (!subject.names().contains(node)) {
        throw new IllegalArgumentException("'" + node + "' is no node of " + subject.name());
      }
    }
    if (nodes.stream().distinct().count() < nodes.size()) {
      throw new IllegalArgumentException("a node is listed twice");
    }
  }

  private static Step checked(Step step, List<String> nodes, Subject subject) {
    if (step instanceof Step.Break breaking) {
      for (String name : breaking.fault().nodes()) {
        if (!nodes.contains(name) && !subject.bystanders().contains(name)) {
          throw new IllegalArgumentException("there is no '" + name + "' in this run");
        }
      }
      checkType(MessageTypes.only(breaking.fault()), subject);
    }
    return step;
  }

  private static void checkType(String type, Subject subject) {
    List<String> types = MessageTypes.of(subject.messages());
    if (!type.isEmpty() && !types.isEmpty() && !types.contains(type)) {
      throw new IllegalArgumentException("no message of " + subject.name() + " is a '" + type
          + "', only " + String.join(", ", types));
    }
  }

  private FirstLine head(JsonNode line) {
    String schema = line.path("schema").asString("");
    if (!schema.equals(SCHEMA)) {
      throw new IllegalArgumentException(
          "its schema is '" + schema + "', and only " + SCHEMA + " can be read");
    }
    ((ObjectNode) line).putIfAbsent("wakeOrder", StringNode.valueOf(UNNAMED_ORDER.word()));
    ((ObjectNode) line).putIfAbsent("offloadTime", StringNode.valueOf(UNNAMED_TIME.word()));
    FirstLine head = codec.decode(Buffer.buffer(line.toString()), FirstLine.class);
    present(head.subject(), "subject");
    present(head.length(), "length");
    present(head.nodes(), "nodes").forEach(node -> present(node, "nodes"));
    present(head.forGood(), "forGood").forEach(fault -> present(fault, "forGood"));
    return head;
  }

  private Step step(JsonNode line, Subject subject) {
    if (line.has("act")) {
      ActLine act = codec.decode(Buffer.buffer(line.toString()), ActLine.class);
      present(act.act().isNull() ? null : act.act(), "act");
      Object read = codec.decode(Buffer.buffer(act.act().toString()), subject.acts());
      return new Step.Act(present(act.at(), "at"), (Record) read);
    }
    BreakLine breaking = codec.decode(Buffer.buffer(line.toString()), BreakLine.class);
    return new Step.Break(
        present(breaking.at(), "at"), present(breaking.fault(), "fault"), breaking.lasting());
  }

  private static <T> T present(T value, String field) {
    if (value == null) {
      throw new IllegalArgumentException("'" + field + "' is null");
    }
    return value;
  }

  @FunctionalInterface
  private interface Reading<T> {
    T read();
  }

  private static <T> T at(JsonLine line, Reading<T> reading) {
    try {
      return reading.read();
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "line " + line.number() + ": " + WrongLine.words(wrong), wrong);
    }
  }
}
