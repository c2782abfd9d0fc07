package dev.understudy.notebook.site;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a project that students read.
 *
 * @param root the folder of the project
 */
record Course(Path root) {
  static final String FRONT = "README.md";

  /** The files to include, without solutions, mutants, hints and answers. */
  private static final String PAGES =
      "notebooks/([^/]+\\.ipynb|README\\.md)|exercises/(p?\\d+-[^/]+/)?README\\.md|docs/.+\\.md";
  /** The guide for instructors. */
  private static final String NOTES = "docs/INSTRUCTOR.md";
  /** The heading of the table of lessons in the README. */
  private static final String TABLE = "\n## The course\n";

  /** The paths of the files in the project, separated by '/' and sorted by folder. */
  List<String> files() {
    return Stream.of("notebooks", "exercises", "docs")
        .flatMap(folder -> filesIn(folder, PAGES))
        .toList();
  }

  /** The paths of the files in a folder that match a pattern. */
  Stream<String> filesIn(String folder, String pattern) {
    if (!Files.isDirectory(root.resolve(folder))) {
      return Stream.of();
    }
    try (Stream<Path> walk = Files.walk(root.resolve(folder))) {
      List<String> names = walk.filter(Files::isRegularFile)
          .map(file -> root.relativize(file).toString().replace('\\', '/'))
          .filter(name -> name.matches(pattern) && !name.equals(NOTES))
          .sorted()
          .toList();
      return names.stream();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The HTML of a file. */
  String html(String file) {
    return file.endsWith(".ipynb")
        ? SafeHtml.ofNotebook(Notebook.read(root.resolve(file)))
        : SafeHtml.ofMarkdown(text(file));
  }

  /** The front page in Markdown, with an introduction and all lessons. */
  String front() {
    String readme = text(FRONT);
    String what = readme
        .lines()
        .dropWhile(line -> line.isBlank() || line.startsWith("#"))
        .takeWhile(line -> !line.isBlank())
        .collect(Collectors.joining(" "));
    return """
        # Understudy

        %s

        **To read**, open a notebook below: it shows what its code did in the last run. **To run it yourself** you need the project
        folder from your instructor and a JDK 17 or later:

        ```
        ./lab                       opens the notebooks, to run and to change
        ./lab watch                 leads through the exercises, and judges whenever you save
        ```

        %s

        ## To look things up

        %s
        """.formatted(
            what,
            readme.contains(TABLE) ? table(readme) : list("notebooks/.*|exercises/README\\.md"),
            list("docs/[^/]+"));
  }

  /** The table of the README without its last column, which names modules. */
  private static String table(String readme) {
    return readme
        .substring(readme.indexOf(TABLE) + TABLE.length())
        .lines()
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .map(row -> row.replaceFirst("[^|]*\\|$", ""))
        .collect(Collectors.joining("\n"));
  }

  /** Links to the pages of these files. */
  private String list(String which) {
    return files().stream()
        .filter(file -> file.matches(which))
        .map(file -> "- [" + Page.read(this, file).title() + "](<" + file + ">)")
        .collect(Collectors.joining("\n"));
  }

  /** @throws NotebookException if the file is not in UTF-8 */
  String text(String file) {
    try {
      return Files.readString(root.resolve(file)).replaceFirst("^\uFEFF", "").replace("\r\n", "\n");
    } catch (CharacterCodingException other) {
      throw new NotebookException(file + " is not in UTF-8: save it with that encoding", other);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
