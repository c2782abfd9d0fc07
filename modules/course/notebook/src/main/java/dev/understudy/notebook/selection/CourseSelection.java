package dev.understudy.notebook.selection;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.notebook.NotebookException;
import dev.understudy.notebook.site.LinkedFiles;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Which of our notebooks and exercises a course lacks, and what its teacher adds. A caller copies the
 * files that it {@link #keeps}, and has it {@link #complete} the copy.
 */
public final class CourseSelection {
  private static final String PAGE = ".*\\.(md|ipynb)";
  private static final String FOR_SITE =
      "(README|starter/README|CHANGELOG|CONTRIBUTING|SECURITY)\\.md|(docs|notebooks|exercises|modules|benchmarks)/.*"
          + "\\.(md|ipynb|json|(?i:svg|png|jpe?g|gif))";
  private static final String NOT_FOR_SITE =
      "(.*/)?(\\..*|target|node_modules|src)|docs/INSTRUCTOR\\.md"
          + "|notebooks/answers.*|exercises/[^/]+/(solution|mutants|hints|yours|tests)";

  private static final String FOR_CONTRIBUTORS =
      "CONTRIBUTING\\.md|benchmarks/README\\.md|docs/(ARCHITECTURE\\.md|RELEASING\\.md|adr/.*)";

  private final Path root;
  private final LeftOut leftOut;
  private final Set<String> unused = new TreeSet<>(); // decks, pictures and questions
  private final Map<String, Path> own = new TreeMap<>();

  /**
   * Selects from the course in {@code root}.
   *
   * @param notebooks the names of the files that are left out
   * @param exercises the names of the folders that are left out
   */
  public CourseSelection(Path root, List<String> notebooks, List<String> exercises)
      throws IOException {
    this.root = root;
    this.leftOut = new LeftOut(notebooks, exercises);
    Path folder = root.resolve("notebooks");
    for (String notebook : notebooks) {
      unused.addAll(companionsOf(folder.resolve(notebook)));
    }
    for (String notebook : OwnFolder.namesIn(folder, "[^/]+\\.ipynb")) {
      if (!unused.isEmpty() && !notebooks.contains(notebook)) {
        companionsOf(folder.resolve(notebook)).forEach(unused::remove);
      }
    }
  }

  /** The questions and the deck of a notebook, and the pictures of both. */
  private List<String> companionsOf(Path notebook) throws IOException {
    List<Path> pages = new ArrayList<>(List.of(notebook));
    Path slides = notebook.resolveSibling("slides");
    OwnFolder.namesIn(slides, "[^/]+\\.md").stream()
        .filter(deck -> PageText.isDeckOf(deck, notebook.getFileName().toString()))
        .forEach(deck -> pages.add(slides.resolve(deck)));
    List<Path> files = new ArrayList<>(pages);
    PageText.questionsOf(notebook).forEach(name -> files.add(notebook.resolveSibling(name)));
    for (Path page : pages) {
      PageText.linksOf(page).stream()
          .map(link -> page.resolveSibling(link).normalize())
          .filter(file -> file.startsWith(slides))
          .forEach(files::add);
    }
    return files.stream().map(file -> name(root, file)).toList();
  }

  /**
   * Adds a teacher's folder, with these exercises in it.
   *
   * @param tell gets a line that names what stays behind
   * @throws NotebookException if a file of theirs would replace one of ours, is private or is missing
   */
  public void add(Path folder, List<Path> exercises, Consumer<String> tell) throws IOException {
    OwnFolder theirs = new OwnFolder(folder, exercises);
    for (Map.Entry<String, Path> file : theirs.files().entrySet()) {
      String name = file.getKey();
      if (!name.startsWith("docs/") && keeps(name) && Files.exists(root.resolve(name))) {
        throw new NotebookException(file.getValue() + " would replace " + name
            + " of the course: rename it, or leave ours out with --chapters");
      }
    }
    own.putAll(theirs.files());
    if (!theirs.strays().isEmpty()) {
      tell.accept("not handed out, from " + folder + ": " + String.join(", ", theirs.strays()));
    }
  }

  /** True if the course has this file or folder of ours, whose path is written with '/'. */
  public boolean keeps(String path) {
    return !(path.matches("(notebooks|exercises)/.*") && leftOut.isAt(path))
        && !unused.contains(path)
        && !own.containsKey(path);
  }

  /** True if it is our whole course, and nothing else. */
  public boolean isWhole() {
    return own.isEmpty() && leftOut.notebooks().isEmpty() && leftOut.exercises().isEmpty();
  }

  /** Writes all that a site is made from into an empty folder. */
  public void writePages(Path copy) throws IOException {
    for (String name : namesIn(root, FOR_SITE, NOT_FOR_SITE)) {
      if (isOnSite(name)) {
        publish(name, copy);
      }
    }
    complete(copy);
    for (String page : namesIn(copy, PAGE, NOT_FOR_SITE)) {
      for (String link : PageText.linksOf(copy.resolve(page))) {
        String name = name(copy, copy.resolve(page).resolveSibling(link).normalize());
        if (isOnSite(name)
            && !Files.exists(copy.resolve(name))
            && LinkedFiles.isPublic(root, name)) {
          publish(name, copy);
        }
      }
    }
  }

  /** A site with a selection of chapters is for one class, which needs no pages for contributors. */
  private boolean isOnSite(String path) {
    return keeps(path) && (leftOut.notebooks().isEmpty() || !path.matches(FOR_CONTRIBUTORS));
  }

  private void publish(String name, Path copy) throws IOException {
    PrivateFiles.objectionToPublishing(root, root.resolve(name)).ifPresent(objection -> {
      throw new NotebookException(objection);
    });
    if (name.matches(PAGE)) {
      PageText.checkEncoding(root.resolve(name));
    }
    write(copy.resolve(name), Files.readAllBytes(root.resolve(name)));
  }

  /** Adds the teacher's files to a copy, lists them, and rewrites the pages that name what is gone. */
  public void complete(Path copy) throws IOException {
    if (isWhole()) {
      return;
    }
    for (Map.Entry<String, Path> file : own.entrySet()) {
      write(copy.resolve(file.getKey()), Files.readAllBytes(file.getValue()));
    }
    // One that the teacher's has replaced under the same name is still there.
    LeftOut gone = new LeftOut(
        leftOut.notebooks().stream()
            .filter(it -> !own.containsKey("notebooks/" + it))
            .toList(),
        leftOut.exercises().stream()
            .filter(it -> !own.containsKey("exercises/" + it + "/exercise.json"))
            .toList());
    Listings listings = new Listings(copy);
    listings.remove(leftOut.exercises());
    for (String name : own.keySet()) {
      listings.add(name);
    }
    Rewriting rewriting = new Rewriting(copy, gone);
    for (String page : namesIn(copy, PAGE, "(.*/)?(src|lib|repository)")) {
      PageText.edit(copy.resolve(page), text -> rewriting.of(page, own.containsKey(page), text));
    }
  }

  /** Turns each link of the teacher's to a file that students lack into text, and tells of it. */
  public void unlinkMissing(Path copy, Consumer<String> tell) throws IOException {
    for (String name : own.keySet().stream().filter(file -> file.matches(PAGE)).toList()) {
      Path page = copy.resolve(name);
      Set<String> missing = new TreeSet<>();
      for (String link : PageText.linksOf(page)) {
        Path target = page.resolveSibling(link).normalize();
        if (!target.startsWith(copy) || !Files.exists(target)) {
          missing.add(link);
          tell.accept(own.get(name) + ": students have no " + link + ", so its link is plain text");
        }
      }
      PageText.edit(
          page,
          text -> PageText.unlink(text, missing::contains, "")
              .replaceAll("(INSTRUCTOR\\.md)#[\\w-]+\\)", "$1)")); // their page has no sections
    }
  }

  private static void write(Path file, byte[] bytes) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private static String name(Path top, Path file) {
    return top.relativize(file).toString().replace('\\', '/');
  }

  /** The files below a folder that match. It does not enter the folders that it skips. */
  private static List<String> namesIn(Path top, String wanted, String skipped) throws IOException {
    List<String> names = new ArrayList<>();
    Files.walkFileTree(top, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return name(top, folder).matches(skipped)
            ? FileVisitResult.SKIP_SUBTREE
            : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        String name = name(top, file);
        if (name.matches(wanted) && !name.matches(skipped) && Files.isRegularFile(file)) {
          names.add(name);
        }
        return FileVisitResult.CONTINUE;
      }
    });
    return names;
  }
}
