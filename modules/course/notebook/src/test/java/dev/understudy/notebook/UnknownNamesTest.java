package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("later-jdk")
class UnknownNamesTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String NOTEBOOK =
      """
      {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
       "cells": [
        {CODE, "id": "a", "source": "import java.sql.*; int toy;"},
        {"cell_type": "markdown", "id": "b", "metadata": {}, "source": "## Toys"},
        {CODE, "id": "c", "source": "// a bear\\nvar toy = make(); record Bear() {}"},
        {CODE, "id": "d", "source": "void play() { int toy; } toy = 1; int a, b;"},
        {CODE, "id": "here", "source": "toy"},
        {CODE, "id": "e", "source": "int toy, late;"}]}""".replace("CODE", "\"cell_type\": \"code\", \"metadata\": {}, \"outputs\": []");

  @AutoClose
  private final CellEngine engine = CellEngine.open(new PrintedText());

  @TempDir
  private Path folder;

  @Test
  @DisplayName("The error names the nearest declaration above, with its section and its line")
  void declaredAbove() throws IOException {
    assertThat(error("toy", "")).endsWith("""
        toy is declared above, in code cell 2, under "Toys":
          var toy = make();
        The cells above must run first: choose Run > Run All Above Selected Cell.""");
    assertThat(error("late", "here")).contains("declared below").doesNotContain("Run All Above");
    assertThat(error("late", "unsaved")).contains("declared in code cell 5", "If it is above");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Methods, classes and imports are found, also if JShell waits for them")
  void everyKind() throws IOException {
    assertThat(error("b.x.y()", "here")).contains("b is declared above, in code cell 3");
    assertThat(error("new Timestamp(1)", "here")).contains("is imported above, in code cell 1");
    assertThat(error("void f() { play(); } f()", "here")).contains("play is declared above");
    assertThat(error("record Den(Bear bear) {}", "here")).contains("Bear is declared above");
    assertThat(error("new Den(null)", "here")).contains("Bear is declared above");
    assertThat(error("toy()", "here")).contains("Check the spelling of toy");
    assertThat(error("\"\".play()", "here")).doesNotContain("above");
  }

  @Test
  @DisplayName("The error lists every public class of that name, ours first, and no internal one")
  void imports() throws IOException {
    assertThat(error("new AtomicLong()", "here"))
        .endsWith("needs an import:\n  import java.util.concurrent.atomic.AtomicLong;");
    assertThat(error("Source.STDOUT", "here"))
        .containsSubsequence("notebook.OutputListener.Source;", "javax.xml.transform.Source;");
    assertThat(error("SECONDS", "here")).contains("import static java.util.concurrent.TimeUnit.");
    assertThat(error("OutputBudget.f(CellRun.x, SignalHandler.y)", "here"))
        .doesNotContain("import");
  }

  @Test
  @DisplayName("One error names the imports of all statements, and none that the cell has")
  void allAtOnce() throws IOException {
    String cell = """
        var count = new AtomicLong();
        import java.util.zip.CRC32;
        System.out.println(List.of(new CRC32(), "Collator.x", Normalizer.Form.NFC));""";
    assertThat(error(cell, "here").lines().filter(line -> line.contains(" needs ")))
        .containsExactly("AtomicLong needs an import:", "Normalizer needs an import:");
  }

  @Test
  @DisplayName(
      "An edited class that lacks an import is told so, and is not blamed for breaking itself")
  void edited() throws IOException {
    engine.run(1, "class Den { Object size() { return 1; } }", LIMIT);
    assertThat(error("class Den { Object size() { return new AtomicLong(); } } new Den()", "here"))
        .contains("AtomicLong needs an import")
        .doesNotContain("declared again");
  }

  private String error(String source, String id) throws IOException {
    Path file = Files.writeString(folder.resolve("toys.ipynb"), NOTEBOOK);
    return String.join("\n", engine.run(1, source, LIMIT, file, id).asFailure().traceback());
  }
}
