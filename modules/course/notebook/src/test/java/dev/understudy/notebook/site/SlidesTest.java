package dev.understudy.notebook.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

  private void tables(String slideType, String... contents) {
    ArrayNode outputs = code(slideType, "draw()", "").putArray("outputs");
    for (String content : contents) {
      ObjectNode output = outputs.addObject().put("output_type", "display_data");
      output.putObject("data").put("text/html", "<table><tr><td>" + content + "</table>");
    }
  }

  private Map<String, byte[]> site(Map<String, byte[]> attached) throws IOException {
    notebook.putObject("metadata").putObject("kernelspec").put("language", "java");
    Files.createDirectories(project.resolve("notebooks"));
    Files.writeString(project.resolve("README.md"), "# Toys\n\nA course.\n");
    Files.writeString(project.resolve("notebooks/a.ipynb"), notebook.toString());
    return Site.of(project, attached, "");
  }

  private Document deck(Map<String, byte[]> attached) throws IOException {
    return Jsoup.parse(new String(site(attached).get("slides/a.html"), UTF_8));
  }

  private Elements slides() throws IOException {
    return deck(Map.of()).select("section");
  }

  @Test
  @DisplayName("A prediction comes with its set-up and before its answer, and prose is spoken")
  void prediction() throws IOException {
    text("slide", "# Votes\n\nGuess at each **Predict**.\n\n> One at most.");
    code("skip", "import java.util.*;", "");
    text("slide", "## Asking\n\nEach node asks.\n\n**Predict.** Who wins?");
    code("fragment", "class Voter {\n  int term;\n}\n\nelect()", "athens", "slide:Voter");
    text("notes", "It does. (See N09.) `athens` is ahead. Let's go on. " + "On. ".repeat(380));
    Elements slides = slides();
    assertThat(slides.select(".stage").eachText()).hasSize(2).startsWith("Votes One at most.");
    assertThat(slides.get(1).select("header, .notes p:not(.minutes)").eachText())
        .startsWith("Asking", "Each node asks.");
    assertThat(slides.select(".set-up > *").eachText())
        .containsExactly("Each node asks.", "class Voter {\n  int term;\n}");
    assertThat(slides.get(1).select(".said").text()).isEqualTo("Predict. Who wins?");
    assertThat(slides.select(".answer:not([open]) pre").text()).isEqualTo("athens");
    assertThat(slides.select(".finding").html())
        .isEqualTo("It does. <code>athens</code> is ahead.");
    assertThat(slides.select(".minutes").eachText()).endsWith("4.5 min, until minute 5 of 5");
    assertThat(slides.text()).doesNotContain("import", "elect()");
  }

  @Test
  @DisplayName("Rules stay with the prediction about them, and so do all parts of its answer")
  void together() throws IOException {
    text("slide", "Two rules:\n\n1. Ask.\n2. Wait.\n\n**Predict.** Who wins?");
    tables("fragment", "before", "during", "after");
    assertThat(slides()).hasSize(1);
    assertThat(slides().select(".set-up").text()).isEqualTo("Two rules: Ask. Wait.");
    assertThat(slides().select(".answer .parts > div").eachText())
        .containsExactly("before", "during", "after");
  }

  @Test
  @DisplayName("Each output of a series gets its own answer, or its item of the list after it")
  void series() throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("notebooks/questions")).resolve("a.json"),
        "{\"1\": {\"right\": false, \"because\": \"Stale.\"}}");
    text("notes", "Look. Is it safe? Think.");
    tables("slide", "a", "b", "c");
    code("fragment", "Quiz.check(\"a\", 1, \"?\")", "");
    tables("slide", "d", "e", "f");
    text("slide", "1. One.\n2. Two.\n3. Three.");
    assertThat(slides().select(".stage").eachText())
        .containsExactly(
            "Is it safe? a Show the answer no. Stale.", "b", "c", "d One.", "e Two.", "f Three.");
  }

  @Test
  @DisplayName("Markup in a notebook stays text in the heading, set-up, code, answer and finding")
  void markup() throws IOException {
    String tag = "<img src=x title='A. b'>";
    text("slide", "## A " + tag + "\n\nA " + tag + ".\n\n**Predict.** A " + tag + "?");
    code("fragment", "class A {} // " + tag, tag, "slide:A");
    text("notes", "A " + tag + ". Here's a " + tag + ".");
    code("slide", "next()", tag);
    assertThat(slides().select("img")).isEmpty();
    assertThat(
            slides().select("header, .set-up > *, .said, .shown pre, .finding").eachText())
        .hasSize(9)
        .allSatisfy(shown -> assertThat(shown).contains(tag));
  }

  @Test
  @DisplayName("A slide that is all prose shows it, and cells without a type join it")
  void plain() throws IOException {
    text("slide", "## Quorums\n\nTwo majorities overlap.");
    text("", "Always.");
    text("fragment", "<script>x()</script>");
    assertThat(slides().select(".stage").eachText())
        .containsExactly("Two majorities overlap. Always. Show the answer <script>x()</script>");
  }

  @Test
  @DisplayName("Long code goes on over several slides, unless tags choose a part of it")
  void portions() throws IOException {
    code("slide", ("int a;\n".repeat(9) + "\n").repeat(3), "");
    String drive = "class Drive {\n  int b;\n\n  void write() {}\n\n  void sync() {}\n}";
    code("slide", drive, "", "slide:Drive.sync");
    assertThat(slides())
        .extracting(slide -> slide.select("pre .keyword").size())
        .containsExactly(18, 9, 1);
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
