package dev.understudy.notebook.site;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownDeckTest {
  private static final String NOTEBOOK = """
      {"nbformat": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": [
        {"cell_type": "code", "id": "empty", "metadata": {}, "source": "int a;", "outputs": []},
        {"cell_type": "code", "id": "vote", "metadata": {"slideshow": {"slide_type": "slide"}},
         "source": "class Voter {\\n  int term;\\n\\n  void vote() {}\\n}", "outputs": [
          {"output_type": "stream", "name": "stdout", "text": "one\\n<b>two</b>\\nthree"},
          {"output_type": "display_data", "data": {"image/svg+xml": "<svg/>"}},
          {"output_type": "display_data", "data": {"text/html":
            "<img alt='Its own' src='data:image/png;base64,AA=='><details class='in-words'><summary>In words</summary><table><tr><td>Said</table></details>"}},
          {"output_type": "display_data", "data": {"text/html":
            "<table><tr><th>A<th>B<th>C<tr><td>a1<td>b1<td>c1<tr><td>a2<td>b2<td>c2<tr><td>a3<td>b3<td>c3</table>"}}]}]}
      """;

  @TempDir
  private Path project;

  private Path folder;
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void writeCourse() throws IOException {
    folder = Files.createDirectories(project.resolve("notebooks/slides"));
    Files.writeString(project.resolve("README.md"), "# Toys\n\nA course.\n");
    Files.writeString(project.resolve("notebooks/07-votes.ipynb"), NOTEBOOK);
    Files.writeString(folder.resolve("idea.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
  }

  /** In the source, @ stands for the address of the notebook. */
  private Elements slides(String source) throws IOException {
    Files.writeString(folder.resolve("07.md"), source.replace("@", "../07-votes.ipynb#"));
    return slides();
  }

  private Elements slides() {
    byte[] deck =
        Site.of(project, Map.of(), "", Map.of(), warnings::add).get("slides/07-votes.html");
    return Jsoup.parse(new String(deck, UTF_8)).select("section");
  }

  @Test
  @DisplayName("The source replaces the slide types, and its notes give the minutes")
  void notes() throws IOException {
    Elements slides = slides("""
        # Votes

        One *each*. <script>x()</script>

        Note: 1.5 min. Ask.

        Then point.

        ---

        ## Why

        ```
        ---
        ```

        ---
        """);
    assertThat(slides.select(".title").eachText()).containsExactly("Votes", "Why");
    assertThat(slides.select(".stage").eachText())
        .containsExactly("One each. <script>x()</script>", "---");
    assertThat(slides.select(".notes").eachText())
        .containsExactly(
            "1.5 min, until minute 2 of 4 Ask. Then point.", "2.0 min, until minute 4 of 4");
    assertThat(slides.eachAttr("data-timing")).containsExactly("90", "120");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "table            | A B C a1 b1 c1 a2 b2 c2 a3 b3 c3",
        "table/1,3        | A B C a1 b1 c1 a3 b3 c3",
        "table/2-3/1,3    | A C a2 c2 a3 c3",
        "table//2         | B b1 b2 b3",
        "text/2           | <b>two</b>",
        "code/2           | int term;",
        "code/Voter.vote  | // in Voter void vote() {}"
      })
  @DisplayName("A link shows the part of a cell that it names")
  void excerpts(String part, String shown) throws IOException {
    String text = slides("# T\n\n[x](@vote/" + part + ")").select(".stored").text();
    assertThat(text.replaceAll("\\s+", " ")).isEqualTo(shown);
  }

  @Test
  @DisplayName("What follows a prediction waits, except a picture that does not come in steps")
  void steps() throws IOException {
    Elements slides = slides("""
        # One

        Data.

        **Predict.** Who?

        1. First.
        2. Second.

        So.

        ![An idea](idea.svg)

        ---

        # Two

        **Predict.** When?

        [A run](@vote/picture/steps)

        Then.
        """);
    assertThat(slides.select(".fragment").eachText())
        .containsExactly("First.", "Second.", "So.", "Then.");
    assertThat(slides.select(".answer .fragment")).hasSize(4);
    assertThat(slides.select(".said > figure img[src^=data:]").eachAttr("alt"))
        .containsExactly("An idea");
    assertThat(slides.select(".answer img.steps[src^=data:]").eachAttr("alt"))
        .containsExactly("A run");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[x](@voet/table)          | choose from empty, vote",
        "[x](@vote)                | then /picture, /table, /text or /code",
        "[x](@vote/tabel)          | but got #vote/tabel",
        "[x](@vote/table2)         | has no table 2, but only 1",
        "[x](@empty/picture)       | run the notebook and save it",
        "[x](@vote/table/2-4)      | expected rows from 1 to 3",
        "[x](@vote/table/3-2)      | expected rows from 1 to 3",
        "[x](@vote/table//4)       | expected columns from 1 to 3",
        "[x](@vote/picture/1)      | expected /picture or /picture/steps",
        "[x](@vote/code/Voter.vot) | choose from [Voter, Voter.vote]",
        "[x](../7.ipynb#vote/text) | own is ../07-votes.ipynb",
        "See [x](@vote/table).     | a paragraph of its own",
        "![x](ideas.svg)           | cannot show ideas.svg",
        "![x](../../../idea.svg)   | a file of the course",
        "![x](my idea.svg)         | write a space in it as %20",
        "![x](bare.svg)            | needs xmlns",
        "Text.~---~## Next         | between empty lines",
        "<script>~Note: 2 min.     | the room would see the note",
        "<!-- a ->~~---~~## Next   | this comment never ends",
        "Text <!-- a               | this comment never ends",
        "<!-- a~~<!-- b -->        | this comment never ends",
        "<!-- a~~---~~a --> b      | this comment never ends",
        "```~code~~---~~## Next    | never ends"
      })
  @DisplayName("A mistake gets its file, its line, and what to do")
  void mistakes(String lines, String advice) throws IOException {
    Files.writeString(folder.resolve("bare.svg"), "<svg/>");
    assertThatThrownBy(() -> slides("# T\n\n<!-- later -->\n\n" + lines.replace('~', '\n')))
        .isInstanceOf(NotebookException.class)
        .hasMessageStartingWith("notebooks/slides/07.md:5: ")
        .hasMessageContaining(advice);
  }

  @Test
  @DisplayName("The room sees no note, however it is spelt and whatever is in the line above it")
  void notesAnywhere() throws IOException {
    List<String> deck = new ArrayList<>();
    for (String above : List.of(
        "",
        "a\n\n",
        "a\n",
        "a `\n",
        "a\n     ",
        "- a\n",
        "- a\n  ",
        "- a\n\n  ",
        "- a\n- ",
        "1. a\n",
        "> a\n",
        "> a\n> ",
        "a | b\n-|-\n1 | 2\n",
        "```\na\n```\n",
        "<div>\n",
        "<!-- a --> ",
        "![a](idea.svg)\n",
        "[a](@vote/table)\n",
        "**Predict.** a\n",
        "### a\n")) {
      for (String note : List.of(
          "Note: 3 min.",
          "notes:3 min",
          "NOTE : 3 minutes.",
          "**Note:** 3 min.",
          "**Notes**: 3 min.",
          "_note:_ 3 min.",
          "**_Note_**: 3 min.",
          "**_Note:_** 3 min.",
          "***Note: 3 min.***")) {
        deck.add("## T\n" + above + note + " Secret | `too`.\n\n- More.");
      }
    }
    Elements slides = slides(String.join("\n---\n", deck));
    assertThat(slides).hasSameSizeAs(deck);
    for (int i = 0; i < deck.size(); i++) {
      assertThat(slides.get(i).select(".notes > :not(.minutes)").text())
          .as(deck.get(i))
          .isEqualTo("Secret | too. More.");
      assertThat(slides.get(i).attr("data-timing")).as(deck.get(i)).isEqualTo("180");
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("A note keeps the end of its slide, and the numbers of later lines")
  void afterNotes() throws IOException {
    String source = "# A\n- a\nNote: 2 minority nodes\n---\n## B\n<!--\n\n-->\n";
    assertThat(slides(source).select(".notes > :not(.minutes)").text())
        .isEqualTo("2 minority nodes");
    assertThatThrownBy(() -> slides(source + "![x](none.svg)"))
        .hasMessageStartingWith("notebooks/slides/07.md:9: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "```~Note: a <!-- b~```              | Note: a <!-- b",
        "~    Note: a <!-- b                 | Note: a <!-- b",
        "- a~  ```~  Note: b~  ```           | a Note: b",
        "`Note:` a `<!--` b \\<!-- c       | Note: a <!-- b <!-- c",
        "Note\\: a. Note: b~Notebook: c    | Note: a. Note: b Notebook: c",
        "<!-- a --> b <!-- c~d --> e<!-->    | b e",
        "- a <!-- b -->~<!-- c -->- d        | a d",
        "a~<!--~Note: b~```~---~## C~-->~d   | a d"
      })
  @DisplayName("Code holds neither notes nor comments, and a comment takes nothing else with it")
  void shown(String lines, String shown) throws IOException {
    assertThat(slides("# T\n" + lines.replace('~', '\n')).select(".stage").text())
        .isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Data.\n**Predict.** Who?",
        "Data. __Predict:__ Who?",
        "> **Predict.** Who?",
        "- Data.\n- *Predict* who.",
        "**predict:** who?",
        "Predict: who?",
        "### Predict"
      })
  @DisplayName("An answer waits, wherever its prediction is asked")
  void predictions(String question) throws IOException {
    assertThat(slides("# T\n\n" + question + "\n\nAthens.")
            .select(".answer .fragment")
            .text())
        .isEqualTo("Athens.");
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "~~![](idea.svg)                 | this picture has no description",
        "~~See [x](gone.md).             | the link to gone.md becomes text",
        "~~Speaker notes: ask            | the room will see this",
        "~~Note (2 min): ask             | the room will see this",
        "~~### Notes                     | the room will see this",
        "~~```~a~---~## U~```java~b~```  | this code runs on into a later slide",
        "Note: a~~### Next               | put --- before its title",
        "Note: a~Text.~Note: b           | put --- before its title"
      })
  @DisplayName("A slip gets a warning with its line, and the deck is built")
  void slips(String lines, String advice) throws IOException {
    assertThat(slides("# T\n\n" + lines.replace('~', '\n'))).hasSize(1);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("notebooks/slides/07.md:5: ")
        .contains(advice);
  }

  @Test
  @DisplayName("What follows a prediction inside its list or quote is a later step too")
  void predictionInList() throws IOException {
    assertThat(slides(
                "# T\n\n- **Predict.** Who?\n- Athens.\n---\n## U\n> **Predict.** Why?\n>\n> Luck.")
            .select(".fragment")
            .eachText())
        .containsExactly("Athens.", "Luck.");
  }

  @Test
  @DisplayName("A picture's ending may be in capitals; a deck with such an ending is reported")
  void capitals() throws IOException {
    Files.writeString(folder.resolve("B.PNG"), "");
    Files.writeString(folder.resolve("mine.MD"), "# Mine");
    assertThat(slides("# T\n\n![b](B.PNG)").select("img").attr("src")).startsWith("data:image/png");
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("notebooks/slides/mine.MD is left out");
  }

  @Test
  @DisplayName("A picture keeps its description, and its words follow it, folded")
  void words() throws IOException {
    Files.writeString(
        folder.resolve("said.svg"),
        "<svg xmlns='http://www.w3.org/2000/svg'><desc>a &lt;b></desc></svg>");
    Elements slides = slides(
        "# T\n\n**Predict.** Who?\n\n[x](@vote/picture2)\n\n![Drawn](said.svg)\n\n![Bare](idea.svg)");
    assertThat(slides.select("img").eachAttr("alt")).containsExactly("Its own", "Drawn", "Bare");
    assertThat(slides.select("img + .in-words:not([open])").eachText())
        .containsExactly("In words Said", "In words a <b>");
    assertThat(slides.select(".answer, .fragment")).isEmpty();
  }

  @Test
  @DisplayName("A deck links to the course, its lesson and its plain page")
  void links() throws IOException {
    assertThat(slides("# T").first().root().select("nav a").eachAttr("href"))
        .containsExactly(
            "../index.html", "../notebooks/07-votes.html", "../slides/07-votes.html?plain");
  }

  @Test
  @DisplayName("A slide without a title is refused")
  void untitled() {
    assertThatThrownBy(() -> slides("# T\n\n---\n\nText."))
        .hasMessageStartingWith("notebooks/slides/07.md:5: a slide begins with its title");
  }

  @Test
  @DisplayName("A byte order mark and other line ends change nothing; another encoding is named")
  void saved() throws IOException {
    String source = "# Größe\n\nText.\n\nNote: 1 min. Ask.\n\n---\n\n## Two\n";
    String plain = slides(source).outerHtml();
    assertThat(slides("\uFEFF" + source.replace("\n", "\r\n")).outerHtml()).isEqualTo(plain);
    Files.writeString(folder.resolve("07.md"), source, UTF_16);
    assertThatThrownBy(this::slides).hasMessageContaining("slides/07.md is not text in UTF-8");
  }

  @Test
  @DisplayName("A deck stays with its notebook when that is copied, and goes when it is removed")
  void owner() throws IOException {
    Files.writeString(project.resolve("notebooks/07-mine.ipynb"), NOTEBOOK);
    assertThat(slides("# Ours\n\n[x](@vote/text)").select(".title").text()).isEqualTo("Ours");
    assertThat(new String(Site.of(project).get("slides/07-mine.html"), UTF_8))
        .doesNotContain("Ours");
    Files.delete(project.resolve("notebooks/07-votes.ipynb"));
    assertThatThrownBy(() -> Site.of(project)).hasMessageEndingWith("own is ../07-mine.ipynb");
    Files.delete(project.resolve("notebooks/07-mine.ipynb"));
    assertThat(Site.of(project).keySet()).noneMatch(file -> file.startsWith("slides/"));
    Files.writeString(folder.resolve("7.md"), "# Lost");
    assertThatThrownBy(() -> Site.of(project))
        .hasMessageContaining("slides/7.md must be the only deck of exactly one notebook");
  }
}
