package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A reader of a notebook's page can follow its links, its pictures and its running cells. */
@Tag("browser")
@Timeout(600)
class ReadingBrowserTest {
  private static final String SCREENS_OF_TEXT = "Text.\n\n".repeat(60);

  private static Chromium browser;

  @AutoClose
  private ServedNotebook served;

  @BeforeAll
  static void startBrowser(@TempDir Path folder) throws Exception {
    browser = new Chromium(folder);
  }

  @AfterAll
  static void closeBrowser() {
    browser.close();
  }

  @BeforeEach
  void serve(@TempDir Path folder) throws Exception {
    served = ServedNotebook.in(folder);
    browser.show(1280, 800, "light");
  }

  private static JsonObject prose(String source) {
    return JsonObject.of("cell_type", "markdown", "metadata", JsonObject.of(), "source", source);
  }

  private static JsonObject code(String source, JsonObject... outputs) {
    return prose(source).put("cell_type", "code").put("outputs", List.of(outputs));
  }

  private void open(JsonObject... cells) throws Exception {
    JsonObject notebook = new JsonObject(ServedNotebook.TEXT).put("cells", List.of(cells));
    Files.writeString(served.file(), notebook.encode());
    browser.open(served.page());
    browser.until("document.querySelector('.status')");
  }

  private static Object valueOf(String selector, String property) throws Exception {
    return browser.evaluate("document.querySelector('" + selector + "')?." + property);
  }

  private static void assertInView(String selector) throws Exception {
    assertThat(valueOf(selector, "getBoundingClientRect().top | 0"))
        .as("the top of " + selector)
        .isInstanceOfSatisfying(Integer.class, top -> assertThat(top).isBetween(0, 800));
  }

  @Test
  @DisplayName("A link leads from the notebook's own folder to a file, a section and a line")
  void links() throws Exception {
    Files.writeString(served.project().resolve("README.md"), "# The project");
    Files.writeString(
        served.file().resolveSibling("README.md"), "# The course\n[on](votes.ipynb#2--é-1)");
    JsonObject section = prose("## 2 · É\n" + SCREENS_OF_TEXT);
    JsonObject links = prose("[far](../README.md) [near](README.md) [below](#2--é)");
    open(links, prose(SCREENS_OF_TEXT), section, section, code("1"));
    browser.follow("main a:nth-child(2)");
    assertThat(valueOf("#the-course", "innerText")).isEqualTo("The course");
    browser.follow("p a");
    browser.until("document.querySelector('.status')");
    assertInView(".cell:nth-child(4) h2");

    open(links, prose(SCREENS_OF_TEXT), section, code("1"));
    browser.evaluate("window.isSamePage = true");
    browser.click("main a:nth-child(3)");
    browser.until("location.hash");
    assertInView("h2");
    assertThat(browser.evaluate("window.isSamePage")).isEqualTo(true);
    browser.evaluate("scrollTo(0, 0)");
    browser.follow("main a");
    assertThat(valueOf("h1", "innerText")).isEqualTo("The project");

    String lines = "// <b>\n".repeat(200);
    Files.writeString(served.project().resolve("Toy.java"), lines + "int found;\n" + lines);
    open(prose("[found](../Toy.java#line=200)"), code("1"));
    browser.follow("main a");
    assertThat(valueOf(":target", "nextSibling.textContent")).isEqualTo("int");
    assertInView(":target");
  }

  @Test
  @DisplayName("A table of 100 characters fits a laptop, and a tap enlarges a picture on a phone")
  void widths() throws Exception {
    String svg = "<svg xmlns='http://www.w3.org/2000/svg' width='800' height='99'/>";
    String reply = "not yet: " + "think again ".repeat(30);
    open(code(
        "1",
        JsonObject.of("output_type", "stream", "name", "stdout", "text", "x".repeat(100)),
        JsonObject.of("output_type", "display_data", "data", JsonObject.of("text/plain", reply)),
        JsonObject.of("output_type", "display_data", "data", JsonObject.of("image/svg+xml", svg))));
    assertThat(valueOf(".stdout pre", "scrollWidth"))
        .isEqualTo(valueOf(".stdout pre", "clientWidth"));
    browser.show(390, 800, "light");
    assertThat((int) valueOf(".outputs img", "width")).isLessThan(390);
    browser.click(".outputs img");
    assertThat(valueOf(".outputs img", "width")).isEqualTo(800);
    assertThat(valueOf(".value pre", "scrollWidth"))
        .as("the reply of a quiz wraps")
        .isEqualTo(valueOf(".value pre", "clientWidth"));
    assertThat(valueOf("html", "scrollWidth")).isEqualTo(390);
  }

  @Test
  @DisplayName("Shift+Enter starts with the first cell, and Run all follows the running cell")
  void running() throws Exception {
    String endless = "System.out.print(\"busy\"); new java.util.concurrent.Semaphore(0).acquire();";
    open(code("1"), prose(SCREENS_OF_TEXT), code(endless), prose(SCREENS_OF_TEXT), code("3"));
    browser.pressWithShift("Enter");
    assertThat((String) valueOf(".number", "innerText")).doesNotContain("not run");
    browser.until("document.querySelector('.number').innerText.includes('done')");
    browser.click("[name=\"Run all\"]");
    browser.until("document.querySelector('.stdout')");
    assertInView(".cell:nth-child(3)");
  }
}
