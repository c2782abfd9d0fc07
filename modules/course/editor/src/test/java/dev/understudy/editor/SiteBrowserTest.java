package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.site.Site;
import dev.understudy.notebook.site.SiteFolder;
import io.vertx.core.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The site, opened from a disk on a phone. It is tested here because this module has a browser. */
@Tag("browser")
@Timeout(600)
class SiteBrowserTest {
  private static final String NOTEBOOK = """
      {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
       "cells": [
        {"cell_type": "markdown", "metadata": {}, "source": "# Votes\\n\\n**Predict.** Who wins?"},
        {"cell_type": "code", "metadata": {"jupyter": {"source_hidden": true}},
         "source": "// Names the <b>winner\\ntally()",
         "outputs": [{"output_type": "stream", "name": "stdout", "text": "athens"}]},
        {"cell_type": "code", "metadata": {}, "source": "second() // a comment that is much wider than the screen of a phone",
         "outputs": [{"output_type": "stream", "name": "stdout", "text": "cyrene"}]},
        {"cell_type": "markdown", "metadata": {},
         "source": "The longer log.\\n\\n> **Try it 1.** Crash the winner."},
        {"cell_type": "markdown", "metadata": {},
         "source": "A later term wins too.\\n\\n## Quorums\\n\\nTwo majorities overlap, so neighbors are linearizable."},
        {"cell_type": "code", "metadata": {}, "outputs": [],
         "source": "Quiz.check(\\"v\\", 1, \\"?\\")\\nQuiz.check(\\"v\\", 2, \\"?\\")"},
        {"cell_type": "code", "metadata": {}, "outputs": [],
         "source": "Quiz.check(\\"v\\", 3, \\"?\\") // your answer"},
        {"cell_type": "code", "metadata": {}, "outputs": [],
         "source": "import a.A;\\nimport b.B;\\nimport c.C;\\nimport d.D;\\nimport e.E;"},
        {"cell_type": "markdown", "metadata": {},
         "source": "![Lanes](wide.svg)\\n\\n[A paper](https://example.org/paper), [the start](../README.md)"}]}
      """;
  private static final String QUESTIONS = """
      {"1": {"right": 3, "within": 0.1, "because": "Half of five.", "hint": "Count."},
       "2": {"right": ["b and d", "2500"], "because": "Both <b>.", "hint": "Look."},
       "3": {"right": false, "because": "Never.", "hint": "Think."}}
      """;

  private static final String GLOSSARY = """
      # Glossary

      | Term | Meaning |
      |---|---|
      | lease server | grants a lease, and one lease at a time |
      | permit, lease | expires |
      | serializable | in some order |
      """;

  private static Chromium browser;
  private static Path site;

  @BeforeAll
  static void writeSite(@TempDir Path folder) throws Exception {
    Files.createDirectories(folder.resolve("notebooks/questions"));
    Files.writeString(folder.resolve("README.md"), "# Toys\n\nA course.\n");
    Files.writeString(folder.resolve("notebooks/votes.ipynb"), NOTEBOOK);
    Files.writeString(folder.resolve("notebooks/questions/v.json"), QUESTIONS);
    Files.writeString(
        folder.resolve("notebooks/wide.svg"),
        "<svg xmlns='http://www.w3.org/2000/svg' width='720' height='90'/>");
    Files.createDirectories(folder.resolve("docs"));
    Files.writeString(folder.resolve("docs/GLOSSARY.md"), GLOSSARY);
    Files.writeString(
        folder.resolve("docs/LEASES.md"), "# Lease\n\nA lease, a lease, a release.\n");
    Files.writeString(folder.resolve("docs/ORDERS.md"), "# What serializability costs\n");
    site = folder.resolve("site");
    Map<String, byte[]> javadoc = Map.of("javadoc/dev/toy/Serializability.html", new byte[0]);
    SiteFolder.write(Site.of(folder, javadoc, "", Map.of(), _ -> {}), site, "list");
    browser = new Chromium(folder.resolve("browser"));
    browser.show(390, 1400, "light");
  }

  @AfterAll
  static void closeBrowser() {
    browser.close();
  }

  private static void open(String page) throws Exception {
    browser.evaluate("window.isOld = true");
    browser.open(site.resolve(page).toUri());
    browser.until("!window.isOld && document.readyState === 'complete'");
  }

  private static String visibleText() throws Exception {
    return (String) browser.evaluate("document.body.innerText");
  }

  private static void showAsOnPaper() throws Exception {
    browser.evaluate("[...document.styleSheets[0].cssRules]"
        + ".filter((rule) => rule.conditionText === 'print')"
        + ".forEach((rule) => rule.media.mediaText = 'all')");
  }

  private static Object answer(int form, String text) throws Exception {
    return browser.evaluate("{ const form = document.forms[" + form + "]; form[0].value = "
        + Json.encode(text) + "; form[1].click(); form[2].value }");
  }

  @Test
  @DisplayName("The outputs and the explanation of a prediction show when the reader asks")
  void prediction() throws Exception {
    open("notebooks/votes.html");
    String[] answer = {"athens", "cyrene", "The longer log"};
    assertThat(visibleText())
        .contains("second()", "Crash the winner", "A later term", "overlap")
        .doesNotContain(answer);
    browser.click(".answer > summary");
    assertThat(visibleText()).containsSubsequence(answer);
  }

  @Test
  @DisplayName(
      "A search for a term finds its row of the glossary first, and a class after its lesson")
  void term() throws Exception {
    open("search.html");
    browser.click("#words");
    browser.type("leases");
    assertThat(visibleText()).containsSubsequence("permit, lease", "expires", "a release");
    browser.follow("#found a");
    assertThat(browser.evaluate("document.querySelector(':target').cells[0].textContent"))
        .isEqualTo("permit, lease");
    open("search.html");
    browser.click("#words");
    browser.type("serializability");
    assertThat(browser.evaluate(
            "[...document.querySelectorAll('#found a')].map((a) => a.text).join()"))
        .isEqualTo("serializable,What serializability costs,Serializability");
  }

  @Test
  @DisplayName("One button opens all answers, and closes them again")
  void allAnswers() throws Exception {
    open("notebooks/votes.html");
    browser.click(".facts button");
    assertThat(visibleText()).contains("athens", "Half of five");
    browser.click(".facts button");
    assertThat(visibleText()).doesNotContain("athens", "Half of five");
  }

  @Test
  @DisplayName("On a phone the contents fold away, and on paper answers unfold and lines wrap")
  void layout() throws Exception {
    String scrolls =
        "[...document.querySelectorAll('pre')].some((it) => it.scrollWidth > it.clientWidth)";
    open("notebooks/votes.html");
    assertThat(visibleText()).doesNotContain("The whole book");
    browser.click(".side summary");
    assertThat(visibleText()).contains("The whole book");
    assertThat(browser.evaluate(scrolls)).isEqualTo(true);
    assertThat(browser.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
    showAsOnPaper();
    assertThat(visibleText())
        .contains("athens", "The longer log", "Half of five")
        .doesNotContain("The whole book");
    assertThat(browser.evaluate(scrolls)).isEqualTo(false);
  }

  @Test
  @DisplayName("On a phone a picture fits, and a tap enlarges it")
  void picture() throws Exception {
    open("notebooks/votes.html");
    assertThat((int) browser.evaluate("document.images[0].width")).isLessThan(390);
    browser.evaluate("document.images[0].scrollIntoView()");
    browser.click("img");
    assertThat(browser.evaluate("document.images[0].width")).isEqualTo(720);
  }

  @Test
  @DisplayName("A cell of imports is folded as a whole, and its button copies it all the same")
  void imports() throws Exception {
    open("notebooks/votes.html");
    assertThat(visibleText()).contains("5 imports").doesNotContain("e.E");
    browser.evaluate("navigator.clipboard.writeText = async (text) => window.copied = text");
    browser.evaluate("document.querySelector('.copy:has(+ .source details:not(.folded))').click()");
    assertThat((String) browser.evaluate("copied")).startsWith("import a.A;").endsWith("e.E;");
  }

  @Test
  @DisplayName("A folded cell shows one line, also on paper, until a click or the search opens it")
  void folded() throws Exception {
    open("notebooks/votes.html");
    assertThat(visibleText()).contains("// Names the <b>winner").doesNotContain("tally()");
    browser.evaluate("navigator.clipboard.writeText = async (text) => window.copied = text");
    browser.click(".copy:has(+ .source .folded)");
    assertThat(browser.evaluate("copied")).isEqualTo("// Names the <b>winner\ntally()");
    browser.click(".folded > summary");
    assertThat(visibleText()).contains("tally()").doesNotContain("athens");

    open("search.html");
    browser.click("#words");
    browser.type("tally");
    assertThat(visibleText()).contains("1 found", "in folded code");
    browser.follow("#found a");
    browser.until("document.querySelector('.folded')?.open");
    showAsOnPaper();
    assertThat(visibleText()).contains("// Names the", "athens").doesNotContain("tally()");
  }

  @Test
  @DisplayName("The printed book has the addresses of its readings, and no link to this machine")
  void printedLinks() throws Exception {
    open("book.html");
    Object links = browser.evaluate("document.links.length");
    assertThat(browser.print()).contains("/URI (https://example.org").doesNotContain("/URI (file:");
    browser.until("document.links.length === " + links);
    showAsOnPaper();
    assertThat((String) browser.evaluate(
            "getComputedStyle(document.querySelector('[href^=https]'), '::after').content"))
        .contains("https://example.org/paper");
  }

  @Test
  @DisplayName("An answer is judged as in the notebook, with the reason or a hint")
  void questions() throws Exception {
    open("notebooks/votes.html");
    assertThat(visibleText()).doesNotContain("Half of five", "Quiz.check");
    assertThat(answer(0, " 3,1")).isEqualTo("Right. Half of five.");
    assertThat(answer(0, "3.11")).isEqualTo("Not yet. Count.");
    assertThat(answer(0, "3 s")).isEqualTo("Answer with a number in digits, without a unit.");
    assertThat(answer(0, "?")).isEqualTo("Type an answer.");
    assertThat(answer(1, "B, and D")).isEqualTo("Right. Both <b>.");
    assertThat(answer(1, "2,500")).isEqualTo("Right. Both <b>.");
    browser.click("[type=radio]");
    assertThat(visibleText()).contains("Not yet. Think.");
    browser.click("label:last-child > [type=radio]");
    assertThat(visibleText()).contains("Right. Never.");
  }

  @Test
  @DisplayName("The search needs no server, and gives no prediction away")
  void search() throws Exception {
    open("search.html");
    browser.click("#words");
    browser.type("LONGER");
    assertThat(visibleText()).contains("1 found").doesNotContain("longer log", "Quorums");
    browser.follow("#found a");
    browser.until("document.body?.innerText.includes('The longer log')");
    open("search.html");
    browser.click("#words");
    browser.type("overlap majorit");
    assertThat(visibleText()).contains("Quorums", "Two majorities overlap");
    open("search.html");
    browser.click("#words");
    browser.type("what is a linearisable neighbour?");
    assertThat(visibleText()).contains("1 found", "Quorums");
  }
}
