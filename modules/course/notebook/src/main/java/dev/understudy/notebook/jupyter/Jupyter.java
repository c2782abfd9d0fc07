package dev.understudy.notebook.jupyter;

import java.nio.file.Path;
import java.util.List;

/**
 * A working Jupyter installation.
 *
 * @param command the command line that starts it
 * @param name its name and version
 * @param folders the path of its file browser: {@code lab/tree}, or {@code tree} in the classic
 *     notebook
 */
public record Jupyter(List<String> command, String name, String folders) {
  public Jupyter {
    command = List.copyOf(command);
  }

  /**
   * The page to open first: the first notebook in JupyterLab, which lists the others next to it,
   * else the list of notebooks.
   */
  String start(Path first) {
    return folders + "/notebooks" + (folders.startsWith("lab/") ? "/" + first.getFileName() : "");
  }
}
