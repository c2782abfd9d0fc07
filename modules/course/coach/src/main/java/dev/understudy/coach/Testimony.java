package dev.understudy.coach;

import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.coach.SuiteVerdict.Result;
import dev.understudy.coach.SuiteVerdict.Test;
import dev.understudy.launch.internal.PlainJson;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The report of a {@link JudgeJvm} for its parent process, with one JSON object per line. Each line
 * is written immediately, so the report is complete up to the end of the JVM, even after a crash.
 * It travels through a pipe, which the JVM itself may write to as well. So each line begins with the
 * key of its {@link Order}.
 */
final class Testimony {

  private final PrintStream pipe;
  private final String key;
  private final Printed printed;
  private volatile boolean hasFailure;

  Testimony(PrintStream pipe, String key, Printed printed) {
    this.pipe = pipe;
    this.key = key;
    this.printed = printed;
  }

  void planned(SuiteRun run) {
    ObjectNode line = line("planned");
    ArrayNode tests = line.putArray("tests");
    for (int test = 0; test < run.size(); test++) {
      tests.addObject().put("moral", run.moral(test)).put("group", run.group(test));
    }
    write(line);
  }

  void began(int test) {
    write(line("began").put("test", test));
  }

  void ended(int test, Optional<Failure> failure) {
    if (failure.isPresent()) {
      hasFailure = true;
    }
    ObjectNode line = line("ended").put("test", test);
    write(failure.map(why -> with(line, why)).orElse(line));
  }

  /** Reports a text that a test has just published; "" for a picture, which ends a story. */
  void told(String text) {
    write(line("told").put("text", text));
  }

  /** The text of a line that {@link #told} wrote. */
  static Optional<String> toldIn(JsonNode line) {
    return Optional.of(line.path("text").asString(""))
        .filter(text -> line.path("event").asString("").equals("told"));
  }

  boolean hasFailure() {
    return hasFailure;
  }

  /** Reports that the suite itself failed, or that the class is stuck. */
  void broke(Failure why) {
    write(with(line("broke"), why).put("printed", printed.text()));
  }

  private static ObjectNode with(ObjectNode line, Failure why) {
    why.seed().ifPresent(seed -> line.put("seed", seed));
    return line.put("text", why.text())
        .put("place", why.place())
        .put("lastEvents", why.lastEvents())
        .put("picture", why.picture())
        .put("run", why.run());
  }

  /** Reports the end. What the tests have published, if anything, replaces what was printed. */
  void done(String published, List<String> pictures) {
    ObjectNode line = line("done").put("printed", published.isEmpty() ? printed.text() : published);
    pictures.forEach(line.putArray("pictures")::add);
    write(line);
  }

  /** Reports that the JVM waits for another order. */
  void ready() {
    write(line("ready"));
  }

  static boolean saysReady(JsonNode line) {
    return line.path("event").asString("").equals("ready");
  }

  private static ObjectNode line(String event) {
    return PlainJson.MAPPER.createObjectNode().put("event", event);
  }

  private void write(ObjectNode line) {
    pipe.writeBytes(("\n" + key + line + "\n").getBytes(StandardCharsets.UTF_8));
    pipe.flush();
  }

  /**
   * Reads a report. A test that began and did not end has failed; one that did not begin was not
   * run.
   *
   * @param ending how the JVM ended, in case the report does not say
   * @param jvmOutput what the JVM itself has printed, which is shown in that case
   */
  static SuiteVerdict read(List<JsonNode> lines, String ending, String jvmOutput) {
    List<Test> tests = new ArrayList<>();
    int running = -1;
    boolean isDone = false;
    String printed = jvmOutput;
    List<String> pictures = new ArrayList<>();
    Failure broke = Failure.plain(ending, "", Optional.empty());
    for (JsonNode line : lines) {
      printed = line.path("printed").asString(printed);
      switch (line.path("event").asString("")) {
        case "planned" -> line.path("tests").forEach(test -> tests.add(planned(test)));
        case "began" -> running = line.path("test").asInt(0);
        case "told", "ready" -> {} // "done" repeats what was told
        case "ended" -> {
          tests.set(running, ended(tests.get(running), line));
          running = -1;
        }
        case "done" -> {
          isDone = true;
          line.path("pictures").forEach(picture -> pictures.add(picture.asString("")));
        }
        default -> broke = failure(line);
      }
    }
    if (isDone) {
      return new SuiteVerdict(tests, List.of(), printed, List.of(), pictures);
    }
    if (running < 0) {
      return new SuiteVerdict(tests, List.of(broke.text()), printed);
    }
    Test test = tests.get(running);
    tests.set(running, new Test(test.moral(), test.group(), Result.FAILED, Optional.of(broke)));
    return new SuiteVerdict(tests, List.of(), printed);
  }

  /** Parses a line without its key. An invalid one was cut off by the end of the JVM. */
  static JsonNode parse(String text) {
    try {
      return PlainJson.MAPPER.readTree(text);
    } catch (JacksonException cutOff) {
      return line("broke").put("text", "the suite's report cannot be read");
    }
  }

  private static Test planned(JsonNode test) {
    return new Test(
        test.path("moral").asString(""),
        test.path("group").asString(""),
        Result.NOT_RUN,
        Optional.empty());
  }

  private static Test ended(Test test, JsonNode line) {
    if (!line.has("text")) {
      return new Test(test.moral(), test.group(), Result.PASSED, Optional.empty());
    }
    return new Test(test.moral(), test.group(), Result.FAILED, Optional.of(failure(line)));
  }

  private static Failure failure(JsonNode line) {
    return new Failure(
        line.path("text").asString(""),
        line.has("seed") ? Optional.of(line.path("seed").asLong(0)) : Optional.empty(),
        line.path("place").asString(""),
        line.path("lastEvents").asString(""),
        line.path("picture").asString(""),
        line.path("run").asString(""));
  }
}
