package dev.understudy.notebook.site;

import dev.understudy.launch.internal.Hashes;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of a site. It lists its files, so that replacing it never deletes files of others. */
public final class SiteFolder {
  /** The list of all written files with their hashes, in the format of {@code sha256sum}. */
  private SiteFolder() {}

  /**
   * Writes the files, and their list. Each command names its list differently, so that none replaces
   * the folder of another.
   */
  public static void write(Map<String, byte[]> files, Path folder, String listName)
      throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
    Files.writeString(folder.resolve(listName), list(files.keySet(), folder));
  }

  /** The text of the list, for files that are already in the folder. */
  public static String list(Iterable<String> names, Path folder) throws IOException {
    StringBuilder list = new StringBuilder();
    for (String name : names) {
      list.append(line(name, Files.readAllBytes(folder.resolve(name))));
    }
    return list.toString();
  }

  /** Refuses a folder with files that were not written by an earlier run, or were changed since. */
  public static void refuseFilesOfOthers(Path folder, String listName) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    if (!Files.isDirectory(folder)) {
      throw new NotebookException(folder + " is a file: give a new or an empty folder");
    }
    Path list = folder.resolve(listName);
    String ours = Files.isRegularFile(list) ? Files.readString(list) : "";
    try (Stream<Path> inside = Files.walk(folder)) {
      Optional<String> other = inside
          .filter(path -> !Files.isDirectory(path))
          .map(file -> folder.relativize(file).toString().replace('\\', '/'))
          .filter(name -> !name.equals(listName) && !isListed(folder, name, ours))
          .findFirst();
      if (other.isPresent()) {
        throw new NotebookException(
            folder + " has a file that is not from an earlier run, or was changed" + " since: "
                + other.get() + "; give a new or an empty folder");
      }
    }
  }

  private static boolean isListed(Path folder, String name, String list) {
    try {
      return list.contains("  " + name + "\n")
          && list.contains(line(name, Files.readAllBytes(folder.resolve(name))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String line(String name, byte[] content) {
    return HexFormat.of().formatHex(Hashes.sha256().digest(content)) + "  " + name + "\n";
  }
}
