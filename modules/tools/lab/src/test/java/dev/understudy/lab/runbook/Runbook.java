package dev.understudy.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The symptoms and commands of docs/RUNBOOK.md. A test fails unless it uses all that it {@link Follows}. */
final class Runbook implements AfterEachCallback {
  private static final String SYMPTOM = "> ";
  private static final String COMMAND = "./lab ";

  /** A command with its words in capitals replaced, and the exit code that the page promises. */
  record Step(List<String> words, int status) {}

  private final Map<String, List<String>> sections = new LinkedHashMap<>();
  private final Map<String, String> values = new TreeMap<>();
  private final Map<String, List<String>> unused = new TreeMap<>();

  Runbook() {
    List<String> section = new ArrayList<>();
    try {
      for (String line : Files.readAllLines(Path.of("../../../docs/RUNBOOK.md"))) {
        if (line.startsWith("## ")) {
          section = sections.computeIfAbsent(line.substring(3), title -> new ArrayList<>());
        } else if (line.startsWith(SYMPTOM) || line.startsWith(COMMAND)) {
          section.add(line);
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    sections.forEach((title, lines) -> unused.put(title, new ArrayList<>(lines)));
  }

  List<String> titles() {
    return List.copyOf(sections.keySet());
  }

  /** Gives a word in capitals its value. */
  void let(String word, Object value) {
    values.put(word, value.toString());
  }

  /** True if the text has a symptom of this section. */
  boolean shows(String title, String text) {
    List<String> seen = lines(title, SYMPTOM).stream()
        .filter(symptom -> patternOf(symptom).matcher(text).find())
        .toList();
    unused.get(title).removeAll(seen);
    return !seen.isEmpty();
  }

  void assertShows(String title, String text) {
    assertThat(shows(title, text)).as("a symptom of '%s' in: %s", title, text).isTrue();
  }

  private Pattern patternOf(String symptom) {
    return Pattern.compile(words(symptom.substring(SYMPTOM.length())).stream()
        .map(word -> word.equals("…") ? ".*" : Pattern.quote(word))
        .collect(Collectors.joining(" +")));
  }

  /** The commands of a section. A remark follows its command after two spaces. */
  List<Step> steps(String title) {
    List<String> commands = lines(title, COMMAND);
    unused.get(title).removeAll(commands);
    return commands.stream()
        .map(line -> new Step(
            words(line.substring(COMMAND.length()).replaceFirst("  .*", "")),
            line.endsWith("exit code 2") ? 2 : 0))
        .toList();
  }

  List<String> words(String text) {
    return Arrays.stream(text.split(" ", -1))
        .map(word -> values.getOrDefault(word, word))
        .toList();
  }

  private List<String> lines(String title, String kind) {
    assertThat(sections).containsKey(title);
    return sections.get(title).stream().filter(line -> line.startsWith(kind)).toList();
  }

  @Override
  public void afterEach(ExtensionContext test) {
    Follows follows = test.getRequiredTestMethod().getAnnotation(Follows.class);
    if (follows != null && test.getExecutionException().isEmpty()) {
      for (String title : follows.value()) {
        assertThat(unused.get(title))
            .as("what the test left out of '%s'", title)
            .isEmpty();
      }
    }
  }
}
