package dev.understudy.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import testlog.OurFiles;

/** The modules that a student is sent to read. */
final class LessonFolders {
  static final Path MODULES = Path.of("../..");

  private LessonFolders() {}

  /** Every concept and extension, and the studies that have a page. A teacher's own are left out. */
  static List<Path> all() throws IOException {
    try (Stream<Path> folders = Files.walk(MODULES, 2)) {
      return folders
          .filter(folder -> Files.exists(folder.resolve("pom.xml")) && isLesson(folder))
          .filter(OurFiles::has)
          .sorted()
          .toList();
    }
  }

  static Path named(String name) throws IOException {
    return all().stream().filter(folder -> folder.endsWith(name)).findFirst().orElseThrow();
  }

  private static boolean isLesson(Path module) {
    Path layer = module.getParent();
    return layer.endsWith("concepts")
        || layer.endsWith("extensions")
        || (layer.endsWith("studies") && Files.exists(module.resolve("README.md")));
  }
}
