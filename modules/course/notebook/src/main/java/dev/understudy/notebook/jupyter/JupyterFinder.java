package dev.understudy.notebook.jupyter;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds a Jupyter that really works, because a broken one may be on the path. */
public final class JupyterFinder {
  /** A generous limit, because the first start compiles many Python modules. */
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);

  private static final String VERSION = "(?s)(?:.*\\s)?(\\d+\\.\\d+[^\\s]*)\\s*";

  /** The exit code that tells the script not to let the command try again. */
  private static final int NONE_TO_BE_HAD = 3;

  private final JupyterFolders folders;
  private final OwnJupyter own;

  /** A finder that writes only below this folder, and reports the progress of a fetch. */
  public JupyterFinder(Path privateFolder, Consumer<String> progress) {
    folders = new JupyterFolders(privateFolder);
    own = new OwnJupyter(privateFolder, folders, progress);
  }

  /** Fetches JupyterLab into the private folder that the argument names, unless there is a Jupyter. */
  public static void main(String[] arguments) throws InterruptedException {
    JupyterFinder finder = new JupyterFinder(Path.of(arguments[0]), System.err::println);
    Runtime.getRuntime().addShutdownHook(new Thread(finder::cancel));
    System.exit(finder.findOrFetch().isPresent() ? 0 : NONE_TO_BE_HAD);
  }

  /** An installed Jupyter. The project's own is preferred, because it was tested with this project. */
  public Optional<Jupyter> find() throws InterruptedException {
    Optional<Jupyter> found = ofTheProject();
    return found.isPresent() ? found : onPath();
  }

  /** An installed Jupyter, or else a new one; empty without Python or a package index. */
  public Optional<Jupyter> findOrFetch() throws InterruptedException {
    Optional<Jupyter> found = find();
    if (found.isEmpty() && (own.isComplete() || own.fetch())) {
      found = ofTheProject();
      if (found.isEmpty()) {
        own.reportNoAnswer();
      }
    }
    return found;
  }

  /** Ends a fetch, and removes what it has written. Any thread may call this. */
  public void cancel() {
    own.cancel();
  }

  private Optional<Jupyter> ofTheProject() throws InterruptedException {
    return own.isComplete()
        ? answering("JupyterLab", "lab/tree", own.module("jupyterlab"))
        : Optional.empty();
  }

  /** The Jupyter on the path; JupyterLab is preferred to the classic notebook. */
  private Optional<Jupyter> onPath() throws InterruptedException {
    Optional<Jupyter> lab = answering("JupyterLab", "lab/tree", List.of("jupyter", "lab"));
    return lab.isPresent()
        ? lab
        : answering("Jupyter Notebook", "tree", List.of("jupyter", "notebook"));
  }

  /** The Jupyter that this command starts, if it answers. */
  private Optional<Jupyter> answering(String name, String page, List<String> command)
      throws InterruptedException {
    return folders
        .program(command)
        .with("--version")
        .answer(ANSWER_LIMIT)
        .filter(answer -> answer.matches(VERSION))
        .map(answer -> new Jupyter(command, name + " " + answer.replaceFirst(VERSION, "$1"), page));
  }
}
