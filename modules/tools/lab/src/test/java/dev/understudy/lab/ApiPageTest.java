package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.raft.RaftOptions;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code docs/API.md} is enough to write a program. It lists a class by linking to its source. */
@Tag("checks")
class ApiPageTest {
  private static final Path ROOT = Path.of("../../..");
  private static final String MACHINERY = "## Methods that belong to the machinery";
  private static final String OURS = "(dev\\.understudy\\.[a-z.]+[A-Z]\\w*)";

  private static String page;
  private static List<String> listed;

  @BeforeAll
  static void read() throws IOException {
    page = Files.readString(ROOT.resolve("docs/API.md"));
    listed = found("/src/main/\\w+/([\\w/]+)\\.java\\)", page)
        .map(path -> path.replace('/', '.'))
        .toList();
  }

  @Test
  @DisplayName("Each listed class is public, is not internal, and stands on the page once")
  void classes() {
    assertThat(listed)
        .isNotEmpty()
        .doesNotHaveDuplicates()
        .allMatch(name -> ReleasedApiTest.isApi(type(name)));
  }

  @Test
  @DisplayName("Signatures of listed classes use only listed classes, but where the page says so")
  void signatures() {
    Map<String, Set<String>> leaks = leaks(listed);
    assertThat(leaks.keySet())
        .as("list these classes in docs/API.md, or their users as machinery: %s", leaks)
        .containsExactlyInAnyOrderElementsOf(
            found("`(\\w+\\.\\w+)`", page.substring(page.indexOf(MACHINERY))).toList());
  }

  @Test
  @DisplayName("It is noticed if a signature uses a class that is not listed")
  void leaksAreNoticed() {
    assertThat(leaks(List.of(RaftOptions.class.getName())).values())
        .contains(Set.of("dev.understudy.raft.Configuration"));
    assertThat(leaks(List.of("dev.understudy.cluster.Node")))
        .containsEntry("Node.handlers", Set.of("dev.understudy.cluster.Handlers"));
  }

  @Test
  @DisplayName("The project that uses the library imports only listed classes")
  void consumer() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(".ci/consumer/src"))) {
      Set<String> imported = new TreeSet<>();
      for (Path file : files.filter(file -> file.toString().endsWith(".java")).toList()) {
        found("import (?:static )?" + OURS, Files.readString(file)).forEach(imported::add);
      }
      assertThat(imported).isNotEmpty().isSubsetOf(listed);
    }
  }

  /** For each member of these classes, the public classes in its signature that are not among them. */
  private static Map<String, Set<String>> leaks(List<String> classes) {
    Map<String, Set<String>> leaks = new TreeMap<>();
    classes.stream()
        .map(ApiPageTest::type)
        .flatMap(ApiPageTest::withNested)
        .forEach(type -> signatures(type)
            .forEach(signature -> found(OURS, signature.text())
                .filter(used ->
                    !classes.contains(used) && Modifier.isPublic(type(used).getModifiers()))
                .forEach(used -> leaks
                    .computeIfAbsent(
                        type.getSimpleName() + "." + signature.name(), name -> new TreeSet<>())
                    .add(used))));
    return leaks;
  }

  private record Signature(String name, String text) {
    static Signature of(Member member) {
      return new Signature(
          member.getName(),
          member instanceof Executable executable
              ? executable.toGenericString()
              : ((Field) member).toGenericString());
    }
  }

  private static Stream<Signature> signatures(Class<?> type) {
    Stream<Type> parents = Stream.concat(
        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()));
    return Stream.concat(
        parents.map(parent -> new Signature("super", parent.getTypeName())),
        ReleasedApiTest.visible(type).filter(member -> !member.isSynthetic()).map(Signature::of));
  }

  private static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(nested -> (nested.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
            .flatMap(ApiPageTest::withNested));
  }

  private static Class<?> type(String name) {
    return ArchitectureTest.MAIN.get(name).reflect();
  }

  private static Stream<String> found(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
  }
}
