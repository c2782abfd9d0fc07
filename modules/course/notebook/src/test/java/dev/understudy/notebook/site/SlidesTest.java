package dev.understudy.notebook.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class SlidesTest {
  private final ObjectNode notebook = new ObjectMapper().createObjectNode().put("nbformat", 4);
  private final ArrayNode cells = notebook.putArray("cells");

  @TempDir
  private Path project;

  private ObjectNode text(String slideType, String source) {
    ObjectNode cell = cells.addObject().put("cell_type", "markdown").put("source", source);
    cell.putObject("metadata").putObject("slideshow").put("slide_type", slideType);
    return cell;
  }

  private ObjectNode code(String slideType, String source, String printed, String... tags) {
    ObjectNode cell = text(slideType, source).put("cell_type", "code");
    List.of(tags).forEach(((ObjectNode) cell.get("metadata")).putArray("tags")::add);
    ArrayNode outputs = cell.putArray("outputs");
    if (!printed.isEmpty()) {
      outputs.addObject().put("output_type", "stream").put("name", "stdout").put("text", printed);
    }
    return cell;
  }

  private Map<String, byte[]> site(Map<String, byte[]> attached) throws IOException {
    notebook.putObject("metadata").putObject("kernelspec").put("language", "java");
    Files.createDirectories(project.resolve("notebooks"));
    Files.writeString(project.resolve("README.md"), "# Toys\n\nA course.\n");
    Files.writeString(project.resolve("notebooks/a.ipynb"), notebook.toString());
    return Site.of(project, attached, "", Map.of(), warning -> {});
  }

  private Document deck(Map<String, byte[]> attached) throws IOException {
    return Jsoup.parse(new String(site(attached).get("slides/a.html"), UTF_8));
  }

  private Elements slides() throws IOException {
    return deck(Map.of()).select("section");
  }

  @Test
  @DisplayName("A method that is shown only up to an empty line says that it goes on")
  void cutMethod() throws IOException {
    code("slide", "class A {\n  void m() {\n    a();\n\n    b();\n  }\n}", "", "slide:A.m");
    assertThat(slides().select("pre").last().wholeText())
        .isEqualTo("// in A\nvoid m() {\n  a();\n  …");
  }

  @Test
  @DisplayName("A folded cell stays folded on its slide, unless a tag chooses code from it")
  void folded() throws IOException {
    code("slide", "// Counts\nvoid count() {}", "three");
    code("slide", "// Draws\nvoid draw() {}", "", "slide:draw");
    cells.forEach(cell -> cell.withObject("/metadata/jupyter").put("source_hidden", true));
    Elements slides = slides();
    assertThat(slides.select(".folded:not([open]) > summary").eachText())
        .containsExactly("// Counts");
    assertThat(slides.select(".said > .output").text()).isEqualTo("three");
    assertThat(slides.select(".source > pre").text()).contains("void draw()");
  }

  @Test
  @DisplayName("As in Jupyter, a cell without a slide type appears with the fragment before it")
  void fragmentContinues() throws IOException {
    text("slide", "Who wins?");
    text("fragment", "Nobody.");
    text("-", "The vote is split.");
    text("fragment", "So they try again.");
    assertThat(slides().select(".fragment").eachText())
        .containsExactly("Nobody. The vote is split.", "So they try again.");
  }

  @Test
  @DisplayName("Slide types mean what they do in Jupyter, and no paragraph is left out")
  void types() throws IOException {
    text("slide", "## Quorums\n\nTwo majorities overlap.\n\n- Always.");
    code("skip", "import java.util.*;", "");
    code("", "count()", "three");
    text("fragment", "So one knows.");
    text("notes", "Ask why.");
    text("subslide", "More.");
    Elements slides = slides();
    assertThat(slides.select(".title").eachText()).containsExactly("Quorums");
    assertThat(slides.select(".stage").eachText())
        .containsExactly("Two majorities overlap. Always. count() three So one knows.", "More.");
    assertThat(slides.select(".fragment").eachText()).containsExactly("So one knows.");
    assertThat(slides.select(".notes p:not(.minutes)").eachText()).containsExactly("Ask why.");
  }

  @Test
  @DisplayName("The answers to a prediction and to a question are folded")
  void answers() throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("notebooks/questions")).resolve("a.json"),
        "{\"1\": {\"right\": false, \"because\": \"Stale.\"}}");
    text("slide", "**Predict.** Who wins?");
    code("", "elect()", "athens");
    text("slide", "## Is it safe?");
    code("", "Quiz.check(\"a\", 1, \"?\")", "");
    assertThat(slides().select("details.answer:not([open]) > :not(summary)").eachText())
        .containsExactly("athens", "no", "Stale.");
  }

  @Test
  @DisplayName(
      "The explanation of a prediction waits like its outputs, but the next slide does not")
  void explanations() throws IOException {
    text("slide", "**Predict.** Who wins?");
    code("", "elect()", "athens");
    text("", "It was first.");
    text("slide", "Again. *Predict:* who wins?");
    code("", "again()", "cyrene");
    text("slide", "Summary.");
    text("", "Shown.");
    Elements slides = slides();
    assertThat(slides.select(".answer").eachText())
        .containsExactly(
            "Show the answer athens", "Show the answer It was first.", "Show the answer cyrene");
    assertThat(slides.select(".said > .source").eachText()).containsExactly("elect()", "again()");
  }

  @Test
  @DisplayName("In a cell, notes end with the cell, and a comment must end too")
  void notesAndComments() throws IOException {
    text("slide", "<!-- a --> One.\r\n- Two.\r\n**Notes:** Secret.\r\n\r\nMore.");
    code("", "three()", "Note: four");
    assertThat(slides().select(".stage").text()).isEqualTo("One. Two. three() Note: four");
    assertThat(slides().select(".notes").text()).endsWith("Secret. More.");
    text("", "Five.\n<!-- a ->\nSix.");
    assertThatThrownBy(this::slides)
        .hasMessageStartingWith(
            "notebooks/a.ipynb, cell 3 from the top, line 2: this comment never ends");
  }

  @Test
  @DisplayName("Markup in a notebook stays text in the title, code, output and notes")
  void markup() throws IOException {
    String tag = "<img src=x title='A. b'>";
    text("slide", "## A " + tag + "\n\nA " + tag + ".");
    code("fragment", "class A {} // " + tag, tag, "slide:A");
    text("notes", "A " + tag + ".");
    assertThat(slides().select("img")).isEmpty();
    assertThat(slides().select(".title, p:not(.minutes), pre").eachText())
        .hasSize(5)
        .allSatisfy(shown -> assertThat(shown).contains(tag));
  }

  @Test
  @DisplayName("Tags choose a part of the code")
  void tags() throws IOException {
    String drive = "class Drive {\n  int b;\n\n  void write() {}\n\n  void sync() {}\n}";
    code("slide", drive, "", "slide:Drive.sync");
    assertThat(slides().select("pre").last().wholeText()).isEqualTo("// in Drive\nvoid sync() {}");
  }

  @Test
  @DisplayName("A tag that names nothing in its cell is refused, with the tags that would")
  void misspeltTag() {
    code("slide", "class Drive {\n  int b;\n\n  void sync() {}\n}", "", "slide:Drive.synch");
    assertThatThrownBy(this::slides)
        .isInstanceOf(NotebookException.class)
        .hasMessage("notebooks/a.ipynb: the tag slide:Drive.synch of cell 1 names no class or"
            + " method of that cell. Choose from slide:Drive, slide:Drive.sync.");
  }

  @Test
  @DisplayName(
      "Only a notebook with slide types has slides, and they load reveal.js if it is there")
  void optional() throws IOException {
    text("", "# Votes");
    assertThat(site(Map.of())).doesNotContainKey("slides/a.html");
    text("slide", "- one");
    assertThat(deck(Map.of()).select("script[src]")).isEmpty();
    assertThat(deck(Map.of("slides/reveal/reveal.js", new byte[0]))
            .select("script[src]")
            .eachAttr("src"))
        .containsExactly("reveal/reveal.js", "reveal/notes.js");
  }
}
