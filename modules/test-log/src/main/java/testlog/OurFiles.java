package testlog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells the course's own files from those that a teacher has put next to them, which our tests of form
 * skip. A notebook, exercise, page or module is ours if the README of its folder lists it.
 */
public final class OurFiles {
  private static final List<String> FOLDERS = List.of(
      ".binder", ".ci", ".devcontainer", ".github", ".mvn", "benchmarks", "bom", "dist", "starter");
  private static final List<String> PAGES =
      List.of("CHANGELOG.md", "CONTRIBUTING.md", "README.md", "SECURITY.md");

  private OurFiles() {}

  /** True if this file or folder of the project in which the tests run is ours. */
  public static boolean has(Path file) {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("mvnw"))) {
      root = root.getParent();
    }
    return has(root, root.relativize(file.toAbsolutePath().normalize()).toString());
  }

  static boolean has(Path root, String file) {
    String[] names = file.split("[/\\\\]", -1);
    if (names.length == 1) {
      return !file.endsWith(".md") || PAGES.contains(file);
    }
    String name = names[1];
    return switch (names[0]) {
      case "notebooks" ->
        names.length == 2
            ? name.equals("README.md") || lists(root, "notebooks", "(" + name + ")")
            : name.equals("images") || hasNotebook(root, names[2].replaceFirst("[-.].*", ""));
      case "exercises" ->
        name.matches("README\\.md|.*pom\\.xml|src") || lists(root, "exercises", "(" + name + "/");
      case "docs" -> name.matches("README\\.md|images") || lists(root, "docs", "(" + name);
      case "modules" ->
        names.length == 2
            || name.equals("test-log")
            || names[2].equals("pom.xml")
            || lists(root, "modules", "`" + names[2] + "`");
      default -> FOLDERS.contains(names[0]);
    };
  }

  /** A deck, its drawings and its questions begin with the number of their notebook. */
  private static boolean hasNotebook(Path root, String number) {
    return lists(root, "notebooks", "(" + number + "-")
        || lists(root, "notebooks", "(" + number + ".");
  }

  private static boolean lists(Path root, String folder, String entry) {
    try {
      return Files.readString(root.resolve(folder).resolve("README.md")).contains(entry);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
