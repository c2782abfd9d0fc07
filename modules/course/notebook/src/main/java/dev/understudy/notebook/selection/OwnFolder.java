package dev.understudy.notebook.selection;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files in a teacher's folder that students get. They are chosen by what students need, so that a
 * file of any other name stays with the teacher. So does a symbolic link, which may lead anywhere.
 */
final class OwnFolder {
  private static final String OF_EXERCISE =
      "README\\.md|exercise\\.json|hints/[^/]+\\.md|(suite|given|parts)/.+\\.java";
  private static final String PICTURE =
      "(?!(solution|mutants|answers)/).+\\.(?i:svg|png|jpe?g|gif)";
  private static final String EXPECTED_TO_STAY =
      "\\..*|solution|mutants|answers|yours|stub|tests|target|pom\\.xml";

  private final Path folder;
  private final Map<String, Path> files = new TreeMap<>();

  /** @throws NotebookException if a notebook lacks its questions, or if a file is private */
  OwnFolder(Path folder, List<Path> exercises) throws IOException {
    this.folder = folder;
    for (Path exercise : exercises) {
      take(exercise, "exercises/" + exercise.getFileName(), OF_EXERCISE);
      takePictures(exercise, "exercises/" + exercise.getFileName());
    }
    takeNotebooks(folder.resolve("notebooks"));
    if (Files.isRegularFile(folder.resolve("docs/FRONT.md"), LinkOption.NOFOLLOW_LINKS)) {
      files.put("docs/FRONT.md", folder.resolve("docs/FRONT.md"));
    }
    if (files.isEmpty()) {
      throw new NotebookException(folder + " has nothing to hand out: put exercises into its folder"
          + " exercises, and notebooks into its folder notebooks");
    }
    PrivateFiles.objectionToPublishing(folder, List.copyOf(files.values())).ifPresent(objection -> {
      throw new NotebookException(objection);
    });
    for (Map.Entry<String, Path> file : files.entrySet()) {
      if (!file.getKey().startsWith("notebooks/data/")) {
        PageText.checkEncoding(file.getValue());
      }
    }
  }

  /** By their paths in the course. */
  Map<String, Path> files() {
    return files;
  }

  /** The files and folders that stay behind, other than solutions and the like. */
  List<String> strays() throws IOException {
    return straysIn(folder);
  }

  private List<String> straysIn(Path parent) throws IOException {
    List<String> strays = new ArrayList<>();
    try (Stream<Path> children = Files.list(parent)) {
      for (Path child : children.sorted().toList()) {
        boolean isTaken = files.values().stream().anyMatch(file -> file.startsWith(child));
        if (isTaken && Files.isDirectory(child)) {
          strays.addAll(straysIn(child));
        } else if (!isTaken && !child.getFileName().toString().matches(EXPECTED_TO_STAY)) {
          strays.add(folder.relativize(child).toString());
        }
      }
    }
    return strays;
  }

  private void takeNotebooks(Path notebooks) throws IOException {
    take(notebooks, "notebooks", "data/.+");
    List<String> names = namesIn(notebooks, "[^/]+\\.ipynb");
    for (String name : names) {
      files.put("notebooks/" + name, notebooks.resolve(name));
      for (String questions : PageText.questionsOf(notebooks.resolve(name))) {
        if (!namesIn(notebooks, "questions/.+").contains(questions)) {
          throw new NotebookException(
              notebooks.resolve(questions) + " is missing: " + name + " asks its questions");
        }
        files.put("notebooks/" + questions, notebooks.resolve(questions));
      }
    }
    for (String deck : namesIn(notebooks.resolve("slides"), "[^/]+\\.md")) {
      if (names.stream().anyMatch(name -> PageText.isDeckOf(deck, name))) {
        files.put("notebooks/slides/" + deck, notebooks.resolve("slides/" + deck));
      }
    }
    takePictures(notebooks, "notebooks");
  }

  private void take(Path from, String to, String pattern) throws IOException {
    namesIn(from, pattern).forEach(name -> files.put(to + "/" + name, from.resolve(name)));
  }

  /** Takes the pictures that the pages in this folder show. */
  private void takePictures(Path from, String to) throws IOException {
    List<Path> shown = new ArrayList<>();
    for (Path page : files.values()) {
      if (page.startsWith(from) && page.toString().matches(".*\\.(md|ipynb)")) {
        PageText.linksOf(page)
            .forEach(link -> shown.add(page.resolveSibling(link).normalize()));
      }
    }
    namesIn(from, PICTURE).stream()
        .filter(name -> shown.contains(from.resolve(name)))
        .forEach(name -> files.put(to + "/" + name, from.resolve(name)));
  }

  /** The paths of the files below a folder that match, and are not hidden. */
  static List<String> namesIn(Path parent, String pattern) throws IOException {
    try (Stream<Path> all = Files.isDirectory(parent) ? Files.walk(parent) : Stream.of()) {
      return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> parent.relativize(file).toString().replace('\\', '/'))
          .filter(name -> name.matches(pattern) && !name.matches("(.*/)?\\..*"))
          .sorted()
          .toList();
    }
  }
}
