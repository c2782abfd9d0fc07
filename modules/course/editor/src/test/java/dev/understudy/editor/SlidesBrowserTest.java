package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.site.Site;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The slides of this course, laid out by their own script. That needs no reveal.js. */
@Tag("browser")
@Timeout(600)
class SlidesBrowserTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  /** The numbers of the slides that do not fit, before or after their answer. */
  private static final String TOO_FULL = """
      [...document.querySelectorAll('section')].flatMap((slide, i) => {
        document.querySelector('.slides').replaceChildren(slide);
        return layOut(slide, [20]) ? [] : [i + 1];
      }).join(' ')
      """;

  @Test
  @DisplayName("Every slide fits 1280 x 720 with text of 20 pixels")
  void slidesFit(@TempDir Path folder) throws Exception {
    Map<String, Object> tooFull = new TreeMap<>();
    try (Chromium browser = new Chromium(folder.resolve("browser"))) {
      browser.show(1280, 720, "light");
      for (Map.Entry<String, byte[]> file : Site.of(ROOT).entrySet()) {
        if (file.getKey().startsWith("slides/")) {
          Path deck = folder.resolve(Path.of(file.getKey()).getFileName());
          browser.evaluate("window.isOld = true");
          browser.open(Files.write(deck, file.getValue()).toUri());
          browser.until("!window.isOld && document.readyState === 'complete'");
          tooFull.put(file.getKey(), browser.evaluate(TOO_FULL));
        }
      }
    }
    assertThat(tooFull)
        .hasSizeGreaterThan(10)
        .allSatisfy((deck, slides) -> assertThat(slides)
            .as(deck + ": split the cells of these slides, or make them notes")
            .isEqualTo(""));
  }
}
