package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.Notebook;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page of a notebook loses no edit and no output, and keeps each where the reader left it. */
@Tag("browser")
@Timeout(600)
class KeptWorkBrowserTest {
  private static final String LAST = ".code:last-child ";
  private static final String PREDICTION = """
      {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"language": "java"}},
       "cells": [
        {"cell_type": "markdown", "metadata": {}, "source": "**Predict.** How many?"},
        {"cell_type": "code", "metadata": {}, "source": "3 * 100",
         "outputs": [{"output_type": "stream", "name": "stdout", "text": "300"}]}]}
      """;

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
  void serve(@TempDir Path folder) throws Exception {
    served = ServedNotebook.in(folder);
  }

  private void open(String notebook) throws Exception {
    Files.writeString(served.file(), notebook);
    browser.open(served.page());
    await(".status", "Saved");
  }

  private static void await(String selector, String text) throws Exception {
    browser.until("document.querySelector('" + selector + "')?.innerText.includes('" + text + "')");
  }

  private static String textOf(String selector) throws Exception {
    return (String) browser.evaluate("document.querySelector('" + selector + "').innerText");
  }

  private static void runInNewCell(String code) throws Exception {
    browser.click(LAST + "[name^=Add]");
    browser.paste(code);
    browser.pressWithShift("Enter");
  }

  private static void append(String code) throws Exception {
    browser.click(LAST + ".cm-content");
    browser.type(code);
  }

  private static void save() throws Exception {
    browser.pressWithControl("s");
    await(".status", "Saved");
  }

  /** Returns when the browser has noticed the end of the old server, as it has before a person can act. */
  private void restartServer() throws Exception {
    browser.evaluate("""
        new Promise((resolve) => {
          window.witness = new WebSocket(`ws://${location.host}/api/presence?notebook=votes.ipynb&token=${localStorage.token}`);
          witness.onopen = () => resolve();
        })""");
    served.close();
    browser.until("witness.readyState === WebSocket.CLOSED");
    served = served.again();
  }

  /** Runs the last cell, and returns why that is refused. */
  private static String refusalOfRun() throws Exception {
    browser.click(LAST + "[name=Run]");
    browser.until("document.querySelector('[role=alert]').innerText");
    return textOf("[role=alert]");
  }

  @Test
  @DisplayName("A file that changed is kept, and the download has what the page has at the click")
  void download(@TempDir Path downloads) throws Exception {
    open(ServedNotebook.TEXT);
    Files.writeString(served.file(), PREDICTION);
    append(" + 1");
    browser.pressWithControl("s");
    await(".problem a", "Download");
    append(" + 2");
    browser.download(".problem a", downloads);
    assertThat(downloads.resolve("votes.ipynb")).content().contains("nodes * 100 + 1 + 2");
    assertThat(served.file()).hasContent(PREDICTION);
  }

  @Test
  @DisplayName("A run without the server, or with an old token, says so and keeps the output")
  void runThatIsRefused() throws Exception {
    open(PREDICTION);
    browser.click(".answer > summary");
    served.close();
    String withoutServer = refusalOfRun();
    assertThat(textOf(".outputs")).contains("300");
    assertThat(withoutServer).contains("does not answer");

    served = served.again();
    assertThat(refusalOfRun()).contains("new address");
    assertThat(textOf(".outputs")).contains("300");
    assertThat(textOf(".status")).isEqualTo("Saved");
  }

  @Test
  @DisplayName("After a restart of the server, its new address brings the unsaved work back")
  void newAddress() throws Exception {
    open(ServedNotebook.TEXT);
    runInNewCell("6 * 7");
    await(LAST + ".number", "done");
    restartServer();
    browser.open(served.page());
    browser.until("document.querySelector('.status')");
    assertThat(textOf("main")).contains("6 * 7", "42");
    assertThat(textOf(".status")).isEqualTo("Not saved");
    save();
    assertThat(served.file()).content().contains("6 * 7", "\"42\"");
    assertThat(textOf(".restored")).isEmpty();

    append(" + 1");
    browser.reload();
    browser.until("document.querySelector('.status')");
    assertThat(textOf("main")).as("a reload drops edits").doesNotContain("+ 1");
  }

  @Test
  @DisplayName("An edit that the reader has left behind does not come back after a restart")
  void discarded() throws Exception {
    open(ServedNotebook.TEXT);
    append(" + 1");
    Files.writeString(served.project().resolve("README.md"), "A page without scripts.");
    browser.open(served.page().resolve("README.md"));
    Files.writeString(served.file(), PREDICTION);
    served.close();
    served = served.again();
    browser.open(served.page());
    browser.until("document.querySelector('.status')");
    assertThat(textOf("main")).contains("How many?").doesNotContain("+ 1");
    assertThat(textOf(".status")).isEqualTo("Saved");
  }

  @Test
  @DisplayName("A draft opens in its own notebook, says what it is, and can be dropped for good")
  void draft() throws Exception {
    open(ServedNotebook.TEXT);
    append(" + 1");
    restartServer();
    Files.writeString(served.file(), PREDICTION);
    browser.reload();
    assertThat(textOf("body")).contains("Paste the whole address").doesNotContain("{");
    browser.openAndBeSentOn(served.server().withToken("/"));
    await(".status", "Not saved");
    assertThat(textOf("main")).contains("nodes * 100 + 1");
    assertThat(textOf(".restored")).contains("not the saved file", "has changed since");

    browser.follow(".restored button");
    await(".status", "Saved");
    assertThat(textOf("body")).contains("How many?").doesNotContain("+ 1", "not the saved file");
  }

  @Test
  @DisplayName("A prediction keeps its fold through a save and a restart during its run")
  void predictionThatIsCutOff() throws Exception {
    open(PREDICTION.replace("3 * 100", "new java.util.concurrent.Semaphore(0).acquire();"));
    browser.click("[name=Run]");
    await(".status", "Running");
    browser.pressWithControl("s");
    browser.click("[name=Restart]");
    await(".number", "not run");
    assertThat(textOf(".outputs")).contains("Show the answer").doesNotContain("300");
    save();
    assertThat(Notebook.read(served.file()).codeCells().getFirst().answersPrediction())
        .isTrue();
  }

  @Test
  @DisplayName("A value stays with the cell that displayed it, also if that cell has failed")
  void displayedValue() throws Exception {
    open(ServedNotebook.TEXT);
    runInNewCell("var id = display(\"early\"); throw new IllegalStateException();");
    await(LAST + ".number", "failed");
    runInNewCell("updateDisplay(id, \"late\"); display(\"own\");");
    await(LAST + ".number", "done");
    save();
    assertThat(textOf(".code:nth-last-child(2) .outputs")).contains("late");
    assertThat(Notebook.read(served.file()).codeCells())
        .extracting(cell -> cell.outputs().size())
        .containsExactly(0, 0, 2, 1);
  }

  @Test
  @DisplayName("The output of a cell that the reader has added is no answer to a prediction")
  void addedCell() throws Exception {
    open(PREDICTION);
    runInNewCell("6 * 7");
    await(LAST + ".number", "done");
    save();
    browser.reload();
    await(".status", "Saved");
    assertThat(textOf("main")).contains("42").doesNotContain("300");
  }
}
