package dev.understudy.lab;

import static java.util.function.Predicate.not;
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

/** Checks the ways in which {@code modules/shared-jvm} could leave a test out without a word. */
@Tag("checks")
class SharedJvmTest {
  private static final Path ROOT = Path.of("../../..");
  private static final Path SHARED = ROOT.resolve("modules/shared-jvm");
  private static final String POM = "modules/shared-jvm/pom.xml";

  @Test
  @DisplayName("The shared JVM runs the tests of exactly those modules that skip them")
  void sameModules() throws IOException {
    List<String> run =
        find(SHARED, "understudy-([\\w-]+)</artifactId>\\s*<version>.*\\s*<type>test-jar");
    List<String> skipped =
        skipping().stream().map(module -> module.getFileName().toString()).toList();
    assertThat(skipped).contains("raft", "zoo");
    assertThat(skipped.stream().filter(not(run::contains)))
        .as("a whole build would skip these modules' tests: add their test jars to %s", POM)
        .isEmpty();
    assertThat(run.stream().filter(not(skipped::contains)))
        .as("%s runs these modules' tests a second time: give them skipTests, as zoo has", POM)
        .isEmpty();
  }

  @Test
  @DisplayName("No test class or resource in the shared JVM hides another one of the same name")
  void distinctNames() throws IOException {
    List<Path> modules = skipping();
    find(SHARED, "basedir}/(.*)/target/test-classes")
        .forEach(helpers -> modules.add(SHARED.resolve(helpers)));
    List<Path> names = new ArrayList<>();
    for (Path module : modules) {
      Path tests = module.resolve("src/test");
      try (Stream<Path> files = Files.walk(tests)) {
        files.filter(Files::isRegularFile).map(tests::relativize).forEach(names::add);
      }
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Modules look for the shared JVM under the version that is built")
  void sameVersion() throws IOException {
    assertThat(find(ROOT, "understudy-shared-jvm:([^)]+)"))
        .containsExactly(find(SHARED, "<version>(.*)</version>").get(0));
  }

  private static List<Path> skipping() throws IOException {
    List<Path> modules = new ArrayList<>();
    for (String name : find(ROOT, "<module>(modules/[\\w-]+/[\\w-]+)</module>")) {
      Path module = ROOT.resolve(name);
      List<String> skips = find(module, "<skipTests>(.*)</skipTests>");
      if (skips.isEmpty() && !find(module, "<artifactId>(understudy-lesson)<").isEmpty()) {
        skips = find(ROOT.resolve("modules/lessons"), "<skipTests>(.*)</skipTests>");
      }
      if (!skips.isEmpty() && !skips.equals(List.of("false"))) {
        modules.add(module);
      }
    }
    return modules;
  }

  /** The first group of each match in the POM of a module. */
  private static List<String> find(Path module, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(module.resolve("pom.xml")))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
