package dev.understudy.playground;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.instructor.Feedback;
import dev.understudy.coach.instructor.Grades;
import dev.understudy.coach.instructor.SubmissionGrades;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.SpaceTimeDiagram;
import dev.understudy.display.TraceViewer;
import dev.understudy.editor.Chromium;
import dev.understudy.editor.EditorServer;
import dev.understudy.editor.NotebookEditor;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.PageServer;
import dev.understudy.notebook.site.Site;
import dev.understudy.zoo.Lessons;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One page of each kind under the rules of axe-core for WCAG 2.1 AA, and what a deck says aloud. */
@Tag("browser")
class AccessibilityBrowserTest {
  private static final Path ROOT = Table.ROOT.toAbsolutePath().normalize();
  private static final String AXE = "/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";
  private static final Path REVEAL = ROOT.resolve(".lab/slides/reveal.js@6.0.2/dist");

  /** What the small site takes from the course. A real lesson would take axe-core a minute. */
  private static final String REAL_PAGES =
      "README\\.md|docs/(FRONT\\.md|ACCESSIBILITY\\.md|images/.*svg)|exercises/05-[^/]+/README\\.md";

  /** A line for each rule that the page breaks. */
  private static final String VIOLATIONS = """
      axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'], resultTypes: ['violations'], preload: false })
        .then(({ violations }) => violations.map(({ id, nodes }) =>
          `${id}, ${nodes.length} times, first at ${nodes[0].target}: ${nodes[0].failureSummary}`).join('\\n'))
      """;

  /** A lesson with one of each thing: prose, code, a prediction, a picture, a table, a question. */
  private static final String LESSON = """
      {"nbformat": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": [
        {"cell_type": "markdown", "metadata": {},
         "source": "# Votes\\n\\n## A [run](../README.md)\\n\\n> One `vote` each.\\n\\n**Predict.** Who wins?"},
        {"cell_type": "code", "id": "run", "metadata": {},
         "source": "var winner = elect(3, \\"athens\\"); // a line that is too long for a phone", "outputs": [
          {"output_type": "stream", "name": "stdout", "text": "athens wins, in a line that is too long for a phone"},
          {"output_type": "display_data", "data": {"text/html": %s}},
          {"output_type": "display_data", "data": {"text/html": "<table><tr><th>Node<tr><td>athens</table>"}}]},
        {"cell_type": "code", "metadata": {}, "source": "Quiz.check(\\"votes\\", 1, 0);", "outputs": []}]}
      """;

  private static final String DECK = """
      # Votes

      **Predict.** Who wins?

      1. Nobody.
      2. They try again.

      ---

      ## A run

      **Predict.** Is it safe?

      [Three nodes](../votes.ipynb#run/picture)

      ---

      ## In steps

      [Three nodes](../votes.ipynb#run/picture/steps)

      ---

      ## Its code

      [The code](../votes.ipynb#run/code)

      [The winner](../votes.ipynb#run/table)

      Note: Ask why.
      """;

  @TempDir
  private static Path folder;

  private static Chromium browser;
  private static Trace trace;
  private static SpaceTimeDiagram picture;

  @BeforeAll
  static void start() throws Exception {
    trace = new Trace(1, Lessons.scenarios().get(0).run(1).trace().last(20), 0);
    picture = SpaceTimeDiagram.of(trace, DiagramOptions.titled("Not safe"));
    Path course = smallCourse();
    Map<String, byte[]> reveal = new TreeMap<>();
    if (Files.isDirectory(REVEAL)) {
      for (String name : List.of("reveal.js", "reveal.css", "plugin/notes.js")) {
        Path file = REVEAL.resolve(name);
        reveal.put("slides/reveal/" + file.getFileName(), Files.readAllBytes(file));
      }
    }
    for (Map.Entry<String, byte[]> file :
        Site.of(course, reveal, "", Map.of(), warning -> {}).entrySet()) {
      write(folder.resolve("site").resolve(file.getKey()), file.getValue());
    }
    browser = new Chromium(folder.resolve("profile"));
  }

  private static Path smallCourse() throws IOException {
    Path course = folder.resolve("course");
    for (String part : List.of("README.md", "docs", "exercises")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(part), 2)) {
        for (Path file : files.toList()) {
          String name = ROOT.relativize(file).toString().replace('\\', '/');
          if (name.matches(REAL_PAGES)) {
            write(course.resolve(name), Files.readAllBytes(file));
          }
        }
      }
    }
    write(
        course.resolve("notebooks/votes.ipynb"),
        LESSON.formatted(Json.encode(picture.html())).getBytes(UTF_8));
    write(
        course.resolve("notebooks/questions/votes.json"),
        "{\"1\": {\"right\": 2}}".getBytes(UTF_8));
    write(course.resolve("notebooks/slides/votes.md"), DECK.getBytes(UTF_8));
    return course;
  }

  @AfterAll
  static void close() {
    browser.close();
  }

  @BeforeEach
  void leavePage() throws Exception {
    browser.open(URI.create("about:blank"));
    browser.show(1280, 720, "light");
  }

  private static Path write(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.write(file, content);
  }

  private static void open(String page) throws Exception {
    browser.open(URI.create(folder.resolve("site").toUri() + page));
  }

  private static void present(int slide) throws Exception {
    assumeTrue(Files.isDirectory(REVEAL), "there is no " + REVEAL + ": ./lab site gets it");
    open("slides/votes.html#/" + slide);
    browser.until("document.querySelector('.voice')");
  }

  private static String violations() throws Exception {
    if (browser.evaluate("typeof axe").equals("undefined")) {
      try (InputStream axe = AccessibilityBrowserTest.class.getResourceAsStream(AXE)) {
        browser.evaluate(new String(axe.readAllBytes(), UTF_8));
      }
    }
    return (String) browser.evaluate(VIOLATIONS);
  }

  private static void assertAccessible() throws Exception {
    assertThat(violations()).as("wide, with light colours").isEmpty();
    browser.show(360, 740, "dark");
    browser.evaluate("new Promise(go => requestAnimationFrame(() => requestAnimationFrame(go)))");
    assertThat(violations()).as("on a phone, with dark colours").isEmpty();
  }

  @Test
  @DisplayName("The check finds a picture without a description, and pale text")
  void faultsAreFound() throws Exception {
    browser.evaluate("document.body.innerHTML = '<img src=data:,><p style=color:#999>Pale</p>'");
    assertThat(violations()).contains("image-alt", "color-contrast");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index.html",
        "notebooks/votes.html",
        "docs/ACCESSIBILITY.html",
        "exercises/05-log-shipping/index.html",
        "book.html",
        "slides/votes.html?plain"
      })
  @DisplayName("A page of the site breaks no rule, with its answers open")
  void site(String page) throws Exception {
    assertThat(folder.resolve("site").resolve(page.replace("?plain", ""))).exists();
    open(page);
    browser.evaluate("document.querySelectorAll('main details').forEach(fold => fold.open = true)");
    assertAccessible();
  }

  @Test
  @DisplayName("A deck breaks no rule, and its plain page opens at the same slide")
  void deck() throws Exception {
    present(2);
    assertAccessible();
    browser.show(1280, 720, "light");
    assertThat(browser.evaluate("document.querySelector('[role=application]')")).isNull();
    assertThat(browser.evaluate("other.onclick(), other.href"))
        .asString()
        .endsWith(".html?plain#/2");
    open("slides/votes.html?plain#/2");
    assertThat(browser.evaluate("other.onclick(), document.body.className + other.href"))
        .asString()
        .startsWith("file:")
        .endsWith(".html#/2");
  }

  /** Presses "Next" or "Back", and gives what is announced. */
  private static String press(String button) throws Exception {
    browser.click("nav button:" + (button.equals("Next") ? "last" : "first") + "-of-type");
    return announced();
  }

  private static String announced() throws Exception {
    return (String)
        browser.evaluate(
            "[...document.querySelectorAll('[aria-live], [role=status]')].map(it => it.textContent).join().replace(/\\s+/g, ' ').trim()");
  }

  @Test
  @DisplayName("A screen reader hears a step, a picture or its words only when the room sees them")
  void steps() throws Exception {
    present(0);
    assertThat(announced()).isEqualTo("Votes Predict. Who wins?");
    assertThat(press("Next")).isEqualTo("Nobody.");
    assertThat(press("Back")).isEqualTo("Votes Predict. Who wins?");
    press("Next");
    assertThat(press("Next")).isEqualTo("They try again.");
    assertThat(press("Next"))
        .as("without the heading of the picture")
        .isEqualTo("A run Three nodes Predict. Is it safe?");
    String offered =
        "document.querySelectorAll('.present :is(img:not([aria-hidden=true]), .in-words:not([hidden]))').length";
    assertThat(browser.evaluate(offered)).isEqualTo(2);
    browser.click(".present .in-words summary");
    assertThat(browser.evaluate("document.querySelector('.present .in-words').open"))
        .isEqualTo(true);
    assertThat(press("Next")).isEqualTo("In steps");
    for (int left = (int) browser.evaluate("document.querySelectorAll('.cover').length");
        left > 0;
        left--) {
      assertThat(browser.evaluate(offered)).isEqualTo(0);
      assertThat(press("Next")).isEqualTo(left > 1 ? "" : "Not safe");
    }
    assertThat(announced()).isEqualTo("Not safe");
    assertThat(browser.evaluate(offered)).isEqualTo(2);
  }

  @Test
  @DisplayName("The playground breaks no rule, nor does its dialog")
  void playground() throws Exception {
    try (PlaygroundServer server =
        new PlaygroundServer(Guest.none(), 0, Table.PATIENCE, Optional.empty())) {
      browser.open(URI.create(server.address() + "#mission=lost-write&at=900"));
      browser.until("clock.textContent.includes('0.900')");
      browser.click("[data-name=athens]");
      assertThat(violations()).isEmpty();
      browser.click("#close");
      assertAccessible();
    }
  }

  @Test
  @DisplayName("The editors of a notebook and of a replicated text break no rule")
  void editors() throws Exception {
    List<Path> notebook = List.of(folder.resolve("course/notebooks/votes.ipynb"));
    NotebookEditor editor = new NotebookEditor(notebook, JavaCommand.ofThisJvm());
    try (PageServer server = PageServer.start(notebook, 0, folder, editor)) {
      browser.open(server.withToken("votes.html"));
      browser.until("document.querySelector('.toolbar')");
      assertAccessible();
    }
    leavePage();
    try (EditorServer server = EditorServer.open(2, 0)) {
      browser.open(server.address());
      browser.until("document.querySelectorAll('.cm-content').length === 2");
      assertAccessible();
    }
  }

  @Test
  @DisplayName("The viewer of traces breaks no rule")
  void viewer() throws Exception {
    byte[] page = TraceViewer.html(trace, "A run").getBytes(UTF_8);
    browser.open(write(folder.resolve("trace.html"), page).toUri());
    assertAccessible();
  }

  @Test
  @DisplayName("The report on a failed exercise breaks no rule")
  void report() throws Exception {
    Exercise exercise = new Exercise(
        folder.resolve("01-votes"),
        "Votes",
        5,
        "Voter",
        List.of(new Exercise.Group("a", "One vote", 1)),
        List.of(),
        Optional.empty());
    SuiteVerdict.Failure failure = new SuiteVerdict.Failure(
        "Two leaders", Optional.of(1L), "", trace.text(), picture.svg(), "");
    SuiteVerdict.Test test =
        new SuiteVerdict.Test("One leader", "a", SuiteVerdict.Result.FAILED, Optional.of(failure));
    SuiteVerdict verdict = new SuiteVerdict(List.of(test), List.of(), "");
    Grades grades =
        new Grades(List.of(new Grades.Grade(exercise, verdict, "Voter.java", List.of(), true)));
    Feedback.in(folder.resolve("feedback"))
        .write(new SubmissionGrades(
            List.of("pat"), List.of(grades), List.of(), List.of(List.of()), List.of()));
    browser.open(folder.resolve("feedback/pat/feedback.html").toUri());
    assertAccessible();
  }
}
