package dev.understudy.notebook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("real-time")
@Timeout(600)
class CellProcessRealTimeTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private int number;

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName(
      "A page is told why a subclass is gone, at the edit of its base class and at its use")
  void brokenSubclass() throws IOException {
    Process process = start();
    try (Writer requests = process.outputWriter(UTF_8);
        BufferedReader answers = process.inputReader(UTF_8)) {
      html("class Lamp { void dim() {} }", requests, answers);
      html("class Bright extends Lamp { @Override void dim() {} }", requests, answers);
      for (String cell : new String[] {"class Lamp {}", "new Bright()"}) {
        assertThat(html(cell, requests, answers))
            .contains("dim has @Override", "Change Bright to fit");
      }
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A page gets failed assertions without -ea, displayed values, advice, and no flood")
  void experiments() throws IOException {
    Process process = start();
    try (Writer requests = process.outputWriter(UTF_8);
        BufferedReader answers = process.inputReader(UTF_8)) {
      assertThat(html("assert 1 == 2 : 6 * 7;", requests, answers)).contains("AssertionError: 42");
      assertThat(html("paws", requests, answers)).contains("above, in cell [1]", "Run to here");
      assertThat(html("var film = new " + Film.class.getName() + "(); film", requests, answers))
          .contains("the beginning");
      assertThat(html("film.show(\"the end\");", requests, answers)).containsOnlyOnce("the end");
      assertThat(html("for (int i = 0; i < 9999; i++) display(-i);", requests, answers))
          .contains("-499", "the rest is not shown")
          .doesNotContain("-500");
      for (String huge : List.of("%s", "throw new Error(%s);", "System.err.print(%s)")) {
        assertThat(
                html(huge.formatted("\"x\".repeat(900_000)"), requests, answers).length())
            .isBetween(200_000, 210_000);
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private static Process start() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            CellProcess.class.getName())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /** Runs a cell, and returns what the page shows below it. */
  private String html(String cell, Writer requests, BufferedReader answers) throws IOException {
    requests.write(JSON.writeValueAsString(
            Map.of("run", cell, "number", ++number, "cells", List.of("int paws;", cell)))
        + "\n");
    requests.flush();
    StringBuilder html = new StringBuilder();
    JsonNode answer;
    do {
      answer = JSON.readTree(answers.readLine());
      html.append(answer.path("html").asString());
    } while (!answer.has("done"));
    return html.toString();
  }
}
