package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnNodeTest {
  private static final String SOURCE = """
      package mine;
      import dev.understudy.cluster.*;
      public class Mine extends Node {
        record State(java.time.Duration timeout) {}
        final State state;
        Mine(java.time.Duration timeout) { state = new State(timeout); }
        protected Handlers handlers() { return Handlers.of(); }
        public Record state() { return state; }
      }
      """;

  private final StringBuilder errors = new StringBuilder();

  @TempDir
  private Path data;

  private OwnNode compiled(String text) throws IOException {
    return OwnNode.compile(Files.writeString(data.resolve("my copy.java"), text), errors::append);
  }

  @Test
  @DisplayName("A node as Windows saves it is compiled, and restarts without its source")
  void keptInTheFolder() throws IOException {
    compiled("\uFEFF" + SOURCE.replace("\n", "\r\n")).saveIn(data);
    Files.delete(data.resolve("my copy.java"));
    assertThat(OwnNode.in(data).create(Duration.ofSeconds(3)).state())
        .hasToString("State[timeout=PT3S]");
    assertThat(OwnNode.in(data).takesTimeout()).isTrue();
  }

  @Test
  @DisplayName("The node of an exercise finds its superclass in the learner's earlier exercise")
  void buildsOnAnExercise() throws IOException {
    Path first = Files.createDirectories(data.resolve("01-first/yours"));
    Path second = Files.createDirectories(data.resolve("02-second/yours"));
    Files.writeString(first.resolve("Mine.java"), "\uFEFF" + SOURCE.replace("package mine;", ""));
    Files.writeString(second.resolveSibling("exercise.json"), "{}");
    Path more = Files.writeString(
        second.resolve("More.java"), "class More extends Mine { More() { super(null); } }");
    OwnNode node = OwnNode.compile(more, errors::append);
    assertThat(node.protocol()).isEqualTo("node More");
    assertThat(node.takesTimeout()).isFalse();
  }

  @Test
  @DisplayName("Each mistake in the file is named")
  void mistakes() throws IOException {
    assertThatThrownBy(() -> compiled(SOURCE.replace("return state;", "return stale;")))
        .hasMessageContaining("does not compile");
    assertThat(errors).contains("my copy.java:8:", "stale");
    assertThatThrownBy(() -> compiled("class Plain {}")).hasMessageContaining("extends Node");
    OwnNode needsMore = compiled(SOURCE.replace("Mine(", "Mine(int size, "));
    assertThatThrownBy(() -> needsMore.create(Duration.ZERO))
        .hasMessageContaining("needs a constructor");
    Path wide = Files.writeString(data.resolve("Wide.java"), SOURCE, StandardCharsets.UTF_16);
    assertThatThrownBy(() -> OwnNode.compile(wide, errors::append)).hasMessageContaining("UTF-8");
    assertThatThrownBy(() -> OwnNode.compile(data, errors::append))
        .hasMessageContaining("there is no file");
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(
        data.resolve(name + ".java"), "package own; import dev.understudy.cluster.*; " + text);
  }

  private List<Path> protocol() throws IOException {
    String body = "{ protected Handlers handlers() { return Handlers.of(); } }";
    return List.of(
        file("Helper", "class Helper extends Member {}"),
        file("Member", "class Member extends Node " + body),
        file("Pair", """
            class Pair {
              static void start(Cluster cluster) {
                cluster.start(Member::new, "a", "b").attach(Helper::new, "helper");
              }
            }"""));
  }

  private static List<String> startedBy(OwnNode own) {
    try (Cluster cluster = Cluster.simulated(1)) {
      own.setUp().orElseThrow().accept(cluster);
      return cluster.trace().lanes();
    }
  }

  @Test
  @DisplayName("A protocol of several files, or of a jar, is started by its method start")
  void several() throws IOException {
    List<Path> files = protocol();
    OwnNode.ofProtocol(files, errors::append).saveIn(data);
    assertThat(startedBy(OwnNode.in(data))).containsExactly("a", "b", "helper");

    Path jar = data.resolve("pair.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (var type : SourceFile.compile(files, errors::append).entrySet()) {
        zip.putNextEntry(new ZipEntry(type.getKey().replace('.', '/') + ".class"));
        zip.write(type.getValue());
      }
    }
    assertThat(startedBy(OwnNode.ofProtocol(List.of(jar), errors::append))).hasSize(3);
    assertThatThrownBy(() -> OwnNode.ofProtocol(List.of(jar, files.getFirst()), errors::append))
        .hasMessageContaining("either one jar or .java files");
  }

  @Test
  @DisplayName(
      "The first file chooses among several methods start, and is the node if there is none")
  void choice() throws IOException {
    List<Path> files = protocol();
    Path solo = file(
        "Solo", "class Solo { static void start(Cluster c) { c.start(Member::new, \"s\"); } }");
    Path member = files.get(1);
    Path pair = files.get(2);
    assertThat(startedBy(
            OwnNode.ofProtocol(List.of(solo, member, pair, files.getFirst()), errors::append)))
        .containsExactly("s");
    assertThatThrownBy(
            () -> OwnNode.ofProtocol(List.of(member, solo, pair, files.getFirst()), errors::append))
        .hasMessageContainingAll("own.Pair", "own.Solo", "first");

    OwnNode plain = OwnNode.ofProtocol(List.of(member, files.getFirst()), errors::append);
    assertThat(plain.setUp()).isEmpty();
    assertThat(plain.protocol()).isEqualTo("node Member");
  }
}
