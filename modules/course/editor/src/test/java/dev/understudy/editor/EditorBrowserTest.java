package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page in a browser, used like a person would. With {@code -Dunderstudy.pictures=FOLDER} it
 * also takes pictures of the page.
 */
@Tag("browser")
class EditorBrowserTest {
  private static final String ATHENS = "document.querySelector('#athens .cm-content')";
  private static final String BYZANTIUM = "document.querySelector('#byzantium .cm-content')";

  @TempDir
  private static Path folder;

  private static Chromium browser;

  @AutoClose
  private EditorServer server;

  @BeforeAll
  static void startBrowser() throws Exception {
    browser = new Chromium(folder);
  }

  @AfterAll
  static void closeBrowser() {
    browser.close();
  }

  @BeforeEach
  void openPage() throws Exception {
    server = EditorServer.open(2, 0);
    browser.open(server.address());
    browser.until("document.querySelectorAll('.cm-content').length === 2");
  }

  private static void photograph(String name) throws Exception {
    String pictures = System.getProperty("understudy.pictures");
    if (pictures != null) {
      for (String colours : List.of("light", "dark")) {
        browser.show(1280, 720, colours);
        browser.photograph(Path.of(pictures, name + "-" + colours + ".png"));
        browser.show(390, 844, colours);
        browser.photograph(Path.of(pictures, name + "-" + colours + "-phone.png"));
      }
      browser.show(1280, 720, "light");
    }
  }

  @Test
  @DisplayName(
      "Both sides of a cut network can be edited; after healing, both show both sentences intact")
  void editsBothSidesOfPartition() throws Exception {
    photograph("empty");
    browser.click("#athens .cm-content");
    browser.type("The ferry leaves at nine.");
    browser.until(BYZANTIUM + ".innerText === 'The ferry leaves at nine.'");
    browser.until("news.textContent === 'Changes have arrived at byzantium.'");
    photograph("connected");

    browser.click("#switch");
    browser.until("document.body.className === 'cut'");
    browser.click("#athens .cm-content");
    browser.press("End");
    browser.type(" Bring the green tent.");
    browser.click("#byzantium .cm-content");
    browser.press("End");
    browser.type(" Call Eleni tomorrow.");
    browser.until("document.body.innerText.includes('Cut off, 22 changes waiting')"
        + " && document.body.innerText.includes('Cut off, 21 changes waiting')");
    photograph("cut");
    assertThat(browser.evaluate(ATHENS + ".innerText"))
        .isEqualTo("The ferry leaves at nine. Bring the green tent.");

    browser.click("#switch");
    browser.until(ATHENS + ".innerText === " + BYZANTIUM + ".innerText");
    photograph("healed");
    assertThat((String) browser.evaluate(ATHENS + ".innerText"))
        .startsWith("The ferry leaves at nine.")
        .contains(" Bring the green tent.", " Call Eleni tomorrow.")
        .hasSize(68);

    server.close();
    browser.until("document.body.className === 'ended'");
    photograph("ended");
  }

  @Test
  @DisplayName("Concurrent edits arrive in both editors")
  void mergesCrossingEdits() throws Exception {
    // This script runs before any message is handled, so the offers that arrive do not include
    // these edits.
    browser.evaluate("""
        import('@codemirror/view').then(({ EditorView }) => {
          const views = [...document.querySelectorAll('.cm-editor')].map((each) => EditorView.findFromDOM(each));
          for (let i = 0; i < 50; i++) {
            views[0].dispatch({ changes: { from: 4 * i, insert: 'east' } });
            views[1].dispatch({ changes: { from: 4 * i, insert: 'west' } });
          }
        })""");
    browser.until(ATHENS + ".innerText.length === 400");
    browser.until(ATHENS + ".innerText === " + BYZANTIUM + ".innerText");
    assertThat((String) browser.evaluate(ATHENS + ".innerText"))
        .contains("east".repeat(50), "west".repeat(50));
  }

  @Test
  @DisplayName("A cursor stays at its place in the text, and undo reverts only local edits")
  void keepsCursorAndUndoesOwnEdits() throws Exception {
    browser.click("#athens .cm-content");
    browser.type("The ferry leaves.");
    for (int i = 0; i < " leaves.".length(); i++) {
      browser.press("ArrowLeft");
    }
    browser.until(BYZANTIUM + ".innerText === 'The ferry leaves.'");
    browser.click("#byzantium .cm-content");
    browser.press("Home");
    browser.type("Note: ");
    browser.until(ATHENS + ".innerText === 'Note: The ferry leaves.'");
    browser.evaluate(ATHENS + ".focus()"); // a click would move the cursor
    browser.type(" boat");
    browser.until(BYZANTIUM + ".innerText === 'Note: The ferry boat leaves.'");
    for (int i = 0; i < 30; i++) { // more often than there are edits
      browser.pressWithControl("z");
    }
    browser.until(BYZANTIUM + ".innerText === 'Note: '");
    assertThat(browser.evaluate(ATHENS + ".innerText")).isEqualTo("Note: ");
  }

  @Test
  @DisplayName("Text stays text, an emoji stays whole, and everything comes from this server")
  void showsTextAsText() throws Exception {
    browser.click("#athens .cm-content");
    browser.type("<img src=x>&amp;👩‍🚀😀");
    browser.until(BYZANTIUM + ".innerText === '<img src=x>&amp;👩‍🚀😀'");
    browser.press("Backspace");
    browser.press("Backspace");
    browser.until(BYZANTIUM + ".innerText === '<img src=x>&amp;'");
    assertThat(browser.evaluate("document.images.length")).isEqualTo(0);
    assertThat(browser.evaluate("performance.getEntriesByType('resource')"
            + ".map((each) => new URL(each.name).origin).filter((each) => each !== origin).length"))
        .isEqualTo(0);
    assertThat(browser.evaluate("getComputedStyle(document.querySelector('.cm-editor')).display"))
        .as("the policy allows the editor's own styles")
        .isEqualTo("flex");
  }
}
