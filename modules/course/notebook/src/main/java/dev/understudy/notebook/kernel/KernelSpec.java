package dev.understudy.notebook.kernel;

import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.PlainJson;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.NotebookException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How Jupyter starts this kernel. Its name is {@code java}, like that of IJava and JJava, so a
 * notebook opens in whichever of them is installed.
 *
 * @param command how to start the JVM; its class path is that of the cells, and must contain this
 *     module
 */
public record KernelSpec(JavaCommand command) {
  /** The name in {@code metadata.kernelspec.name} of notebooks. */
  public static final String NAME = "java";
  /** The name in menus. */
  public static final String DISPLAY_NAME =
      "Java"; // as in the notebooks, so that saving one does not change it

  private static final String SECOND_NAME = "understudy";

  /**
   * Writes {@code kernels/java/} to a data folder of Jupyter: one in {@code JUPYTER_PATH}, {@code
   * share/jupyter} of a Python environment, or {@link #userFolder()}. If another maker's kernel has
   * that name, it stays, and ours is written to {@code kernels/understudy/}.
   *
   * @return the new folder
   * @throws NotebookException if it cannot be written
   */
  public Path install(Path jupyterFolder) {
    return install(jupyterFolder, List.of());
  }

  /** The same, but it also hides no kernel in the other folders that Jupyter searches. */
  public Path installBesideOthers(Path jupyterFolder) {
    return install(jupyterFolder, searchedFolders(System.getenv()));
  }

  static List<Path> searchedFolders(Map<String, String> environment) {
    List<Path> folders = new ArrayList<>(
        List.of(userFolder(), Path.of("/usr/local/share/jupyter"), Path.of("/usr/share/jupyter")));
    folder(environment, "PROGRAMDATA").ifPresent(data -> folders.add(data.resolve("jupyter")));
    for (String python : List.of("VIRTUAL_ENV", "CONDA_PREFIX")) {
      folder(environment, python).ifPresent(prefix -> folders.add(prefix.resolve("share/jupyter")));
    }
    for (String entry : environment.getOrDefault("JUPYTER_PATH", "").split(File.pathSeparator)) {
      if (!entry.isBlank()) {
        folders.add(Path.of(entry));
      }
    }
    return folders;
  }

  Path install(Path jupyterFolder, List<Path> searched) {
    Path folder = jupyterFolder.toAbsolutePath().normalize().resolve("kernels").resolve(NAME);
    try {
      boolean isTaken = isOfAnotherMaker(folder);
      for (Path other : searched) {
        isTaken |= isOfAnotherMaker(other.resolve("kernels").resolve(NAME));
      }
      if (isTaken) {
        folder = folder.resolveSibling(SECOND_NAME);
      }
      if (isOfAnotherMaker(folder)) {
        throw new NotebookException("Other kernels are called " + NAME + " and " + SECOND_NAME
            + " in " + folder.getParent() + ": rename one, or install ours elsewhere");
      }
      Path arguments = folder.resolve("java.args");
      Files.createDirectories(folder);
      command.writeArguments(arguments);
      TemporaryFiles.replace(folder.resolve("kernel.json"), json(arguments));
    } catch (IOException failure) {
      throw new NotebookException(
          "Cannot write the kernelspec to " + folder + " (" + failure + ")", failure);
    }
    return folder;
  }

  private static boolean isOfAnotherMaker(Path folder) throws IOException {
    Path file = folder.resolve("kernel.json");
    return Files.exists(file)
        && !Files.readString(file, StandardCharsets.ISO_8859_1)
            .contains(KernelMain.class.getName());
  }

  /** Jupyter's data folder of the current user. */
  public static Path userFolder() {
    return userFolder(
        System.getenv(), System.getProperty("os.name"), Path.of(System.getProperty("user.home")));
  }

  /** Finds that folder by the rules of {@code jupyter --data-dir}. */
  static Path userFolder(Map<String, String> environment, String system, Path javaHome) {
    Optional<Path> chosen = folder(environment, "JUPYTER_DATA_DIR");
    if (chosen.isPresent()) {
      return chosen.get();
    }
    Path home = folder(environment, "HOME").orElse(javaHome);
    if (system.startsWith("Windows")) {
      return folder(environment, "APPDATA").orElse(home).resolve("jupyter");
    }
    if (system.startsWith("Mac")) {
      return home.resolve("Library").resolve("Jupyter");
    }
    return folder(environment, "XDG_DATA_HOME")
        .orElse(home.resolve(".local").resolve("share"))
        .resolve("jupyter");
  }

  private static Optional<Path> folder(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name))
        .filter(one -> !one.isBlank())
        .map(Path::of);
  }

  private String json(Path arguments) throws IOException {
    ObjectNode spec = PlainJson.MAPPER.createObjectNode();
    ArrayNode argv = spec.putArray("argv");
    command.line(arguments, KernelMain.class.getName()).forEach(argv::add);
    argv.add("{connection_file}");
    String shown = arguments.getParent().endsWith(NAME) ? DISPLAY_NAME : "Java (Understudy)";
    spec.put("display_name", shown).put("language", "java").put("interrupt_mode", "message");
    return PlainJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(spec) + "\n";
  }
}
