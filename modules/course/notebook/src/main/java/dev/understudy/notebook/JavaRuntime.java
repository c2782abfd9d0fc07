package dev.understudy.notebook;

import java.util.Optional;

/**
 * Checks whether this Java can run notebooks. The class does not use {@code jdk.jshell}, so it also
 * works on a runtime without that module, if no other class of this package is loaded before.
 */
public final class JavaRuntime {
  private JavaRuntime() {}

  /** The reason why cells cannot run here, in one line; empty if they can. */
  public static Optional<String> whyCellsCannotRun() {
    if (ModuleLayer.boot().findModule("jdk.jshell").isPresent()) {
      return Optional.empty();
    }
    return Optional.of("The Java in " + System.getProperty("java.home") + " (version "
        + Runtime.version().feature()
        + ") has no module jdk.jshell: notebooks need a full JDK, 25 or later, not a JRE. Install one and point"
        + " JAVA_HOME at it.");
  }

  /**
   * Does nothing if cells can run here.
   *
   * @throws NotebookException with the reason if they cannot
   */
  public static void requireJShell() {
    whyCellsCannotRun().ifPresent(reason -> {
      throw new NotebookException(reason);
    });
  }
}
