package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.CellProblem.Kind;
import dev.understudy.notebook.internal.shell.StandardStreams;
import dev.understudy.notebook.internal.trials.PrintedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovingValuesTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String SHOW = "var film = new " + Film.class.getName() + "(); film";

  private final PrintedText printed = new PrintedText();

  @TempDir
  private Path folder;

  @Test
  @DisplayName("An update replaces the output of an earlier cell, and an id shows only on request")
  void updating() {
    try (CellEngine engine = CellEngine.open(printed)) {
      assertThat(engine.run(1, "display(1)", LIMIT)).isEqualTo(new CellResult.Nothing());
      assertThat(engine.run(2, "var id = display(2); id", LIMIT))
          .isInstanceOf(CellResult.Value.class);
      List<CellOutput> earlier = printed.take();
      engine.run(3, "updateDisplay(id, 3); updateDisplay(\"unknown\", 4);", LIMIT);
      assertThat(PrintedText.text(earlier)).isEqualTo("1\n3\n");
      assertThat(printed.take()).isEmpty();
    }
  }

  @Test
  @DisplayName("A notebook's own updateDisplay replaces ours, also for a method of an earlier cell")
  void ownMethod() {
    try (CellEngine engine = CellEngine.open(printed)) {
      String early = "String early() { return updateDisplay() + updateDisplay(\"a\", 1, 2); }";
      assertThat(engine.run(1, early, LIMIT).asFailure()).isNull();
      CellResult result = engine.run(2, """
          String updateDisplay(Object... all) { return "own" + all.length; }
          display(updateDisplay("a", 1));
          early()""", LIMIT);
      assertThat(result).isEqualTo(new CellResult.Value(Map.of("text/plain", "own0own3")));
      assertThat(PrintedText.text(printed.take())).isEqualTo("own2\n");
    }
  }

  @Test
  @DisplayName("Of many updates at once a listener gets few, and always the last")
  void flood() {
    List<String> received = new ArrayList<>();
    OutputListener listener = new OutputListener() {
      @Override
      public void onText(Source source, String text) {}

      @Override
      public void onUpdate(String id, Map<String, String> content) {
        received.add(content.get("text/plain"));
      }
    };
    try (StandardStreams streams = new StandardStreams(listener)) {
      for (int i = 1; i <= 100_000; i++) {
        streams.update("a", Map.of("text/plain", "frame " + i));
      }
      streams.drain();
    }
    assertThat(received).endsWith("frame 100000").hasSizeLessThan(10_000);
  }

  @Test
  @Tag("thorough")
  @DisplayName("The last frame is stored and compared under the cell that showed the value")
  void stored() throws IOException {
    Path file = Notebooks.write(folder.resolve("film.ipynb"), SHOW, "film.show(\"the end\");");
    assertThat(new NotebookRunner(RunMode.REWRITE, LIMIT).run(file).passed()).isTrue();
    assertThat(texts(Notebook.read(file))).containsExactly("the end\n", "");
    NotebookRunner comparing = new NotebookRunner(RunMode.COMPARE, LIMIT);
    assertThat(comparing.run(file).passed()).isTrue();

    String stored = Files.readString(file);
    Files.writeString(file, stored.replace("show(\\\"the", "show(\\\"another"));
    assertThat(comparing.run(file).problems())
        .singleElement()
        .returns(1, CellProblem::cell)
        .returns(Kind.STALE_OUTPUT, CellProblem::kind);

    Files.writeString(
        file, stored.replace("film.show(", "film.show(\\\"torn\\\"); assert false; film.show("));
    NotebookOutcome failed = comparing.run(file);
    assertThat(failed.problems()).extracting(CellProblem::kind).containsExactly(Kind.ERROR);
    assertThat(texts(failed.executed().orElseThrow())).startsWith("torn\n");
  }

  @Test
  @DisplayName("A trial judges the last frame of its own run, and changes no stored frame")
  void trials() throws IOException {
    Path file = Notebooks.write(folder.resolve("film.ipynb"), SHOW, "film.show(\"the end\");");
    Files.writeString(Files.createDirectory(folder.resolve("answers")).resolve("film.txt"), """
        == The notebook's own value
        add
          film.show("too late");
        lacks too late
        == A new value
        run c1
        shows a sequel
        add
          film.show("a sequel");
        """);
    assertThat(new NotebookRunner(RunMode.REWRITE, LIMIT).run(file).problems()).isEmpty();
    assertThat(texts(Notebook.read(file))).containsExactly("the end\n", "");
  }

  private static List<String> texts(Notebook notebook) {
    return notebook.codeCells().stream()
        .map(cell -> PrintedText.text(cell.outputs()))
        .toList();
  }
}
