package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Scenario;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Project;
import dev.understudy.zoo.Lessons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The command line over a project in a folder of its own, in this JVM. */
public final class CommandLineOnTrial {
  /** What a call came to. */
  public record Result(int status, String out, String err) {
    /** The answer to {@code --json}. */
    public JsonNode json() throws IOException {
      return new ObjectMapper().readTree(out);
    }

    /** Expects that the call was refused as wrong input, in one line with these words. */
    public void assertRefused(String... words) {
      assertFailed(Exit.WRONG_INPUT, words);
    }

    /** Expects this exit code, no answer, and a complaint of one line with these words. */
    public void assertFailed(int exitCode, String... words) {
      assertThat(err).contains(words).hasLineCount(1);
      assertThat(out).isEmpty();
      assertThat(status).as(err).isEqualTo(exitCode);
    }

    /** The last line of the answer. */
    public String lastLine() {
      List<String> lines = out.lines().toList();
      return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    }
  }

  private final Screen screen = new Screen();
  private final Interruption interruption = new Interruption(screen.console());
  private final Map<String, String> environment = new TreeMap<>();
  private final Project project;

  public CommandLineOnTrial(Path folder) {
    project = new Project(folder);
  }

  /** From now on there is this word in the environment. */
  public CommandLineOnTrial with(String name, String value) {
    environment.put(name, value);
    return this;
  }

  public Result call(String... arguments) {
    return call(Lessons.scenarios(), arguments);
  }

  public Result call(List<Scenario> scenarios, String... arguments) {
    screen.clear();
    CommandLine line = commands(scenarios).line(arguments);
    int status = Lab.run(line, screen.console(), arguments);
    return new Result(status, printed(), screen.err());
  }

  Commands commands(List<Scenario> scenarios) {
    return new Commands(project, screen.console(), interruption, scenarios, environment);
  }

  /** What has been printed so far, also while a call still runs. */
  public String printed() {
    return screen.out();
  }

  /** As Ctrl-C does. */
  public void interrupt() {
    interruption.interrupt();
  }

  /** A notebook with these code cells. */
  public Path notebook(String name, String... cells) {
    StringBuilder json = new StringBuilder("{\"cells\":[");
    for (int i = 0; i < cells.length; i++) {
      json.append(i == 0 ? "" : ",")
          .append("{\"cell_type\":\"code\",\"execution_count\":null,\"id\":\"cell")
          .append(i)
          .append("\",\"metadata\":{},\"outputs\":[],\"source\":[\"")
          .append(cells[i])
          .append("\"]}");
    }
    json.append("],\"metadata\":{\"kernelspec\":{\"display_name\":\"Java\",\"language\":\"java\",")
        .append("\"name\":\"java\"}},\"nbformat\":4,\"nbformat_minor\":5}");
    try {
      Files.createDirectories(project.notebooks());
      return Files.writeString(project.notebooks().resolve(name + ".ipynb"), json);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
