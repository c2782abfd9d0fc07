package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.OutputBudget;
import dev.understudy.notebook.internal.trials.PrintedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

@Tag("later-jdk")
class CellDisplayTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final PrintedText printed = new PrintedText();

  @Test
  @Tag("thorough")
  @DisplayName("Displayed values are stored in order as Jupyter stores them, and are compared")
  void stored(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("loop.ipynb"), """
        {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
         "cells": [{"cell_type": "code", "id": "a", "metadata": {}, "outputs": [],
          "source": "for (int i = 0; i < 2; i++) { System.out.print(i); display(i); } 7"}]}""");
    assertThat(new NotebookRunner(RunMode.REWRITE, LIMIT).run(file).passed()).isTrue();
    assertThat(new ObjectMapper().readTree(file.toFile()).findValuesAsString("output_type"))
        .containsExactly("stream", "display_data", "stream", "display_data", "execute_result");
    NotebookRunner comparing = new NotebookRunner(RunMode.COMPARE, LIMIT);
    assertThat(comparing.run(file).passed()).isTrue();
    Files.writeString(file, Files.readString(file).replace("display(i)", "display(null)"));
    assertThat(comparing.run(file).passed()).isFalse();
  }

  @Test
  @DisplayName("A notebook's own method display replaces ours, and its variables stay")
  void ownMethod() {
    try (CellEngine engine = CellEngine.open(printed)) {
      engine.run(1, "record Toy() {} var display = new Toy(); display(display);", LIMIT);
      CellResult result = engine.run(2, """
          String early() { return display(display); }
          String display(Object... all) { return "own " + all[0]; }
          early()""", LIMIT);
      assertThat(result).isEqualTo(new CellResult.Value(Map.of("text/plain", "own Toy[]")));
      assertThat(PrintedText.text(printed.take())).isEqualTo("Toy[]\n");
    }
  }

  @Test
  @DisplayName("Alternating streams end after 500 outputs, with one notice")
  void alternatingStreams() {
    for (int i = 0; i < 1000; i++) {
      printed.onText(OutputListener.Source.STDERR, "a");
      printed.onText(OutputListener.Source.STDOUT, "b");
    }
    assertThat(PrintedText.text(printed.take()))
        .isEqualTo(
            "ab".repeat(250) + "… the cell has more than 500 outputs; the rest is not shown\n");
  }

  @Test
  @DisplayName("Pictures are shown whole or not at all")
  void largePictures() {
    for (int i = 0; i < 10; i++) {
      printed.onDisplay(picture(2_000_000));
    }
    assertThat(PrintedText.text(printed.take()))
        .startsWith("bear\nbear\n…")
        .containsOnlyOnce("not shown");
    assertThat(OutputBudget.fitted(picture(2_000_000)).keySet()).contains("text/html");
    assertThat(OutputBudget.fitted(picture(6_000_000)).keySet()).containsExactly("text/plain");
  }

  private static Map<String, String> picture(int length) {
    return Map.of("text/html", "x".repeat(length), "text/plain", "bear");
  }
}
