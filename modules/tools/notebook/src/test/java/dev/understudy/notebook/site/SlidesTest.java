package dev.understudy.notebook.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private void code(String slideType, String source, String printed) {
    ArrayNode outputs = text(slideType, source).put("cell_type", "code").putArray("outputs");
    if (!printed.isEmpty()) {
      outputs.addObject().put("output_type", "stream").put("name", "stdout").put("text", printed);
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
  @DisplayName("A prediction comes after its code and before its answer, and prose is spoken")
  void prediction() throws IOException {
    text("slide", "# Votes\n\nWe need a leader.\n\n> One at most.");
    code("skip", "import java.util.*;", "");
    text("slide", "## Asking\n\nEach node asks.\n\n**Predict.** Who wins?");
    code("fragment", "class Voter {\n  int term;\n}\nelect()", "athens");
    text("notes", "Its log is the longest. " + "It has more. ".repeat(130));
    Elements slides = slides();
    assertThat(slides.select(".stage").eachText())
        .hasSize(3)
        .startsWith("Votes One at most.", "class Voter { int term; }");
    assertThat(slides.get(1).select("header, .notes p:not(.minutes)").eachText())
        .containsExactly("Asking", "Each node asks.");
    assertThat(slides.get(2).select(".said").text()).isEqualTo("Predict. Who wins?");
    assertThat(slides.get(2).select(".answer:not([open]) pre").text()).isEqualTo("athens");
    assertThat(slides.get(2).select(".finding").text())
        .startsWith("Its log is the longest.")
        .hasSizeLessThan(100);
    assertThat(slides.select(".minutes").eachText()).endsWith("4.5 min, until minute 6 of 6");
    assertThat(slides.text()).doesNotContain("import", "elect()");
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
  @DisplayName("Long code and long tables go on over several slides, and nothing is lost")
  void portions() throws IOException {
    code("slide", ("int a;\n".repeat(9) + "\n").repeat(3), "");
    text("slide", "| mode |\n|---|\n" + "| async |\n".repeat(11));
    assertThat(slides())
        .extracting(slide -> slide.select("pre .keyword, td").size())
        .containsExactly(18, 9, 5, 6);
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
