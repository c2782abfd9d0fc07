package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The name of a package tells its module. So no package lies in two jars. */
@Tag("checks")
class PackagesTest {
  private static final String SOURCE =
      "modules/[^/]+/([^/]+)/src/main/\\w+/dev/understudy/(.+)/[^/]+\\.java";

  /** Packages that are not named for their module, mostly because released pages show them. */
  private static final Map<String, String> MODULES = Map.of(
      "replication\\.reads(\\..+)?", "reads",
      "replication\\.standby", "replica",
      "detection\\.experiment", "experiments",
      "election\\.zoo", "zoo",
      "\\w+\\.suite|projects\\..+", "suites",
      "sim\\.junit", "sim-junit");

  /** The module of a package, whose name is given without {@code dev.understudy}. */
  static String moduleOf(String name) {
    return MODULES.entrySet().stream()
        .filter(exception -> name.matches(exception.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(name.replaceFirst("\\..*", ""));
  }

  @Test
  @DisplayName("Each package lies in the one module that its name tells")
  void named() {
    String stray = "modules/course/zoo/src/main/java/dev/understudy/raft/zoo/Twin.java";
    assertThat(misplaced(List.of(stray, stray.replace("raft/zoo", "zoo/raft"))))
        .containsExactly(stray);
    assertThat(TidyTest.only(SOURCE)).isNotEmpty();
    assertThat(misplaced(TidyTest.only(SOURCE).keySet())).isEmpty();
  }

  private static List<String> misplaced(Collection<String> files) {
    Pattern source = Pattern.compile(SOURCE);
    return files.stream()
        .filter(file -> {
          Matcher parts = source.matcher(file);
          return parts.matches()
              && !moduleOf(parts.group(2).replace('/', '.')).equals(parts.group(1));
        })
        .toList();
  }
}
