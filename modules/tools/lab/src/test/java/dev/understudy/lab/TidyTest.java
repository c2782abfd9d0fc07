package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import testlog.OurFiles;

/**
 * The habits of this project, checked on its own text: tests without sleeps,
 * small classes, documents that name only what exists. Each check first proves on a made-up text
 * that it can fail.
 */
@Tag("checks")
class TidyTest {
  static final Path ROOT = root();

  private static final Set<String> NOT_OURS = Set.of(
      ".git",
      "target",
      ".lab",
      ".idea",
      ".vscode",
      ".settings",
      "node_modules",
      "pages",
      ".venv",
      ".ipynb_checkpoints");

  /** What a learner writes: notebooks, classes, and notes next to an exercise. */
  private static final String LEARNERS =
      "notebooks(?!/README\\.md).*|exercises/[^/]+/((yours|tests)/.*|(?!README)[^/]+\\.md)";

  /** Texts of others, and texts whose subject is what is refused here. */
  private static final Set<String> NOT_CHECKED = Set.of(
      "mvnw",
      "mvnw.cmd",
      "LICENSE",
      "TidyTest.java",
      "ArchitectureTest.java",
      "NotebookLintTest.java",
      "careless.ipynb");

  private static final Pattern TEXT =
      Pattern.compile(".*\\.(java|md|xml|properties|svg|ipynb|json|jsonl|sh|cmd|html|css|txt|yml)"
          + "|(.*/)?(lab|run|LICENSE|\\.git\\w+)");

  private static final int MOST_LINES_OF_A_CLASS = 600;
  private static final int MOST_LINES_OF_A_FUNCTION = 60;

  /** Every text file of ours, by its path from the root with '/' between the names. */
  private static final Map<String, String> FILES = read();

  private static final Map<String, String> MAIN_SOURCES =
      only("modules/.*/src/main/(java|server)/.*\\.java");
  private static final Map<String, String> TEST_SOURCES =
      only("modules/.*/src/test/java/.*\\.java");
  static final Map<String, String> DOCUMENTS = only(".*\\.md");

  // --- sources
  // ------------------------------------------------------------------------------------

  @Test
  @DisplayName("No test sleeps or looks at the real clock, but those named RealTimeTest")
  void testsDoNotSleep() {
    assertThat(realTime("ATest.java", "Thread.sleep(1);")).hasSize(1);
    assertThat(realTime("ATest.java", "x = System.nanoTime() - System.currentTimeMillis();"))
        .containsExactly("ATest.java:1 has System.nanoTime");
    assertThat(realTime("ARealTimeTest.java", "Thread.sleep(1);")).isEmpty();
    assertTidy(TEST_SOURCES, TidyTest::realTime);
  }

  private static List<String> realTime(String path, String text) {
    // The package shop is a user's code, whose calls of these methods the agent has to redirect.
    return path.endsWith("RealTimeTest.java") || path.contains("/sockets/src/test/java/shop/")
        ? List.of()
        : finds(
            Pattern.compile("Thread\\.sleep|System\\.nanoTime|System\\.currentTimeMillis"),
            path,
            text);
  }

  @Test
  @DisplayName("A test that looks at the whole JVM, or alters it, has it for itself")
  void wholeJvm() {
    assertThat(wholeJvm("ATest.java", "int many = Thread.getAllStackTraces().size();"))
        .containsExactly("ATest.java:1 has getAllStackTraces");
    assertThat(wholeJvm("ATest.java", "System.setOut(none);")).hasSize(1);
    assertThat(wholeJvm("ATest.java", "@Isolated(\"why\")\nSystem.setOut(none);"))
        .isEmpty();
    assertTidy(TEST_SOURCES, TidyTest::wholeJvm);
  }

  private static List<String> wholeJvm(String path, String text) {
    // A listener of the session runs before the first test begins.
    return text.contains("@Isolated") || text.contains("implements LauncherSessionListener")
        ? List.of()
        : finds(
            Pattern.compile(
                "getAllStackTraces|ThreadMXBean|current\\(\\)\\.(children|descendants)\\("
                    + "|System\\.(set(In|Out|Err|Property)|clearProperty)\\("),
            path,
            text);
  }

  @Test
  @DisplayName("A class is read in one sitting, a function without scrolling")
  void size() {
    assertThat(tooLong("A.java", "int x;\n".repeat(601)))
        .containsExactly("A.java has 601 lines, more than 600");
    assertThat(tooLong("A.java", "int x;\n".repeat(600))).isEmpty();
    String body = "  void x(\n      int y) {\n" + "    y++;\n".repeat(58) + "  }\n";
    assertThat(longFunctions("A.java", "final class A {\n" + body + "}\n"))
        .containsExactly("A.java:2 begins a function of 61 lines, more than 60");
    assertThat(longFunctions("A.java", body.replaceFirst("    y\\+\\+;\n", ""))).isEmpty();
    assertThat(longFunctions("A.java", body.replace("void x(", "class X {"))).isEmpty();
    assertTidy(MAIN_SOURCES, TidyTest::tooLong);
    assertTidy(MAIN_SOURCES, TidyTest::longFunctions);
  }

  private static List<String> tooLong(String path, String text) {
    long lines = text.lines().count();
    return lines <= MOST_LINES_OF_A_CLASS
        ? List.of()
        : List.of(path + " has " + lines + " lines, more than " + MOST_LINES_OF_A_CLASS);
  }

  /** Trusts the formatter: a block begins at the last line that is indented as its end is. */
  private static List<String> longFunctions(String path, String text) {
    List<String> lines = text.lines().toList();
    List<String> problems = new ArrayList<>();
    for (int end = 0; end < lines.size(); end++) {
      String indent = lines.get(end).equals("  }") ? "  " : "    ";
      if (!lines.get(end).equals(indent + "}")) {
        continue;
      }
      int begin = end - 1;
      while (begin > 0 && !lines.get(begin).matches(indent + "[^ }].*")) {
        begin--;
      }
      int length = end - begin + 1;
      boolean isType = Pattern.compile("\\b(class|record|interface|enum|new)\\b")
          .matcher(lines.get(begin))
          .find();
      if (length > MOST_LINES_OF_A_FUNCTION && !isType) {
        problems.add("%s:%d begins a function of %d lines, more than %d"
            .formatted(path, begin + 1, length, MOST_LINES_OF_A_FUNCTION));
      }
    }
    return problems;
  }

  @Test
  @DisplayName("A new public class has a name of its own, so that imports with * do not collide")
  void ownNames() {
    String shared = FILES.get("modules/tools/lab/src/test/resources/shared-names.txt");
    assertThat(collisions(List.of("a.Report", "b.Report", "b.Toy"), "a.Report\n"))
        .containsExactly("b.Report");
    List<String> types = MAIN_SOURCES.entrySet().stream()
        .filter(file -> !file.getKey().matches(".*/(lab|internal)/.*")) // no user imports these
        .filter(file -> file.getValue().contains("\npublic "))
        .map(file -> file.getKey().replaceAll(".*/understudy/|\\.java", "").replace('/', '.'))
        .toList();
    assertThat(collisions(types, shared)).as("give these another name").isEmpty();
  }

  private static List<String> collisions(List<String> types, String shared) {
    List<String> older = shared.lines().toList();
    return types.stream()
        .filter(type -> !older.contains(type))
        .filter(type -> types.stream()
                .filter(other -> other.endsWith(type.substring(type.lastIndexOf('.'))))
                .count()
            > 1)
        .toList();
  }

  @Test
  @DisplayName("No file knows the machine on which it was written")
  void machines() {
    Pattern pattern = Pattern.compile(
        "(?<![\\w.:/~-])/(home|root|Users|work|mnt)/\\w+|\\b[A-Z]:\\\\{1,2}(Users|Program|dev|work)");
    assertThat(finds(pattern, "a.md", "see /home/me/x")).hasSize(1);
    assertThat(finds(pattern, "a.md", "C:\\Users\\me")).hasSize(1);
    assertThat(finds(pattern, "a.md", "https://example.org/home/page, docs/work/x"))
        .isEmpty();
    assertTidy(only(".*"), (path, text) -> finds(pattern, path, text));
  }

  // --- documents
  // ----------------------------------------------------------------------------------

  @Test
  @DisplayName("Each example in the README and on testing and nodes is a piece of a test that runs")
  void examples() {
    String test = "class A {\n  int x;\n\n    x++;\n}\n";
    assertThat(unindented(test)).contains(unindented("int x;\n\n  x++;\n"));
    assertThat(unindented(test)).doesNotContain(unindented("int x;\n\n  x--;\n"));

    List<String> tests =
        only("(modules|\\.ci)/.*/src/test/java/.*|starter/src/.*").values().stream()
            .map(TidyTest::unindented)
            .toList();
    for (String page : List.of("README.md", "docs/TESTING.md", "docs/NODES.md")) {
      assertThat(javaIn(page).map(TidyTest::unindented))
          .isNotEmpty()
          .allMatch(example -> tests.stream().anyMatch(source -> source.contains(example)));
    }
  }

  @Test
  @DisplayName("Each program of the library's page is a whole file of the consumer project")
  void programs() {
    assertThat(Stream.of("docs/LIBRARY.md", "docs/TYPES.md").flatMap(TidyTest::javaIn))
        .isNotEmpty()
        .isSubsetOf(only("\\.ci/consumer/.*").values());
  }

  @Test
  @DisplayName(
      "Each row of the library's table of changes has a test, and its third release is real")
  void changes() {
    String page = FILES.get("docs/TYPES.md");
    String table = page.substring(page.indexOf("| To | Write |")).split("\n\n", -1)[0];
    String tests = String.join("", only(".*/DoubtsTest\\.java").values());
    assertThat(table.lines().skip(2))
        .hasSizeGreaterThan(4)
        .allSatisfy(row ->
            assertThat(tests).contains("\"To" + row.split("\\|", -1)[1].stripTrailing() + ":"));
    assertThat(unindented(FILES.get(".ci/consumer/src/main/java/third/Stock.java")))
        .contains(unindented(
            page.substring(page.indexOf("## Writing an upgrade")).split("```\n", -1)[1]));
  }

  private static Stream<String> javaIn(String document) {
    return matches("(?s)```java\n(.*?)```", FILES.get(document)).map(match -> match.group(1));
  }

  private static String unindented(String code) {
    return code.replaceAll("(?m)^ +", "");
  }

  @Test
  @DisplayName("The BOM has every module that others can use")
  void bom() {
    List<String> managed = matches(
            "<artifactId>understudy-([\\w-]+)</artifactId>\\s*<version>", FILES.get("bom/pom.xml"))
        .map(match -> match.group(1))
        .toList();
    List<String> usable = modules(FILES.get("pom.xml")).stream()
        .filter(module -> !module.equals("lab"))
        .toList();
    assertThat(managed).containsExactlyInAnyOrderElementsOf(usable);
  }

  @Test
  @DisplayName("The main code of a module uses only modules of its own folder and of those below")
  void folders() {
    List<String> upwards = List.of(
        "engine", "instruments", "concepts", "extensions", "studies", "library", "course", "tools");
    Map<String, String> poms = only("modules/[^/]+/[^/]+/pom\\.xml");
    Map<String, Integer> heights = new TreeMap<>();
    poms.keySet().stream()
        .map(path -> path.split("/"))
        .forEach(path -> heights.put(path[2], upwards.indexOf(path[1])));
    assertThat(heights).doesNotContainValue(-1);
    String uses = "<dependency><artifactId>understudy-zoo</artifactId>%s</dependency>";
    String embedded = "modules/library/embedded/pom.xml";
    assertThat(usesAbove(heights, embedded, uses.formatted("")))
        .containsExactly(embedded + " uses zoo");
    assertThat(usesAbove(heights, embedded, uses.formatted("<scope>test</scope>")))
        .isEmpty();
    assertTidy(poms, (path, pom) -> usesAbove(heights, path, pom));
  }

  private static List<String> usesAbove(Map<String, Integer> heights, String path, String pom) {
    return matches("(?s)<dependency>.*?</dependency>", pom)
        .map(MatchResult::group)
        .filter(dependency -> !dependency.contains("<scope>test</scope>"))
        .flatMap(dependency -> matches("<artifactId>understudy-([\\w-]+)", dependency))
        .map(used -> used.group(1))
        .filter(used -> heights.get(used) > heights.get(path.split("/")[2]))
        .map(used -> path + " uses " + used)
        .toList();
  }

  private static List<String> modules(String pom) {
    return matches("<module>modules/[\\w-]+/([\\w-]+)</module>", pom)
        .map(m -> m.group(1))
        .toList();
  }

  /** Names of classes of others that documents may use. */
  private static final Set<String> FOREIGN = Set.of(
      "JsonAlias",
      "JsonCreator",
      "Nested",
      "JsonIgnore",
      "JsonDeserialize",
      "JsonInclude",
      "JsonNaming",
      "JsonSerialize",
      "JsonTypeInfo",
      "Multi", // Multi-Release, in a manifest
      "JsonProperty",
      "Vertx",
      "Future",
      "Origin");

  @Test
  @DisplayName("A document names only classes and members that exist")
  void names() {
    Map<String, String> types =
        types(List.of("class World {\n  void fromSeed() {}\n  record Part(int x) {}\n}"));
    assertThat(types).containsOnlyKeys("World", "Part");
    assertThat(unknownNames(
            types, "A.md", "`World.fromSeed(1)`, `Part`, `Vertx.vertx()`, `lab`, Wurld"))
        .isEmpty();
    assertThat(unknownNames(types, "A.md", "the `Wurld` in\n`Part`, and ends in `PaperTest`"))
        .containsExactly(
            "A.md:1 names Wurld, which does not exist",
            "A.md:2 names PaperTest, which does not exist");
    assertThat(unknownNames(types, "A.md", "`World.fromSaid`"))
        .containsExactly("A.md:1 names World.fromSaid, which does not exist");
    Map<String, String> ours = types(FILES.entrySet().stream()
        .filter(file -> file.getKey().endsWith(".java"))
        .map(Map.Entry::getValue)
        .toList());
    assertTidy(DOCUMENTS, (path, text) -> unknownNames(ours, path, text));
  }

  private static boolean isOfTheJdk(String name) {
    return Stream.of(
            "lang",
            "math",
            "time",
            "util",
            "util.function",
            "util.concurrent",
            "util.concurrent.locks")
        .anyMatch(
            part -> Class.forName(Object.class.getModule(), "java." + part + "." + name) != null);
  }

  /** The name of each type, and the text of the files that declare one of that name. */
  private static Map<String, String> types(Iterable<String> sources) {
    Map<String, String> types = new TreeMap<>();
    for (String source : sources) {
      matches("(?:class|interface|record|enum) ([A-Z]\\w*)", source)
          .forEach(match -> types.merge(match.group(1), source, String::concat));
    }
    return types;
  }

  /** A name in back-ticks; the common end of several names ({@code …ScenarioTest}) is one too. */
  private static List<String> unknownNames(Map<String, String> types, String path, String text) {
    return lines(
        path,
        text,
        line -> matches("`@?([A-Z][a-z]\\w*)(?:\\.([a-z]\\w*))?[^`/]*`", line)
            .filter(match -> !FOREIGN.contains(match.group(1)) && !isOfTheJdk(match.group(1)))
            .filter(match -> types.entrySet().stream()
                .filter(type -> type.getKey().endsWith(match.group(1)))
                .noneMatch(type -> match.group(2) == null
                    || Pattern.compile("\\b" + match.group(2) + "\\b")
                        .matcher(type.getValue())
                        .find()))
            .map(match -> match.group(1) + (match.group(2) == null ? "" : "." + match.group(2)))
            .map(name -> "names " + name + ", which does not exist")
            .findFirst());
  }

  // --- reading
  // ------------------------------------------------------------------------------------

  private static void assertTidy(
      Map<String, String> files, BiFunction<String, String, List<String>> check) {
    assertThat(files).isNotEmpty();
    assertThat(files.entrySet().stream()
            .flatMap(file -> check.apply(file.getKey(), file.getValue()).stream()))
        .isEmpty();
  }

  private static List<String> finds(Pattern pattern, String path, String text) {
    return lines(
        path,
        text,
        line -> pattern.matcher(line).results().findFirst().map(m -> "has " + m.group()));
  }

  private interface LineCheck {
    Optional<String> problem(String line);
  }

  private static List<String> lines(String path, String text, LineCheck check) {
    List<String> problems = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String where = path + ":" + (i + 1) + " ";
      check.problem(lines.get(i)).ifPresent(problem -> problems.add(where + problem));
    }
    return problems;
  }

  private static Stream<MatchResult> matches(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    return matcher.results();
  }

  static Map<String, String> only(String path) {
    Map<String, String> files = new TreeMap<>();
    FILES.forEach((name, text) -> {
      String simpleName = name.substring(name.lastIndexOf('/') + 1);
      if (name.matches(path) && !NOT_CHECKED.contains(simpleName) && !name.matches(LEARNERS)) {
        files.put(name, text);
      }
    });
    return files;
  }

  private static Path root() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.exists(folder.resolve("mvnw"))) {
      folder = folder.getParent();
      assertThat(folder).as("a folder with mvnw above the working directory").isNotNull();
    }
    return folder;
  }

  private static Map<String, String> read() {
    Map<String, String> files = new TreeMap<>();
    try {
      Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
          boolean skip = NOT_OURS.contains(String.valueOf(folder.getFileName()));
          return skip && !folder.equals(ROOT)
              ? FileVisitResult.SKIP_SUBTREE
              : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
            throws IOException {
          String name = ROOT.relativize(file).toString().replace('\\', '/');
          if (attributes.isRegularFile() && TEXT.matcher(name).matches() && OurFiles.has(file)) {
            files.put(
                name,
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n"));
          }
          return FileVisitResult.CONTINUE;
        }
      });
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return files;
  }
}
