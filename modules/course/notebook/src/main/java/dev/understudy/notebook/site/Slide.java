package dev.understudy.notebook.site;

import java.util.List;
import java.util.Locale;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** One slide: what is said about it, what it shows, and the notes of its speaker. */
final class Slide {
  private static final double WORDS_PER_MINUTE = 130;
  private static final double MINUTES_TO_LOOK = 0.5;
  private static final double MINUTES_TO_THINK = 1;
  private static final int MIN_FINDING = 130; // characters
  private static final int MAX_FINDING = 260;

  private final Element section = new Element("section");
  private final Element setUp;
  private final Element said;
  private final Element shown;
  private final Element notes = new Element("aside").addClass("notes");

  Slide(String heading) {
    section.appendElement("header").text(heading);
    Element stage = section.appendElement("div").addClass("stage");
    setUp = stage.appendElement("div").addClass("set-up");
    said = stage.appendElement("div").addClass("said");
    shown = stage.appendElement("div").addClass("shown");
  }

  /** Adds text, such as a question or a rule. */
  void say(Element block) {
    said.appendChild(block);
  }

  Elements said() {
    return said.children();
  }

  /** What the slide says so far becomes part of the set-up, which gives way to the answer. */
  void ask(List<Element> paragraphs, Element prompt) {
    setUp.appendChildren(said()).appendChildren(paragraphs);
    say(prompt);
  }

  void showCode(Element code, boolean isSetUp) {
    (isSetUp ? setUp : shown).appendChild(code);
  }

  /** Adds output. */
  void show(List<Element> parts) {
    shown.appendChildren(parts);
  }

  /** Adds something that stays hidden until the speaker goes on. */
  void showLater(List<Element> parts) {
    Element answer = shown.appendElement("details").addClass("answer");
    answer.appendElement("summary").text("Show the answer");
    answer.appendChildren(parts);
  }

  void note(List<Element> blocks) {
    notes.appendChildren(blocks);
  }

  /** Ends the slide with the first sentences of the paragraph that explains its output. */
  void conclude(Element explanation) {
    Element finding = new Element("p").addClass("finding");
    for (Element sentence : Portions.ofText(explanation)) {
      String text = sentence.text();
      int length = finding.text().length();
      boolean isOver = length >= MIN_FINDING || length + text.length() > MAX_FINDING;
      if (isOver || (Portions.announces(sentence) && (length > 0 || !text.startsWith("Now ")))) {
        break;
      } else if (!text.matches("\\(.*|[^(]*\\)")) { // not an aside
        finding.append(sentence.html() + " ");
      }
    }
    if (finding.hasText()) {
      (hasPicture() ? said : shown).appendChild(finding);
    }
  }

  private boolean hasPicture() {
    return shown.select("img").size() == 1 && shown.selectFirst(".parts") == null;
  }

  /** The time to say the notes and the text, to the nearest half minute. */
  double minutes() {
    String spoken =
        notes.text() + " " + said.text() + " " + setUp.select("li, blockquote").text();
    int words = spoken.split("\\s+", -1).length;
    double minutes = words / WORDS_PER_MINUTE
        + (shown.childrenSize() > 0 ? MINUTES_TO_LOOK : 0)
        + (shown.selectFirst(".answer") != null ? MINUTES_TO_THINK : 0);
    return Math.max(1, Math.round(2 * minutes)) / 2.0;
  }

  /** The finished slide, which begins this many minutes into a talk of that many. */
  Element html(double begin, double total) {
    String time = String.format(
        Locale.ROOT, "%.1f min, until minute %.0f of %.0f", minutes(), begin + minutes(), total);
    notes.prependElement("p").addClass("minutes").text(time);
    Element speaker = section.appendElement("details").addClass("speaker");
    speaker.appendElement("summary").text("Notes");
    speaker.appendChild(notes);
    section.attr("data-timing", String.valueOf(Math.round(60 * minutes())));
    return hasPicture() ? section.addClass("pictured") : section;
  }
}
