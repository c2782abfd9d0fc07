package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Only {@code -Dunderstudy.exhaustive} selects the weekly tests. A profile or a command replaces the
 * list of excluded tags and does not add to it, so every such list must name their tag.
 */
@Tag("checks")
class TestSelectionTest {
  private static final Path ROOT = Path.of("../../..");
  private static final Pattern IN_POM = Pattern.compile("<excludedGroups(?:/>|>([^<]*)<)");
  private static final Pattern IN_COMMAND = Pattern.compile("-DexcludedGroups=([^\\s'\"`$]*)");

  @Test
  @DisplayName("Every POM and every profile leaves out the exhaustive tests, except their own")
  void poms() throws IOException {
    List<Path> poms = new ArrayList<>(List.of(ROOT.resolve("pom.xml")));
    Pattern.compile("<module>(?!dist<)([^<]+)<") // dist has no tests, and licences have groups too
        .matcher(Files.readString(poms.get(0)))
        .results()
        .map(module -> ROOT.resolve(module.group(1)))
        .forEach(path -> poms.add(Files.isDirectory(path) ? path.resolve("pom.xml") : path));
    assertThat(Files.readString(poms.get(0)).split("<profiles>")[0]).containsPattern(IN_POM);
    for (Path pom : poms) {
      String text = Files.readString(pom).replaceFirst("(?s)<id>exhaustive</id>.*?</profile>", "");
      assertLeftOut(pom, IN_POM, text);
    }
  }

  @Test
  @DisplayName("A script or a page that sets the excluded tags names the exhaustive tests too")
  void commands() throws IOException {
    for (String folder : List.of("", ".ci", ".github/workflows", "docs", "modules")) {
      try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
        for (Path file : files.filter(TestSelectionTest::hasCommands).toList()) {
          assertLeftOut(file, IN_COMMAND, Files.readString(file));
        }
      }
    }
  }

  private static boolean hasCommands(Path file) {
    return file.getFileName().toString().matches("run|lint|release|bundle|.*\\.yml|[A-Z]+\\.md");
  }

  private static void assertLeftOut(Path file, Pattern lists, String text) {
    lists
        .matcher(text)
        .results()
        .forEach(list -> assertThat(String.valueOf(list.group(1)).split("\\s*,\\s*"))
            .as("the tags that %s excludes in %s", file, list.group())
            .contains("exhaustive"));
  }
}
