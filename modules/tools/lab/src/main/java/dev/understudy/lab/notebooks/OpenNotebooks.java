package dev.understudy.lab.notebooks;

import dev.understudy.editor.NotebookEditor;
import dev.understudy.lab.cli.Browser;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.LabJava;
import dev.understudy.lab.cli.Ports;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.notebook.JavaRuntime;
import dev.understudy.notebook.PageServer;
import dev.understudy.notebook.jupyter.Jupyter;
import dev.understudy.notebook.jupyter.JupyterFinder;
import dev.understudy.notebook.jupyter.JupyterServer;
import dev.understudy.notebook.kernel.KernelSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Opens the notebooks in the best way available on this machine. */
public final class OpenNotebooks {
  private static final String HOW_TO_GET_JUPYTER =
      "To get it, install Python 3.9 or later with venv and pip"
          + " (Debian: apt install python3-venv) and start ./lab again while there is a network,"
          + " or install a Jupyter yourself (Debian: apt install jupyter-notebook).";

  private final Project project;
  private final Console console;
  private final Interruption interruption;

  public OpenNotebooks(Project project, Console console, Interruption interruption) {
    this.project = project;
    this.console = console;
    this.interruption = interruption;
  }

  /** Serves all notebooks, and shows the one named, until they are closed; returns the exit code. */
  public int call(OpenOptions options, List<String> names) throws InterruptedException {
    boolean isRequired = options.isJupyterRequired();
    int port = Ports.choose(options.port());
    JavaRuntime.requireJShell();
    NotebookFiles files = new NotebookFiles(project.notebooks());
    List<Path> notebooks = files.all();
    String page = files.toOpen(names);
    Optional<Jupyter> jupyter = options.isEmbedded() ? Optional.empty() : findJupyter();
    if (jupyter.isPresent()) {
      Optional<Integer> status = serve(jupyter.get(), page, port, options);
      if (status.isPresent()) {
        return status.get();
      }
    } else if (isRequired) {
      throw new WrongInput("there is no Jupyter. " + HOW_TO_GET_JUPYTER);
    }
    return servePages(notebooks, page, port, options);
  }

  private int servePages(List<Path> notebooks, String page, int port, OpenOptions options)
      throws InterruptedException {
    NotebookEditor editor = new NotebookEditor(notebooks, LabJava.of(project));
    CountDownLatch ended = new CountDownLatch(1);
    Interruption.Duty duty = interruption.duty(ended::countDown);
    try (PageServer server = PageServer.start(notebooks, port, project.root(), editor)) {
      console.tell(
          "showing the notebooks as pages, to edit and run without Jupyter; Ctrl-C ends it");
      show(server.withToken(page.isEmpty() ? "/" : page + ".html"), options);
      ended.await();
      return Exit.INTERRUPTED;
    } finally {
      duty.done();
    }
  }

  private Optional<Jupyter> findJupyter() throws InterruptedException {
    if (Boolean.getBoolean("understudy.no.jupyter")) {
      return Optional.empty(); // the script has just tried, during the build
    }
    project.privateFolder("tmp");
    JupyterFinder finder = new JupyterFinder(project.privateFolder(), console::tell);
    Interruption.Duty duty = interruption.duty(finder::cancel);
    try {
      Optional<Jupyter> found = finder.findOrFetch();
      if (found.isEmpty()) {
        interruption.check();
      }
      return found;
    } finally {
      duty.done();
    }
  }

  /**
   * Serves the notebooks with this Jupyter. Returns empty if it does not start and is not required.
   */
  private Optional<Integer> serve(Jupyter jupyter, String page, int port, OpenOptions options)
      throws InterruptedException {
    // At every start, because it contains absolute paths.
    new KernelSpec(LabJava.of(project)).install(project.privateFolder("jupyter"));
    Path first = new NotebookFiles(project.notebooks()).all().get(0);
    JupyterServer server;
    try {
      server = JupyterServer.start(jupyter, project.root(), project.privateFolder(), first, port);
    } catch (IOException failure) {
      throw new WrongInput(jupyter.name() + " does not start: " + failure.getMessage());
    }
    Interruption.Duty duty = interruption.duty(server::end);
    try {
      if (server.awaitReady()) {
        console.tell(jupyter.name() + "; Ctrl-C ends it");
        String usual = server.address().toString();
        String named = usual.replaceFirst("/notebooks[^?]*", "/notebooks/" + page + ".ipynb");
        show(URI.create(page.isEmpty() ? usual : named), options);
        boolean isWell = server.awaitEnd();
        interruption.check();
        if (!isWell) {
          console.tell(jupyter.name() + " ended: " + server.lastWords());
        }
        return Optional.of(isWell ? Exit.HOLDS : Exit.DOES_NOT_HOLD);
      }
      interruption.check();
      String complaint = jupyter.name() + " does not start: " + server.lastWords();
      server.end();
      if (options.isJupyterRequired()) {
        throw new WrongInput(complaint);
      }
      console.tell(complaint);
      return Optional.empty();
    } finally {
      duty.done();
    }
  }

  private void show(URI address, OpenOptions options) {
    console.answer(address.toString());
    if (options.isBrowserWanted()) {
      Browser.open(address);
    }
  }
}
