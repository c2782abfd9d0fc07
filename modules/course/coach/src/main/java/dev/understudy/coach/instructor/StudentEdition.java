package dev.understudy.coach.instructor;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.launch.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The copy of the course for students: without solutions, mutants and answers. */
public final class StudentEdition {
  /** The parts of a project. Other files in its folder, such as submissions, are not copied. */
  public static final List<String> PARTS = List.of(
      ".binder",
      ".devcontainer",
      ".gitattributes",
      ".gitignore",
      ".mvn",
      "CHANGELOG.md",
      "CONTRIBUTING.md",
      "LICENSE",
      "README.md",
      "SECURITY.md",
      "THIRD-PARTY.txt", // in an archive
      "benchmarks",
      "bom",
      "dist",
      "docs",
      "exercises",
      "lab",
      "lab.cmd",
      "lib", // in an archive
      "modules",
      "mvnw",
      "mvnw.cmd",
      "notebooks",
      "pom.xml",
      "repository", // in an archive
      "starter");

  /** The answers, finished capstones and stores, and the tests that need answers or the instructor's notes. */
  private static final String ANSWERS = "exercises/[^/]+/(solution|mutants|yours)|exercises/src"
      + "|exercises/[^/]+/tests/(?!\\.gitkeep$|SampleTest\\.java$).+" // the instructor's own
      + "|starter/data[^/]*" // the orders of the teacher's own runs
      + "|notebooks/answers(\\.json)?|.*/(Schedules|\\w*PaymentCluster)Test\\.java"
      + "|modules/instruments/chaos/src/test/.*/store"; // its store passes six levels of P1

  /** Files that builds and tools create. */
  private static final Set<String> MADE =
      Set.of("target", "node_modules", "pages", ".ipynb_checkpoints", ".lab", ".git");

  private static final String NOTES = "docs/INSTRUCTOR.md";
  private static final String NO_NOTES = """
      # For instructors

      This is a student edition of the course: it has no solutions, and no notes on the questions that no test asks. The full
      edition has both.
      """;

  private StudentEdition() {}

  /**
   * Copies the project in {@code root} to a new folder, with the stubs of these exercises.
   *
   * @param isChosen whether to copy a file or a folder, by its path from the root with '/'
   */
  public static void copy(
      Path root, Predicate<String> isChosen, List<Exercise> exercises, Path target)
      throws IOException {
    for (String part : PARTS) {
      if (Files.exists(root.resolve(part))) {
        Files.createDirectories(target);
        Files.walkFileTree(root.resolve(part), new Copier(root, isChosen, target));
      }
    }
    for (Exercise exercise : exercises) {
      Path folder = target.resolve("exercises").resolve(exercise.id());
      write(folder.resolve(exercise.folder().relativize(exercise.stubFile())), exercise.stub());
      write(folder.resolve(exercise.folder().relativize(exercise.learnersFile())), exercise.stub());
    }
    write(target.resolve(NOTES), NO_NOTES);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** The page that replaces the notes has none of their sections. */
  private static void dropAnchorsOfNotes(Path page) throws IOException {
    String text = Files.readString(page, StandardCharsets.ISO_8859_1); // keeps any bytes
    String changed = text.replaceAll("(INSTRUCTOR\\.md)#[\\w-]+\\)", "$1)");
    if (!changed.equals(text)) {
      Files.delete(page); // it may be read-only
      Files.writeString(page, changed, StandardCharsets.ISO_8859_1);
    }
  }

  /** Copies the files for students. A symbolic link is copied as a link. */
  private static final class Copier extends SimpleFileVisitor<Path> {
    private final Path root;
    private final Predicate<String> isChosen;
    private final Path target;

    Copier(Path root, Predicate<String> isChosen, Path target) {
      this.root = root;
      this.isChosen = isChosen;
      this.target = target;
    }

    private boolean isLeftOut(Path path) {
      String name = root.relativize(path).toString().replace('\\', '/');
      return name.matches(ANSWERS)
          || !isChosen.test(name)
          || MADE.contains(path.getFileName().toString());
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
        throws IOException {
      if (isLeftOut(folder)) {
        return FileVisitResult.SKIP_SUBTREE;
      }
      Files.createDirectories(target.resolve(root.relativize(folder)));
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (!isLeftOut(file)) {
        PrivateFiles.objectionToPublishing(root, file).ifPresent(objection -> {
          throw new ExerciseException(objection);
        });
        Path copy = target.resolve(root.relativize(file));
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isRegularFile() && file.toString().endsWith(".md")) {
          dropAnchorsOfNotes(copy);
        }
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
