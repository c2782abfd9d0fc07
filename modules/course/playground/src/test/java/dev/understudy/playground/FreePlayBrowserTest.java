package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.editor.Chromium;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("browser")
class FreePlayBrowserTest {
  /** The notice comes and goes whenever the server is slow, also in the middle of a click. */
  private static final String SHIFT_BY_NOTICE = """
      (() => {
        const notice = document.getElementById('busy');
        const shown = notice.textContent;
        const topWith = text => {
          notice.textContent = text;
          return document.querySelector('[data-name="your cart"]').getBoundingClientRect().top;
        };
        const shift = topWith('Compiling and running your code …') - topWith('');
        notice.textContent = shown;
        return Math.ceil(shift);
      })()""";

  @Test
  @DisplayName(
      "A save keeps the moves in the shop, and a challenge is met with the mouse on a phone")
  void challenges(@TempDir Path folder) throws Exception {
    Student student = Student.in(folder);
    student.saves();
    try (var server = new PlaygroundServer(
            Guest.exercise(student.exercise(), () -> new EarlierParts.Usable(List.of(), List.of())),
            0,
            Table.PATIENCE,
            Optional.empty());
        Chromium browser = new Chromium(folder.resolve("profile"))) {
      browser.show(390, 1600, "light"); // so high that no click needs scrolling
      browser.reduceMotion();
      browser.open(server.address());
      see(browser, "title", "your shop");
      browser.evaluate(
          "location.hash = 'game=your-shop&at=6000&moves=2000:partition:byzantium:athens_cyrene'");
      see(browser, "clock", "6.000");
      see(browser, "challenges", "Challenge: Weaken");

      student.saves(
          "shop(Parts parts) {", "shop(Parts parts) { if (true) throw new Error(\"<b>x</b>\");");
      see(browser, "trouble", "<b>x</b>");
      student.saves(Student.RULE, "return own;");
      see(browser, "challenges", "Challenge met: Weaken");
      student.saves();
      see(browser, "challenges", "done before: Weaken");

      assertThat(browser.evaluate(SHIFT_BY_NOTICE))
          .as("pixels by which the notice moves a button")
          .isEqualTo(0);
      click(browser, "your cart");
      see(browser, "challenges", "Challenge: Lose no toy");
      click(browser, "athens", "cut from its peers", "add a toy at athens");
      see(browser, "counters", "1acknowledged");
      click(browser, "read at cyrene");
      see(browser, "challenges", "Challenge met: Lose no toy");
      see(browser, "why", "A stale read: carol has read");
      see(browser, "standing", "Free play");
      assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo(true);
    }
  }

  private static void see(Chromium browser, String id, String text) throws Exception {
    browser.until("document.getElementById('" + id + "')?.textContent.includes('" + text + "')");
  }

  private static void click(Chromium browser, String... names) throws Exception {
    for (String name : names) {
      browser.click("[data-name=\"" + name + "\"]");
    }
  }
}
