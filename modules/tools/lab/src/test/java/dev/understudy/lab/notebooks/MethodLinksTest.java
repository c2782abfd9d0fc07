package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A notebook links to a method as {@code [`name`](File.java#line=N)}. JupyterLab opens the file at
 * that line, counted from 0.
 */
@Tag("thorough") // a learner may change the notebooks
class MethodLinksTest {
  private static final Pattern LINK = Pattern.compile("\\[`?([^\\[`]+)`?]\\(([^)]+)#line=(\\d+)");

  @Test
  @DisplayName("A link to a method has the number of the line that declares it")
  void lines() throws IOException {
    SoftAssertions softly = new SoftAssertions();
    int links = 0;
    for (Path notebook : NotebooksTest.notebooks()) {
      for (Matcher link = LINK.matcher(Files.readString(notebook)); link.find(); links++) {
        List<Integer> lines = declarations(notebook.resolveSibling(link.group(2)), link.group(1));
        softly
            .assertThat(Integer.parseInt(link.group(3)))
            .as("%s: set #line= in the link to %s", notebook.getFileName(), link.group(1))
            .matches(lines::contains, "one of the lines that declare it, " + lines);
      }
    }
    softly.assertAll();
    assertThat(links).as("links to methods").isPositive();
  }

  private static List<Integer> declarations(Path source, String method) throws IOException {
    List<String> lines = Files.readAllLines(source);
    return IntStream.range(0, lines.size())
        .filter(i -> lines.get(i).matches("  \\w[^=(]* " + Pattern.quote(method) + "\\(.*"))
        .boxed()
        .toList();
  }
}
