package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Scenario;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.zoo.Lessons;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testlog.OurFiles;

/** The program in a lesson's README runs in a project that depends on that lesson alone. */
@Tag("real-time")
class LessonReadmesRealTimeTest {
  private static final Path MODULES = Path.of("../..");
  private static final String OURS = "understudy-";
  private static final Pattern PROGRAM_AND_OUTPUT =
      Pattern.compile("(?s)```java\n(.*?)```\\s+```\n(.*?)```");
  private static final String MAIN = "Program"; // a compact source file is named for its file

  /** Without the native parts, which only other dependencies of these tests bring. */
  private static final String NETTY = "netty-(?![^/]*(epoll|boringssl))[^/]*";

  /** What the artifacts of others depend on, which our POMs do not say. Each is a pattern. */
  private static final Map<String, List<String>> BRINGS = Map.of(
      "vertx-core",
          List.of(
              "vertx-core-logging",
              NETTY,
              "jackson-databind",
              "jackson-core",
              "jackson-annotations"),
      "jackson-databind", List.of("jackson-core", "jackson-annotations"));

  @TempDir
  private Path folder;

  static List<String> lessons() throws IOException {
    return LessonFolders.all().stream()
        .map(module -> module.getFileName().toString())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("checks")
  @DisplayName("Each lesson has a README of one screen, which names only scenarios that exist")
  void page(String lesson) throws IOException {
    String readme = readme(lesson);
    assertThat(readme.lines()).hasSizeLessThanOrEqualTo(60);
    assertThat(readme)
        .containsPattern(PROGRAM_AND_OUTPUT)
        .contains("package-info.java)", "-pl :" + OURS + lesson)
        .as("a page says what the parts are, and not which to leave out")
        .doesNotContainPattern("\\b[Ss]kip\\b");
    assertThat(Pattern.compile("lab sim ([\\w-]+)").matcher(readme).results())
        .map(command -> command.group(1))
        .isSubsetOf(Lessons.scenarios().stream().map(Scenario::name).toList());
  }

  @Test
  @Tag("checks")
  @DisplayName("The map links to the README of each lesson, and names every other module")
  void map() throws IOException {
    String map = Files.readString(MODULES.resolve("README.md"));
    assertThat(lessons()).allMatch(name -> map.contains("/" + name + "/README.md)"));
    assertThat(modules()).allMatch(module -> map.contains("`" + module.getFileName() + "`"));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("thorough")
  @DisplayName("The program prints what the README shows and nothing else, in each world it names")
  void program(String lesson) throws Exception {
    String readme = readme(lesson);
    String needed = lesson.equals("replication") ? "replication raft" : lesson;
    assertRuns(needed, readme);
    if (readme.contains("// or Cluster.simulated(42)")) {
      assertRuns(needed, readme.replace("Cluster.local()", "Cluster.simulated(42)"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "BLUEPRINTS, 0, 4, blueprint",
    "BLUEPRINTS, 1, 4, blueprint",
    "BLUEPRINTS, 2, 4, blueprint",
    "BLUEPRINTS, 3, 4, testkit"
  })
  @Tag("thorough")
  @DisplayName("Each program of the page on designs prints what the page shows")
  void onAPage(String name, int number, int all, String lessons) throws Exception {
    Path file = MODULES.resolve("../docs/" + name + ".md");
    String page = Files.readString(file).replace("\r\n", "\n");
    var programs = PROGRAM_AND_OUTPUT.matcher(page).results().toList();
    assertThat(programs).hasSize(all);
    assertRuns(lessons, programs.get(number).group());
  }

  @Test
  @Tag("thorough")
  @DisplayName("Another output is noticed, and so is a class that the lesson does not bring")
  void mistakesAreNoticed() throws Exception {
    String readme = """
        ```java
        import %s;
        void main() { IO.println("bear"); }
        ```
        ```
        %s
        ```
        """;
    String transitive = "dev.understudy.sim.World";
    assertRuns("raft", readme.formatted(transitive, "bear"));
    assertThatThrownBy(() -> assertRuns("raft", readme.formatted(transitive, "rabbit")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("bear", "rabbit");
    for (String absent : List.of(
        "dev.understudy.election.BullyNode",
        "dev.understudy.chaos.Chaos", // an optional dependency
        "picocli.CommandLine")) {
      assertThatThrownBy(() -> assertRuns("raft", readme.formatted(absent, "bear")))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("import " + absent);
    }
  }

  /** Compiles the source and runs it in another JVM, with the same class path. */
  private void assertRuns(String lesson, String readme) throws Exception {
    Matcher blocks = PROGRAM_AND_OUTPUT.matcher(readme);
    assertThat(blocks.find()).as("a program and its output").isTrue();
    Path output = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(commandFor(blocks.group(1), lesson, folder))
        .redirectErrorStream(true)
        .redirectOutput(output.toFile());
    // A JVM announces these variables in its output.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    Process process = builder.start();
    try {
      boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
      assertThat(Files.readString(output)).as(lesson).isEqualToNormalizingNewlines(blocks.group(2));
      assertThat(hasEnded).as("%s ends by itself", lesson).isTrue();
      assertThat(process.exitValue()).as(lesson).isZero();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Compiles a program in the folder, and returns the command that runs it with these lessons. */
  static List<String> commandFor(String program, String lessons, Path folder) throws Exception {
    assertThat(program)
        .as("a compact source file")
        .containsPattern("(?m)^void main\\(")
        .doesNotContain("import java.", "System.out");
    Path arguments = folder.resolve("arguments");
    String classPath = classPath(lessons);
    JavaCommand java = new JavaCommand(
        JavaCommand.ofThisJvm().java(),
        compile(program, classPath, folder) + File.pathSeparator + classPath,
        Stream.concat(JavaCommand.QUICK_START.stream(), Stream.of(LabProcess.LOGGING))
            .toList());
    java.writeArguments(arguments);
    return java.line(arguments, MAIN);
  }

  /** Returns the folder of the classes. This JVM's compiler is warm, unlike that of a new one. */
  private static Path compile(String program, String classPath, Path folder) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    Path source = Files.writeString(classes.resolve(MAIN + ".java"), program);
    var messages = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler()
        .run(
            null,
            messages,
            messages,
            "-proc:none",
            "-encoding",
            "UTF-8",
            "-cp",
            classPath,
            source.toString());
    assertThat(status).as(messages.toString(Charset.defaultCharset())).isZero();
    return classes;
  }

  /** The part of this test's class path that Maven gives to a user of these lessons. */
  private static String classPath(String lessons) throws Exception {
    Set<String> artifacts = new TreeSet<>();
    for (String lesson : lessons.split(" ", -1)) {
      addWithDependencies(OURS + lesson, artifacts);
    }
    String[] all = JavaCommand.ofThisJvm().classPath().split(File.pathSeparator, -1);
    List<String> entries = new ArrayList<>();
    for (String artifact : artifacts) {
      String jar = artifact + "-\\d[^/]*(?<!-tests)\\.jar";
      String classes = artifact.replace(OURS, "") + "/target/([^/]+/)?classes/?";
      List<String> found = Stream.of(all)
          .filter(entry -> entry.replace('\\', '/').matches(".*/(" + jar + "|" + classes + ")"))
          .toList();
      assertThat(found).as("%s on the class path", artifact).isNotEmpty();
      entries.addAll(found);
    }
    return String.join(File.pathSeparator, entries);
  }

  private static void addWithDependencies(String artifact, Set<String> artifacts) throws Exception {
    if (!artifacts.add(artifact)) {
      return;
    }
    artifacts.addAll(BRINGS.getOrDefault(artifact, List.of()));
    for (Path module : modules()) {
      if (artifact.equals(OURS + module.getFileName())) {
        for (String dependency : dependencies(module.resolve("pom.xml"))) {
          addWithDependencies(dependency, artifacts);
        }
      }
    }
  }

  /** Those that a POM or its parents pass on to a user. */
  private static List<String> dependencies(Path pom) throws Exception {
    var project = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
    var xpath = XPathFactory.newInstance().newXPath();
    String passedOn = "/project/dependencies/dependency"
        + "[not(scope='test' or scope='provided' or optional='true')]/artifactId";
    List<String> names = new ArrayList<>();
    xpath
        .evaluateExpression(passedOn, project, XPathNodes.class)
        .forEach(name -> names.add(name.getTextContent()));
    if (xpath.evaluateExpression("boolean(/project/parent)", project, Boolean.class)) {
      String parent = xpath.evaluate("/project/parent/relativePath", project);
      names.addAll(dependencies(pom.resolveSibling(parent.isEmpty() ? "../pom.xml" : parent)));
    }
    return names;
  }

  private static List<Path> modules() throws IOException {
    try (Stream<Path> folders = Files.walk(MODULES, 2)) {
      return folders
          .filter(path -> MODULES.relativize(path).getNameCount() == 2)
          .filter(path -> Files.exists(path.resolve("pom.xml")) && OurFiles.has(path))
          .sorted()
          .toList();
    }
  }

  private static String readme(String lesson) throws IOException {
    return Files.readString(LessonFolders.named(lesson).resolve("README.md")).replace("\r\n", "\n");
  }
}
