package dev.understudy.notebook.jupyter;

import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The project's own JupyterLab, in a Python environment in the private folder. */
final class OwnJupyter {
  private static final List<String> PIP_ARGUMENTS = List.of(
      "install",
      "--no-cache-dir",
      "--no-compile", // Python compiles what is really imported
      "--no-input",
      "--disable-pip-version-check",
      "--progress-bar=off",
      "--retries=1",
      "--timeout=15",
      "jupyterlab>=4.4,<5");
  private static final String PYTHON_IS_RECENT =
      "import sys, venv, ensurepip; sys.exit(sys.version_info < (3, 9))";
  private static final Duration SETUP_LIMIT = Duration.ofMinutes(20);

  private final Path folder;
  private final JupyterFolders folders;
  private final Consumer<String> progress;
  private volatile String complaint = "pip printed no error";
  private Process step; // the latest one; guarded by this
  private boolean isCancelled; // guarded by this

  OwnJupyter(Path privateFolder, JupyterFolders folders, Consumer<String> progress) {
    this.folder = privateFolder.resolve("venv");
    this.folders = folders;
    this.progress = progress;
  }

  boolean isComplete() {
    return Files.exists(completed()) && Files.exists(python());
  }

  /** A complete environment is never removed: the machine may only be busy, and offline. */
  void reportNoAnswer() {
    progress.accept(
        "the JupyterLab in " + folder
            + " did not answer. Try again; if that fails too, delete this folder, and ./lab fetches a new one");
  }

  /** The command that runs a module of the environment. */
  List<String> module(String name) {
    return List.of(python().toString(), "-m", name);
  }

  /** Creates the environment, or waits for another process that is creating it. Returns whether it is complete. */
  boolean fetch() throws InterruptedException {
    Optional<String> python = recentPython();
    if (python.isEmpty()) {
      return false;
    }
    Path lock = folder.resolveSibling("venv.lock"); // the system unlocks it, even after a crash
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (channel.tryLock() == null) {
        progress.accept("another lab is fetching JupyterLab; waiting for it...");
        channel.lock();
      }
      if (!isComplete()) {
        install(python.get());
      }
      return isComplete();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  synchronized void cancel() {
    isCancelled = true;
    if (step != null && !isComplete()) {
      Program.end(step);
      remove();
    }
  }

  private Optional<String> recentPython() throws InterruptedException {
    for (String python : List.of("python3", "python")) {
      Program question = folders.program(List.of(python, "-c", PYTHON_IS_RECENT));
      if (question.answer(Duration.ofMinutes(1)).isPresent()) {
        return Optional.of(python);
      }
    }
    return Optional.empty();
  }

  private void install(String python) throws IOException, InterruptedException {
    remove(); // incomplete, or its Python was uninstalled
    progress.accept("fetching JupyterLab into " + folder + ", once...");
    if (succeeds(folders.program(List.of(python, "-m", "venv", folder.toString())))
        && succeeds(folders.program(module("pip")).with(PIP_ARGUMENTS))) {
      Files.createFile(completed());
    } else {
      abandon();
    }
  }

  private synchronized void abandon() {
    progress.accept(
        "JupyterLab could not be fetched: " + (isCancelled ? "interrupted" : complaint));
    remove();
    step = null; // the folder may soon be that of another process
  }

  private boolean succeeds(Program program) throws IOException, InterruptedException {
    Process process;
    synchronized (this) {
      if (isCancelled) {
        return false;
      }
      Path temporary = Files.createDirectories(folder.resolve("tmp")); // deleted with the rest
      process = program.withVariables(Map.of("TMPDIR", temporary.toString())).start();
      step = process;
    }
    return Program.follow(process, SETUP_LIMIT, this::onLine) && process.exitValue() == 0;
  }

  private void onLine(String line) {
    if (line.startsWith("Installing collected packages")) {
      progress.accept("  JupyterLab: installing " + line.split(",").length + " packages...");
    } else if (line.toLowerCase(Locale.ROOT).startsWith("error")) {
      complaint = line;
    }
  }

  /** The file that marks a complete environment. */
  private Path completed() {
    return folder.resolve("completed-by-lab");
  }

  private Path python() {
    Path windows = folder.resolve("Scripts").resolve("python.exe");
    return Files.exists(windows) ? windows : folder.resolve("bin").resolve("python");
  }

  private synchronized void remove() {
    TemporaryFiles.delete(folder);
    if (Files.exists(folder)) {
      throw new IllegalStateException("cannot remove " + folder + ": remove it by hand");
    }
  }
}
