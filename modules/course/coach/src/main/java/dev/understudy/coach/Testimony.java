package dev.understudy.coach;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.coach.Verdict.Failure;
import dev.understudy.coach.Verdict.Result;
import dev.understudy.coach.Verdict.Test;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The report of a {@link JudgeJvm} for its parent process, with one JSON object per line. Each line
 * is written immediately, so the report is complete up to the end of the JVM, even after a crash.
 */
final class Testimony implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final BufferedWriter file;
  private volatile boolean hasFailure;

  private Testimony(BufferedWriter file) {
    this.file = file;
  }

  static Testimony to(Path file) throws IOException {
    return new Testimony(Files.newBufferedWriter(file));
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

  /** What was {@linkplain #told told} so far, in a report that may still be growing. */
  static List<String> toldIn(Path file) throws IOException {
    byte[] written = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
    return new String(written, StandardCharsets.UTF_8)
        .lines()
        .map(Testimony::parse)
        .filter(line -> line.path("event").asText().equals("told"))
        .map(line -> line.path("text").asText())
        .toList();
  }

  boolean hasFailure() {
    return hasFailure;
  }

  /** Reports that the suite itself failed, or that the class is stuck. */
  void broke(Failure why) {
    write(with(line("broke"), why));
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
    ObjectNode line = line("done").put("published", published);
    pictures.forEach(line.putArray("pictures")::add);
    write(line);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private static ObjectNode line(String event) {
    return JSON.createObjectNode().put("event", event);
  }

  private synchronized void write(ObjectNode line) {
    try {
      file.write(line + "\n");
      file.flush();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Reads a report. A test that began and did not end has failed; one that did not begin was not
   * run.
   *
   * @param ending how the JVM ended, in case the report does not say
   */
  static Verdict read(Path file, String ending, String printed) throws IOException {
    List<Test> tests = new ArrayList<>();
    int running = -1;
    boolean isDone = false;
    String published = "";
    List<String> pictures = new ArrayList<>();
    Failure broke = Failure.plain(ending, "", Optional.empty());
    for (String text : Files.isRegularFile(file) ? Files.readAllLines(file) : List.<String>of()) {
      JsonNode line = parse(text);
      switch (line.path("event").asText()) {
        case "planned" -> line.path("tests").forEach(test -> tests.add(planned(test)));
        case "began" -> running = line.path("test").asInt();
        case "told" -> {} // "done" repeats it
        case "ended" -> {
          tests.set(running, ended(tests.get(running), line));
          running = -1;
        }
        case "done" -> {
          isDone = true;
          published = line.path("published").asText();
          line.path("pictures").forEach(picture -> pictures.add(picture.asText()));
        }
        default -> broke = failure(line);
      }
    }
    if (isDone) {
      return new Verdict(
          tests, List.of(), published.isEmpty() ? printed : published, List.of(), pictures);
    }
    if (running < 0) {
      return new Verdict(tests, List.of(broke.text()), printed);
    }
    Test test = tests.get(running);
    tests.set(running, new Test(test.moral(), test.group(), Result.FAILED, Optional.of(broke)));
    return new Verdict(tests, List.of(), printed);
  }

  /**
   * Parses a line. An invalid one was cut off by the end of the JVM, or was written by the class
   * under test.
   */
  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException cutOff) {
      return line("broke").put("text", "the suite's report cannot be read");
    }
  }

  private static Test planned(JsonNode test) {
    return new Test(
        test.path("moral").asText(), test.path("group").asText(), Result.NOT_RUN, Optional.empty());
  }

  private static Test ended(Test test, JsonNode line) {
    if (!line.has("text")) {
      return new Test(test.moral(), test.group(), Result.PASSED, Optional.empty());
    }
    return new Test(test.moral(), test.group(), Result.FAILED, Optional.of(failure(line)));
  }

  private static Failure failure(JsonNode line) {
    return new Failure(
        line.path("text").asText(),
        line.has("seed") ? Optional.of(line.path("seed").asLong()) : Optional.empty(),
        line.path("place").asText(),
        line.path("lastEvents").asText(),
        line.path("picture").asText(),
        line.path("run").asText());
  }
}
