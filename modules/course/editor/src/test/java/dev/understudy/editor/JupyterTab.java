package dev.understudy.editor;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.launch.Program;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.jupyter.Jupyter;
import dev.understudy.notebook.jupyter.JupyterServer;
import dev.understudy.notebook.kernel.KernelSpec;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A notebook in the Jupyter on the path, which is set up as {@code ./lab} does it. */
final class JupyterTab implements AutoCloseable {
  private static final String CELLS = "[...document.querySelectorAll('.jp-Notebook .jp-Cell')]";
  private static final String ACTIVE = "document.querySelector('.jp-Cell.jp-mod-active')";

  private JupyterServer server;
  private Chromium browser;

  /** Opens one of a project's notebooks, in the program "lab" or "notebook". */
  Chromium open(String program, Path notebook) throws Exception {
    // The usual manager of extensions may ask the network for their versions.
    List<String> command = List.of("jupyter", program, "--LabApp.extension_manager=readonly");
    assumeTrue(
        System.getenv("UNDERSTUDY_JUPYTER_TESTS") != null
            || Program.of(command)
                .with("--version")
                .answer(Duration.ofMinutes(5))
                .isPresent(),
        "needs 'jupyter " + program + "' on the path");
    Path project = notebook.getParent().getParent();
    Path own = Files.createDirectories(project.resolve(".lab/tmp")).getParent();
    new KernelSpec(JavaCommand.ofThisJvm()).install(own.resolve("jupyter"));
    Jupyter jupyter = new Jupyter(command, program, program.equals("lab") ? "lab/tree" : "tree");
    server = JupyterServer.start(jupyter, project, own, notebook, freePort());
    if (!server.awaitReady()) {
      throw new IOException("Jupyter did not start: " + server.lastWords());
    }
    browser = new Chromium(own.resolve("browser"));
    browser.show(1280, 1000, "light");
    String page = "/" + jupyter.folders() + "/notebooks/" + notebook.getFileName();
    browser.open(server.address().resolve(page + "?" + server.address().getQuery()));
    awaitKernel();
    return browser;
  }

  /** Saves the notebook and loads the page again. */
  void reload() throws Exception {
    browser.pressWithControl("s");
    await(".jp-StatusBar-TextItem", "Saving completed");
    browser.reload();
    awaitKernel();
  }

  private void awaitKernel() throws Exception {
    await(".jp-Toolbar-kernelName", "Java"); // a notebook without a kernel is idle too
    browser.until("!document.querySelector('#jupyterlab-splash, .jp-NotebookPanel > .jp-Spinner')");
    awaitIdle();
  }

  /** Writes a notebook with one empty cell into a project. */
  static Path emptyNotebook(Path project, String name) throws IOException {
    Path file = Files.createDirectories(project.resolve("notebooks")).resolve(name + ".ipynb");
    return Files.writeString(file, """
        {"nbformat": 4, "nbformat_minor": 5,
         "metadata": {"kernelspec": {"name": "java", "display_name": "Java", "language": "java"}},
         "cells": [{"cell_type": "code", "id": "a", "metadata": {}, "source": "", "outputs": [],
                    "execution_count": null}]}""");
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  void awaitIdle() throws Exception {
    browser.until("document.querySelector('.jp-Notebook-ExecutionIndicator[data-status=idle]')");
  }

  /** Waits until Jupyter, which renders when it is idle, has rendered so many Markdown cells. */
  void awaitProse(long cells) throws Exception {
    browser.until(
        "document.querySelectorAll('.jp-MarkdownOutput > :first-child').length === " + cells);
  }

  /** Waits until an element has this text, and returns its whole text. */
  String await(String selector, String text) throws Exception {
    browser.until(find(selector, text));
    return (String) browser.evaluate(find(selector, text) + ".textContent");
  }

  /** Clicks the first element with this text, once nothing covers it. */
  void click(String selector, String text) throws Exception {
    browser.until("""
        ((it) => {
          it?.scrollIntoView({ block: 'nearest' });
          const { x, y, width, height } = it?.getBoundingClientRect() ?? new DOMRect();
          document.querySelector('[data-aim]')?.removeAttribute('data-aim');
          it?.setAttribute('data-aim', '');
          return it?.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        })(%s)""".formatted(find(selector, text)));
    browser.click("[data-aim]");
  }

  private static String find(String selector, String text) {
    return "[...document.querySelectorAll(%s)].find((it) => it.textContent.includes(%s))"
        .formatted(Json.encode(selector), Json.encode(text));
  }

  /** The selector of a cell, counted from 0. */
  static String cell(int index) {
    return ".jp-Cell[data-windowed-list-index='" + index + "'] ";
  }

  void select(int index) throws Exception {
    focus(cell(index));
    awaitActive(index);
  }

  /** Unlike a click, this cannot miss when an output above arrives and moves the cell. */
  private void focus(String selector) throws Exception {
    browser.until(
        "((it) => (it?.focus(), it === document.activeElement))(" + find(selector, "") + ")");
  }

  private void awaitActive(int index) throws Exception {
    browser.until(CELLS + "[" + index + "]?.matches('.jp-mod-active:focus-within')");
  }

  /** Presses Shift+Enter, and returns the index of the cell that then runs. */
  int advance() throws Exception {
    int index = (int) browser.evaluate(CELLS + ".indexOf(" + ACTIVE + ")");
    browser.pressWithShift("Enter");
    awaitActive(index + 1);
    return index;
  }

  /** Replaces the code of the last cell. */
  void write(String code) throws Exception {
    focus(".jp-Cell:last-child .cm-content");
    await(".jp-mod-editMode .jp-Cell.jp-mod-active:last-child", "");
    browser.pressWithControl("a");
    browser.paste(code);
  }

  /** Runs code in the last cell, and waits for this text in its outputs. */
  void run(String code, String expected) throws Exception {
    write(code);
    awaitEnd(advance(), expected);
  }

  /** Waits until a cell that had never run has ended with this text, and returns its outputs. */
  String awaitEnd(int index, String expected) throws Exception {
    browser.until("/\\d/.test(" + find(cell(index) + ".jp-InputPrompt", "") + ".textContent)");
    awaitIdle();
    return await(cell(index) + ".jp-OutputArea", expected);
  }

  /** Waits until the outputs of a cell have changed three times. */
  void awaitFrames(int index) throws Exception {
    for (int i = 0; i < 3; i++) {
      String html = htmlOfOutputs(index);
      browser.until(html + " !== " + Json.encode(browser.evaluate(html)));
    }
  }

  /** Waits until the HTML of a cell's outputs has these words. */
  void awaitHtml(int index, String words) throws Exception {
    browser.until(htmlOfOutputs(index) + "?.includes(" + Json.encode(words) + ")");
  }

  private static String htmlOfOutputs(int index) {
    return find(cell(index) + ".jp-OutputArea", "") + "?.innerHTML";
  }

  void choose(String menu, String item) throws Exception {
    click(".lm-MenuBar-item", menu);
    click(".lm-Menu-item:not(.lm-mod-disabled)", item);
  }

  /** True if the first paragraph of this Markdown cell can be read. */
  boolean showsProse(int index) throws Exception {
    String paragraph = find(cell(index) + ".jp-MarkdownOutput > p", "");
    browser.until(paragraph);
    return (boolean) browser.evaluate(paragraph + ".checkVisibility()");
  }

  /** Leaves a picture in {@code target/jupyter}, for a person to look at. */
  void photograph(String name) throws Exception {
    if (browser != null) {
      browser.photograph(Files.createDirectories(Path.of("target/jupyter")).resolve(name + ".png"));
    }
  }

  @Override
  public void close() {
    if (browser != null) {
      browser.close();
    }
    if (server != null) {
      server.end();
    }
  }
}
