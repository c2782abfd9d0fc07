package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A lesson has a front door: the files that its package documentation names after {@code Start
 * here:}. They hold the whole idea, and are short enough to be read in one sitting.
 */
@Tag("checks")
class FrontDoorTest {
  private static final int MOST_LINES = 500; // without imports

  private static final Pattern DOOR =
      Pattern.compile("(?s)^\\s*\\/\\*\\*\\s+(?:\\* )?Start here:(.*?)\\.\\s");
  private static final Pattern LINK = Pattern.compile("\\{@link[\\s*]+([\\w.]+)}");

  @TempDir
  Path made;

  private Path lesson;

  @BeforeEach
  void makeLesson() throws IOException {
    lesson = Files.createDirectories(made.resolve("toy"));
    write(
        "package-info.java", "/**\n * Start here: {@link Toy}, then {@link\n * Box}. More.\n */\n");
    write("Toy.java", "package toy;\n\nimport java.util.List;\n" + "int x;\n".repeat(398));
    write("Box.java", "int x;\n".repeat(100));
    write("Other.java", "int x;\n".repeat(9000));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(lesson.resolve(name), text);
  }

  @Test
  @DisplayName("The whole idea of a lesson fits in 500 lines")
  void isShort() throws IOException {
    assertThat(problems(lesson)).isEmpty();
    write("Box.java", "int x;\n".repeat(101));
    assertThat(problems(lesson)).containsExactly("toy: [Toy, Box] have 501 lines, more than 500");
    List<Path> lessons = lessons();
    assertThat(lessons).isNotEmpty();
    for (Path each : lessons) {
      assertThat(problems(each)).isEmpty();
    }
  }

  @Test
  @DisplayName("A lesson without a front door is refused, and so is a door that leads nowhere")
  void isThere() throws IOException {
    write("package-info.java", "/** About toys. Start here: {@link Toy}. */\n");
    assertThat(problems(lesson))
        .containsExactly("toy: package-info.java does not begin with \"Start here:\" and {@link}s");
    write("package-info.java", "/**\n * Start here: {@link Ball}. More.\n */\n");
    assertThat(problems(lesson)).containsExactly("toy: there is no Ball.java");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The lesson of Raft can be read without its server: it compiles alone")
  void raftStandsAlone() throws IOException {
    String others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.matches(".*(understudy-|concepts.|instruments.)(raft|chaos).*"))
        .collect(Collectors.joining(File.pathSeparator));
    Path server = LessonFolders.named("raft").resolve("src/main/server");
    assertThat(complaints(server.resolveSibling("java"), others)).isEmpty();
    assertThat(complaints(server, others)).as("the class path has no lesson").contains("RaftNode");
  }

  private String complaints(Path sources, String classPath) throws IOException {
    try (Stream<Path> files = Files.walk(sources)) {
      String output = Files.createTempDirectory(made, "classes").toString();
      String[] arguments = Stream.concat(
              Stream.of("-proc:none", "-encoding", "UTF-8", "-d", output, "-cp", classPath),
              files.filter(Files::isRegularFile).map(Path::toString))
          .toArray(String[]::new);
      StringWriter said = new StringWriter();
      PrintWriter out = new PrintWriter(said);
      return ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments) == 0
          ? ""
          : said.toString();
    }
  }

  @Test
  @DisplayName("A front door says the problem, the promises, the source and what is left out")
  void parts() throws IOException {
    for (Path each : lessons()) {
      assertThat(each.resolve("package-info.java"))
          .content(StandardCharsets.UTF_8)
          .contains("<b>Problem.</b>", "<b>Promises", "<b>Source", "<b>Left out.</b>");
    }
  }

  /** The root package of each lesson that has to have a front door. */
  private static List<Path> lessons() throws IOException {
    return LessonFolders.all().stream().map(FrontDoorTest::root).toList();
  }

  /** The package of this name: mostly dev.understudy.NAME, but reads is one of replication. */
  private static Path root(Path lesson) {
    try (Stream<Path> all = Files.walk(lesson.resolve("src/main/java/dev/understudy"))) {
      return all.filter(path -> path.getFileName().equals(lesson.getFileName()))
          .min(Comparator.comparingInt(Path::getNameCount))
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> problems(Path root) throws IOException {
    Matcher door = DOOR.matcher(Files.readString(root.resolve("package-info.java")));
    List<String> names = !door.find()
        ? List.of()
        : LINK.matcher(door.group(1))
            .results()
            .map((MatchResult link) -> link.group(1))
            .toList();
    if (names.isEmpty()) {
      return List.of(root.getFileName()
          + ": package-info.java does not begin with \"Start here:\" and {@link}s");
    }
    List<String> problems = new ArrayList<>();
    long lines = 0;
    for (String name : names) {
      // A name in the package itself, or the whole name of one in a package below.
      String inLesson = name.replaceFirst("^dev\\.understudy\\.\\w+\\.", "");
      Path file = root.resolve(inLesson.replace('.', '/') + ".java");
      if (Files.exists(file)) {
        lines += Files.readAllLines(file).stream()
            .filter(line -> !line.startsWith("import "))
            .count();
      } else {
        problems.add(root.getFileName() + ": there is no " + name + ".java");
      }
    }
    if (lines > MOST_LINES) {
      problems.add("%s: %s have %d lines, more than %d"
          .formatted(root.getFileName(), names, lines, MOST_LINES));
    }
    return problems;
  }
}
