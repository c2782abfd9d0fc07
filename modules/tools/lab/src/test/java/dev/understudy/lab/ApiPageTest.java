package dev.understudy.lab;

import static dev.understudy.lab.ApiPage.found;
import static dev.understudy.lab.ApiPage.type;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code docs/API.md} is enough to write a program. */
@Tag("checks")
class ApiPageTest {
  private static final Path ROOT = Path.of("../../..");

  private final List<String> listed = ApiPage.classes();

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
        .containsExactlyInAnyOrderElementsOf(ApiPage.machinery());
  }

  @Test
  @DisplayName("It is noticed if a signature uses a class that is not listed")
  void leaksAreNoticed() {
    assertThat(leaks(List.of(RaftOptions.class.getName())).values())
        .contains(Set.of("dev.understudy.raft.Configuration"));
    assertThat(leaks(List.of("dev.understudy.cluster.Node")))
        .containsEntry("Node.handlers", Set.of("dev.understudy.cluster.Handlers"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".ci/consumer/src", "starter/src"})
  @DisplayName("The projects that use the library import only listed classes")
  void consumer(String sources) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(sources))) {
      Set<String> imported = new TreeSet<>();
      for (Path file : files.filter(file -> file.toString().endsWith(".java")).toList()) {
        found("import (?:static )?" + ApiPage.OUR_CLASS, Files.readString(file))
            .forEach(imported::add);
      }
      assertThat(imported).isNotEmpty().isSubsetOf(listed);
    }
  }

  /** For each member of these classes, the public classes in its signature that are not among them. */
  private static Map<String, Set<String>> leaks(List<String> classes) {
    Map<String, Set<String>> leaks = new TreeMap<>();
    classes.stream()
        .map(ApiPage::type)
        .flatMap(ApiPage::withNested)
        .forEach(type -> signatures(type)
            .forEach(signature -> found(ApiPage.OUR_CLASS, signature.text())
                .filter(used ->
                    !classes.contains(used) && Modifier.isPublic(type(used).getModifiers()))
                .forEach(used -> leaks
                    .computeIfAbsent(nameOf(type, signature), name -> new TreeSet<>())
                    .add(used))));
    return leaks;
  }

  /** A nested class counts as one member of its enclosing class. */
  private static String nameOf(Class<?> type, Signature signature) {
    return type.isMemberClass()
        ? type.getEnclosingClass().getSimpleName() + "." + type.getSimpleName()
        : type.getSimpleName() + "." + signature.name();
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
}
