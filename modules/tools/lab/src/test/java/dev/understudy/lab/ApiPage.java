package dev.understudy.lab;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What {@code docs/API.md} offers to programs. It lists a class by linking to its source. */
final class ApiPage {
  static final String OUR_CLASS = "(dev\\.understudy\\.[a-z.]+[A-Z]\\w*)";

  private static final String TEXT = TidyTest.DOCUMENTS.get("docs/API.md");
  private static final String MACHINERY = "## Methods that belong to the machinery";

  private ApiPage() {}

  /** The full names of the linked classes. */
  static List<String> classes() {
    return found("/src/main/\\w+/([\\w/]+)\\.java\\)", TEXT)
        .map(path -> path.replace('/', '.'))
        .toList();
  }

  /** The methods that no program needs, such as {@code Cluster.placed}. */
  static List<String> machinery() {
    return found("`(\\w+\\.\\w+)`", TEXT.substring(TEXT.indexOf(MACHINERY))).toList();
  }

  static Class<?> type(String name) {
    return ArchitectureTest.MAIN.get(name).reflect();
  }

  static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(nested -> (nested.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
            .flatMap(ApiPage::withNested));
  }

  static Stream<String> found(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
  }
}
