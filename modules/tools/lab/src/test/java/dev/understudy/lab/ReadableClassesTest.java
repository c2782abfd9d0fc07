package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testlog.OurFiles;

/**
 * What students read uses no package named {@code internal}. They read the exercises' stubs and
 * solutions, and these classes of a lesson: the scenarios, and those that its "Start here", its
 * README, a notebook or an exercise names.
 */
@Tag("checks")
class ReadableClassesTest {
  private static final Path ROOT = Path.of("../../..");

  /** The folders of {@code modules} that have no lessons. */
  private static final Set<String> MACHINERY =
      Set.of("engine", "instruments", "library", "course", "tools", "test-log");

  private static final Pattern INTERNAL =
      Pattern.compile("(dev\\.understudy\\.[a-z.]*\\binternal\\.[a-z.]*[A-Z*]\\w*)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern START_HERE = Pattern.compile("(?s)Start here:(.*?)\\.\\s");
  private static final Pattern WORD = Pattern.compile("\\b([A-Z]\\w+)");
  private static final Pattern IN_BACKTICKS = Pattern.compile("`([A-Z]\\w+)");
  private static final Pattern IMPORT =
      Pattern.compile("(dev\\.understudy(?:\\.[a-z]+)+\\.[\\w*]+)");

  @TempDir
  Path made;

  @Test
  @DisplayName("No class that students read imports or names an internal one")
  void noInternals() {
    assertThat(readByStudents(ROOT))
        .extracting(Source::name)
        .contains("RaftNode", "LogReplica", "Operator", "ElectionScenarios", "RetrySafely");
    assertThat(problems(ROOT))
        .as("use cluster.protocol, or leave this work to a helper that no page names")
        .isEmpty();
  }

  @Test
  @DisplayName("Each way to send a student to a class is noticed, and machinery is left alone")
  void isNoticed() throws IOException {
    String toy = "modules/any/toy/";
    String sources = toy + "src/main/java/dev/understudy/toy/";
    String body =
        "package dev.understudy.toy;\npublic class X { dev.understudy.toy.internal.Gear gear; }";
    for (String name : List.of(
        "Door",
        "Listed",
        "Printed",
        "Quoted",
        "Imported",
        "ToyScenarios",
        "scenario/Actor",
        "Hidden")) {
      write(sources + name + ".java", body);
    }
    write(sources + "package-info.java", "/** Start here: {@link Door}. Not {@link Hidden}. */");
    write(toy + "README.md", "Read `Listed`. Hidden costs are low.");
    write("notebooks/a.ipynb", "import dev.understudy.toy.*; Display.source(Printed.class)");
    write("exercises/a/README.md", "Compare `Quoted.run`. Hidden tests follow.");
    write("exercises/a/yours/Stub.java", "import dev.understudy.toy.Imported;");
    write("exercises/a/solution/Solved.java", body);
    write("exercises/a/suite/Trial.java", body);
    write("modules/engine/core/src/main/java/Quiet.java", body);
    write("modules/engine/core/README.md", "Read `Quiet`.");
    assertThat(problems(made))
        .allMatch(problem -> problem.endsWith(" uses dev.understudy.toy.internal.Gear"))
        .map(problem -> problem.substring(0, problem.indexOf(' ')))
        .containsExactlyInAnyOrder(
            "Door", "Listed", "Printed", "Quoted", "Imported", "ToyScenarios", "Actor", "Solved");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(made.resolve(name).getParent());
    Files.writeString(made.resolve(name), text);
  }

  private static List<String> problems(Path root) {
    return readByStudents(root).stream()
        .flatMap(source ->
            found(INTERNAL, source.text()).stream().map(used -> source.name() + " uses " + used))
        .sorted()
        .toList();
  }

  private record Source(Path file, String text, String packageName) {
    static Source of(Path file) {
      try {
        String text = Files.readString(file);
        return new Source(file, text, String.join("", found(PACKAGE, text)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    String name() {
      return file.getFileName().toString().replace(".java", "");
    }

    boolean isPublic() {
      return text.contains("\npublic ");
    }

    boolean isScenario() {
      return name().endsWith("Scenarios") || file.getParent().endsWith("scenario");
    }
  }

  /** The classes to which a notebook or a file of an exercise may refer. */
  private record Page(Set<String> imports, Set<String> words, Set<String> inBackticks) {
    static Page of(String text) {
      return new Page(found(IMPORT, text), found(WORD, text), found(IN_BACKTICKS, text));
    }

    /** Without an import, a name counts only if it can mean no other class. */
    boolean names(Source type, boolean isUnique) {
      String name = type.name();
      return imports.contains(type.packageName() + "." + name)
          || (imports.contains(type.packageName() + ".*")
              && type.isPublic()
              && words.contains(name))
          || (isUnique && inBackticks.contains(name));
    }
  }

  private static List<Source> readByStudents(Path root) {
    List<Path> exercises = files(root.resolve("exercises"), ".*\\.(java|md)").stream()
        .filter(file -> !isBelow(root.relativize(file), "suite"))
        .filter(ReadableClassesTest::isOurs)
        .toList();
    List<Page> pages = Stream.concat(
            exercises.stream(), files(root.resolve("notebooks"), ".*\\.ipynb").stream())
        .filter(ReadableClassesTest::isOurs)
        .map(file -> Page.of(Source.of(file).text()))
        .toList();
    List<Path> modules = modules(root);
    Map<Path, Long> namesakes = modules.stream()
        .flatMap(module -> mainFiles(module).stream())
        .collect(Collectors.groupingBy(Path::getFileName, Collectors.counting()));
    List<Source> read = new ArrayList<>();
    exercises.stream()
        .filter(file -> file.toString().endsWith(".java"))
        .forEach(file -> read.add(Source.of(file)));
    for (Path module : modules) {
      if (!MACHINERY.contains(module.getParent().getFileName().toString())) {
        read.addAll(readIn(module, pages, namesakes));
      }
    }
    return read;
  }

  private static List<Source> readIn(Path lesson, List<Page> pages, Map<Path, Long> namesakes) {
    List<Source> sources = mainFiles(lesson).stream().map(Source::of).toList();
    String doors = sources.stream()
        .filter(source -> source.name().equals("package-info"))
        .flatMap(source -> found(START_HERE, source.text()).stream())
        .collect(Collectors.joining(" "));
    String readme = Optional.of(lesson.resolve("README.md"))
        .filter(Files::exists)
        .map(file -> Source.of(file).text())
        .orElse("");
    Set<String> startHere = found(WORD, doors);
    Page ownPage = Page.of(readme);
    List<Source> read = new ArrayList<>();
    for (Source source : sources) {
      boolean isUnique = namesakes.get(source.file().getFileName()) == 1;
      if (source.isScenario()
          || startHere.contains(source.name())
          || ownPage.names(source, true)
          || pages.stream().anyMatch(page -> page.names(source, isUnique))) {
        read.add(source);
      }
    }
    return read;
  }

  private static List<Path> modules(Path root) {
    Path folder = root.resolve("modules");
    try (Stream<Path> all = Files.walk(folder, 2)) {
      return all.filter(path -> folder.relativize(path).getNameCount() == 2)
          .filter(path -> Files.isDirectory(path.resolve("src/main")))
          .filter(ReadableClassesTest::isOurs)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> mainFiles(Path module) {
    return files(module.resolve("src/main"), ".*\\.java");
  }

  private static List<Path> files(Path folder, String names) {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.getFileName().toString().matches(names)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** False for what a teacher has added to the course. */
  private static boolean isOurs(Path file) {
    return !file.startsWith(ROOT) || OurFiles.has(file);
  }

  private static boolean isBelow(Path file, String folder) {
    return List.of(file.toString().split("[/\\\\]")).contains(folder);
  }

  private static Set<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toSet());
  }
}
