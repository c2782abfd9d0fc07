package dev.understudy.notebook.selection;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The lists of notebooks and exercises: two tables, and the Maven project for an IDE.
 *
 * @param copy the folder of a course that is being written
 */
record Listings(Path copy) {
  private static final String PROJECT = "exercises/pom.xml";
  private static final Pattern EARLIER =
      Pattern.compile("\\]\\((?:[^)]*/(\\d\\d[a-z]?)-[^/)]+\\.ipynb|\\.\\./(\\d\\d)-)");
  private static final String MODULE = """
      <?xml version="1.0" encoding="UTF-8"?>
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>dev.understudy.exercises</groupId>
          <artifactId>exercises</artifactId>
          <version>1</version>
        </parent>
        <artifactId>%s</artifactId>
      </project>
      """;

  /** Takes exercises out of the Maven project. */
  void remove(List<String> exercises) throws IOException {
    for (String id : exercises) {
      edit(PROJECT, pom -> pom.replace("    <module>" + id + "</module>\n", ""));
    }
  }

  /** Lists this file of the copy, if it is a notebook or the description of an exercise. */
  void add(String name) throws IOException {
    Path file = copy.resolve(name);
    if (name.matches("notebooks/[^/]+\\.ipynb")) {
      addNotebook(file);
    } else if (name.matches("exercises/[^/]+/exercise\\.json")) {
      addExercise(
          file.getParent(), EditedJson.read(file, NotebookException::new).tree());
    }
  }

  private void addNotebook(Path file) throws IOException {
    String name = file.getFileName().toString();
    String title = Notebook.read(file).cells().stream()
        .filter(NotebookCell::isMarkdown)
        .flatMap(cell -> cell.source().lines())
        .filter(line -> line.startsWith("# "))
        .map(line -> line.substring(2))
        .findFirst()
        .orElse(name);
    edit("notebooks/README.md", page -> withRow(page, name, "", PageText.link(title, name)));
  }

  private void addExercise(Path folder, JsonNode facts) throws IOException {
    String id = folder.getFileName().toString();
    Path task = folder.resolve("README.md");
    String page = id + (Files.exists(task) ? "/README.md" : "");
    String link = PageText.link(LeftOut.key(id) + " " + facts.path("title").asString(""), page);
    String after = Files.exists(task) ? after(PageText.of(task)) : "";
    edit(
        "exercises/README.md",
        list -> withRow(list, page, link, facts.path("minutes").asString(""), after));
    if (Files.exists(copy.resolve(PROJECT))) {
      edit(
          PROJECT,
          pom -> pom.replace("  </modules>", "    <module>" + id + "</module>\n  </modules>"));
      Files.writeString(folder.resolve("pom.xml"), MODULE.formatted(id));
    }
  }

  /** The labels of the chapters and exercises that the paragraph below the title links to. */
  private static String after(String task) {
    return Stream.of(task.split("\n{2,}"))
        .skip(1)
        .limit(1)
        .flatMap(paragraph -> EARLIER.matcher(paragraph).results())
        .map(link -> link.group(1) == null ? "E" + link.group(2) : "N" + link.group(1))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** A file that replaces ours under the same name has a row already. */
  private static String withRow(String page, String file, String... cells) {
    return page.contains("](" + file + ")") ? page : Tables.withRow(page, cells);
  }

  private void edit(String name, UnaryOperator<String> change) throws IOException {
    if (Files.exists(copy.resolve(name))) {
      PageText.edit(copy.resolve(name), change);
    }
  }
}
