package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.CellOutput;
import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page of a notebook in a browser, used like a person would. */
@Tag("browser")
@Timeout(600)
class NotebookBrowserTest {
  private static final String LAST = ".code:last-child ";

  private static Chromium browser;

  @AutoClose
  private ServedNotebook served;

  @BeforeAll
  static void startBrowser(@TempDir Path folder) throws Exception {
    browser = new Chromium(folder);
    browser.show(1000, 1400, "light");
  }

  @AfterAll
  static void closeBrowser() {
    browser.close();
  }

  @BeforeEach
  void openPage(@TempDir Path folder) throws Exception {
    served = ServedNotebook.in(folder);
    browser.open(served.page());
    await(".status", "Saved");
  }

  private static void await(String selector, String text) throws Exception {
    browser.until("document.querySelector('" + selector + "')?.innerText.includes('" + text + "')");
  }

  private static void press(String within, String button) throws Exception {
    browser.click(within + "[name=\"" + button + "\"]");
  }

  private static void runInNewCell(String code) throws Exception {
    press(LAST, "Add cell");
    browser.type(code);
    browser.pressWithShift("Enter");
  }

  private static void pasteInNewCell(String code) throws Exception {
    browser.evaluate("document.querySelector('" + LAST + "[name^=Add]').click()");
    browser.paste(code);
    browser.pressWithShift("Enter");
  }

  private static void awaitInView(String selector) throws Exception {
    browser.until("""
        ((box) => box?.height > 0 && box.top > 0 && box.bottom < innerHeight + 1)(
            document.querySelector('%s')?.getBoundingClientRect())""".formatted(selector));
  }

  private static String visibleText() throws Exception {
    return (String) browser.evaluate("document.querySelector('main').innerText");
  }

  /** An output shows before its run has ended, and that end is one more change to save. */
  private static void save() throws Exception {
    browser.until("!document.querySelector('.status').innerText.includes('Running')");
    browser.pressWithControl("s");
    await(".status", "Saved");
  }

  @Test
  @DisplayName("The output and the explanation of a prediction show after a click, or after a run")
  void prediction() throws Exception {
    Files.writeString(served.file(), """
        {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
         "cells": [
          {"cell_type": "code", "metadata": {}, "outputs": [], "source": "int nodes = 3;"},
          {"cell_type": "markdown", "metadata": {}, "source": "**Predict.** How many?"},
          {"cell_type": "code", "metadata": {}, "source": "nodes * 100",
           "outputs": [{"output_type": "stream", "name": "stdout", "text": "300"}]},
          {"cell_type": "markdown", "metadata": {}, "source": "Hundreds.\\n\\n**Why.** Thrice."},
          {"cell_type": "markdown", "metadata": {},
           "source": "A rule.\\n\\n**Predict.** And then?"}]}
        """);
    String[] answer = {"300", "Hundreds", "Thrice"};
    String cell = ".code:nth-child(3) ";
    browser.reload();
    await(".status", "Saved");
    assertThat(visibleText()).contains("A rule.", "And then?").doesNotContain(answer);
    browser.click(".answer > summary");
    await("main", "Hundreds");
    assertThat(visibleText()).contains(answer);

    browser.evaluate("localStorage.clear()");
    browser.reload();
    await(".problem", "token");
    assertThat(visibleText())
        .as("without the editor")
        .contains("A rule.", "And then?")
        .doesNotContain(answer);

    browser.open(served.page());
    browser.until("localStorage.token");
    browser.reload();
    await(".status", "Saved");
    press(cell, "Run");
    await(cell + ".number", "failed");
    assertThat(visibleText()).as("after a run that came too early").doesNotContain(answer);
    press(cell, "Run to here");
    await(cell + ".number", "done");
    assertThat(visibleText()).contains(answer);
    save();
  }

  @Test
  @DisplayName("Cells are edited, added, run and saved with their outputs")
  void editsRunsAndSaves() throws Exception {
    browser.click(LAST + ".cm-content");
    browser.type(" + 7");
    press("", "Run all");
    await(LAST + ".outputs", "307");
    await("[role=log]", "Cell 2 done. 307");
    runInNewCell("System.out.print(\"<b>é\")");
    await(LAST + ".number", "done");
    await(LAST + ".outputs", "<b>é");
    browser.pressWithShift("Tab");
    await(LAST + ".javadoc", "PrintStream.print(");
    await("[role=log]", "PrintStream.print(");
    press(LAST, "Add cell");
    save();

    List<NotebookCell> cells = Notebook.read(served.file()).codeCells();
    assertThat(cells).hasSize(3);
    assertThat(cells.get(1).source()).isEqualTo("nodes * 100 + 7");
    assertThat(cells.get(2).outputs()).containsExactly(new CellOutput.Printed("stdout", "<b>é"));
    assertThat(Files.readString(served.file())).contains("kept", "# Votes");
  }

  @Test
  @DisplayName("A folded cell runs without opening, opens for editing, and is saved with its fold")
  void folded() throws Exception {
    Files.writeString(served.file(), """
        {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
         "cells": [
          {"cell_type": "code", "metadata": {}, "outputs": [], "source": "int nodes = 3;"},
          {"cell_type": "markdown", "metadata": {}, "source": "**Predict.** How many?"},
          {"cell_type": "code", "metadata": {"jupyter": {"source_hidden": true}},
           "source": "// Counts <b>votes\\nnodes * 100",
           "outputs": [{"output_type": "stream", "name": "stdout", "text": "300"}]},
          {"cell_type": "code", "metadata": {}, "outputs": [], "source": "nodes + 1"}]}
        """);
    String cell = ".code:nth-child(3) ";
    browser.reload();
    await(".status", "Saved");
    assertThat(visibleText()).contains("// Counts <b>votes").doesNotContain("* 100", "300");
    browser.click(".cm-content");
    for (int i = 0; i < 3; i++) {
      browser.pressWithShift("Enter");
    }
    await(LAST + ".number", "done");
    assertThat(visibleText()).contains("300").doesNotContain("* 100");

    browser.click(".folded > summary");
    browser.click(cell + ".cm-line:last-child");
    browser.type(" + 7");
    browser.pressWithControl("Enter");
    await(cell + ".outputs", "307");
    save();
    assertThat(served.file()).content().contains("* 100 + 7", "\"source_hidden\": true");
  }

  @Test
  @DisplayName("Shift+Enter scrolls to the cell that runs")
  void scrolls() throws Exception {
    Files.writeString(
        served.file(), ServedNotebook.TEXT.replace("int nodes", "\\n".repeat(200) + "int nodes"));
    browser.reload();
    await(".status", "Saved");
    browser.evaluate("document.querySelector('.cm-content').focus({ preventScroll: true })");
    browser.pressWithShift("Enter");
    browser.pressWithShift("Enter");
    await(LAST + ".outputs", "300");
    awaitInView(LAST + ".outputs");
    save();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A live picture moves, stays in view and in its cell, and leaves only its last frame")
  void livePicture() throws Exception {
    String show = """
        var cluster = dev.understudy.cluster.Cluster.local();
        display(dev.understudy.display.Display.live(cluster, "%s"));
        """;
    pasteInNewCell(show.formatted("Several cells"));
    browser.until("/at [1-9]/.test(document.querySelector('.outputs img')?.alt)");
    pasteInNewCell("\n".repeat(100) + "int later;");
    await(LAST + ".number", "done");
    awaitInView(".dock img");
    pasteInNewCell("cluster.close();");
    await(LAST + ".number", "done");
    browser.until("document.querySelector('.outputs .in-words')"); // only the last frame has it
    assertThat(browser.evaluate("document.querySelector('.dock').hidden"))
        .as("a picture that has ended covers no text")
        .isEqualTo(true);
    pasteInNewCell(
        show.formatted("One cell") + "cluster.close(); System.out.print(\"-\\n\".repeat(99));");
    await(LAST + ".number", "done");
    awaitInView(LAST + "img[alt^=One]");
    assertThat(browser.evaluate("document.querySelector('.dock').hidden")).isEqualTo(true);
    assertThat(browser.evaluate("document.querySelectorAll('.outputs img').length"))
        .isEqualTo(2);
    save();

    assertThat(Notebook.read(served.file()).codeCells())
        .extracting(cell -> cell.outputs().size())
        .containsExactly(0, 0, 1, 0, 0, 2);
    assertThat(served.file())
        .content()
        .contains("closed at")
        .doesNotContain("cluster at", "data-live");
  }

  @Test
  @DisplayName("An interrupt keeps the variables; a restart ends the JVM and forgets them")
  void interruptsAndRestarts() throws Exception {
    runInNewCell(
        "long pid = ProcessHandle.current().pid(); System.out.print(\"busy\"); for (;;) {}");
    await(LAST + ".outputs", "busy");
    press("", "Interrupt");
    await(LAST + ".number", "failed");
    assertThat(visibleText())
        .as("the cells above are not the cause")
        .doesNotContain("Run to here\"");
    runInNewCell("pid");
    await(LAST + ".number", "done");
    String pid = (String) browser.evaluate("document.querySelector('.value').innerText");
    ProcessHandle java = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    press("", "Restart");
    java.onExit().get();
    press(LAST, "Run");
    await(LAST + ".outputs", "cannot find symbol");
    await(LAST + ".outputs", "The cells above must run first");
    await("[role=log]", "Cell 4 failed.");
    save();
  }

  @Test
  @DisplayName("Scripts of a notebook do not run, and those of other files cannot read the token")
  void foreignScripts() throws Exception {
    browser.until("document.querySelector('img').complete");
    assertThat(browser.evaluate("window.ran")).isNull();
    Files.writeString(served.project().resolve("trace.html"), """
        <script>
          history.replaceState(null, '', '#e=1'); // as the viewer of traces does
          try { document.write('token: ' + localStorage.token); } catch { document.write('token: none'); }
        </script>
        """);
    browser.open(served.server().address().resolve("trace.html"));
    await("body", "token:");
    assertThat(browser.evaluate("document.body.innerText")).isEqualTo("token: none");
  }

  @Test
  @DisplayName("A document shows its pictures from other folders, which need the token too")
  void picturesOfDocuments() throws Exception {
    Path docs = Files.createDirectory(served.project().resolve("docs"));
    Files.writeString(docs.resolve("page.md"), "![far](../far.svg)");
    Files.writeString(
        docs.resolveSibling("far.svg"),
        "<svg xmlns='http://www.w3.org/2000/svg' width='7' height='7'/>");
    browser.open(served.server().address().resolve("docs/page.md"));
    browser.until("document.querySelector('[alt=far]')?.complete");
    assertThat(browser.evaluate("'' + document.querySelector('[alt=far]').naturalWidth"))
        .isEqualTo("7");
  }
}
