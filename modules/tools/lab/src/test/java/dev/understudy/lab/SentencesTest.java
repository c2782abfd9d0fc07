package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Only the class that writes a sentence may search in it. These checks find the two usual forms of a
 * breach in the source text. They do not follow a sentence through a variable.
 */
@Tag("checks")
class SentencesTest {
  private static final String SEARCH = "(?:contains|startsWith|endsWith|matches|indexOf|split)";
  private static final Pattern PHRASE = Pattern.compile("String ([A-Z_]+) =\\s+\"[^\"\\n]* ");
  private static final Pattern SEARCH_FOR_CONSTANT =
      Pattern.compile("\\.(?:" + SEARCH + "|equals|replace|quote)\\(\\s*(\\w+\\.[A-Z_]+)\\b");
  private static final Pattern SEARCH_IN_SENTENCE =
      Pattern.compile("\\.(?:(?:getMessage|reason|remark|detail|words)\\(\\)\\)?\\s*\\." + SEARCH
          + "|toString\\(\\)\\s*\\.contains)\\(");

  /** These write the text that they read. */
  private static final List<String> WRITERS = List.of("Traces");

  /** These read the text of the JDK, Vert.x, the operating system or another program. */
  private static final List<String> OF_OTHERS =
      List.of("Bus", "Installation", "RealDisk", "Troubles", "Verification");

  /** These look for a name or a character, such as whether a refusal names the damaged file. */
  private static final List<String> OF_NAMES =
      List.of("BackupChaos", "Evidence", "RestoreRehearsal", "Scalars", "VisibleNames");

  private static final Map<String, String> SOURCES =
      TidyTest.only("(.*/src/main|exercises/[^/]+/suite)/.*\\.java");

  @Test
  @DisplayName("No class searches for a phrase that is a constant of another class")
  void phrasesStayInTheirClass() {
    Set<String> phrases = new TreeSet<>();
    SOURCES.forEach((path, text) -> PHRASE
        .matcher(text)
        .results()
        .forEach(phrase -> phrases.add(classOf(path) + "." + phrase.group(1))));
    assertThat(phrases).contains("Client.NOT_SENT");
    phrases.remove("TracedDisk.CACHE"); // the name of a lane

    List<String> searches = new ArrayList<>();
    SOURCES.forEach((path, text) -> SEARCH_FOR_CONSTANT
        .matcher(text)
        .results()
        .map(search -> search.group(1))
        .filter(phrases::contains)
        .forEach(phrase -> searches.add(classOf(path) + " searches for " + phrase)));
    assertThat(searches).as("make the phrase private, and let its class answer").isEmpty();
  }

  @Test
  @DisplayName("Only the listed classes search in a message, a reason, a note or a toString()")
  void sentencesAreNotSearched() {
    assertThat(SOURCES.keySet().stream()
            .filter(path -> SEARCH_IN_SENTENCE.matcher(SOURCES.get(path)).find())
            .map(SentencesTest::classOf))
        .as("pass a value, or ask the class that writes the sentence")
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(WRITERS, OF_OTHERS, OF_NAMES).flatMap(List::stream).toList());
  }

  private static String classOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
  }
}
