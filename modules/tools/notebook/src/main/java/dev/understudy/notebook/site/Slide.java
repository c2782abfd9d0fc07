package dev.understudy.notebook.site;

import java.text.BreakIterator;
import java.util.List;
import java.util.Locale;
import org.jsoup.nodes.Element;

/** One slide: what is said about it, what it shows, and the notes of its speaker. */
final class Slide {
  private static final double WORDS_PER_MINUTE = 130;
  private static final double MINUTES_TO_LOOK = 0.5;
  private static final double MINUTES_TO_THINK = 1;
  private static final int MIN_FINDING = 60; // characters
  private static final int MAX_FINDING = 240;

  private final Element section = new Element("section");
  private final Element said;
  private final Element shown;
  private final Element notes = new Element("aside").addClass("notes");

  Slide(String heading) {
    section.appendElement("header").text(heading);
    Element stage = section.appendElement("div").addClass("stage");
    said = stage.appendElement("div").addClass("said");
    shown = stage.appendElement("div").addClass("shown");
  }

  /** Adds text, such as a question or a rule. */
  void say(Element block) {
    said.appendChild(block);
  }

  /** Adds code or output. */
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

  /** Removes the notes, and returns them. */
  List<Element> takeNotes() {
    return notes.children().remove();
  }

  private boolean hasPicture() {
    return shown.selectFirst("img") != null;
  }

  /** Ends the slide with the first sentences of the paragraph that explains its output. */
  void conclude(Element explanation) {
    String text = explanation.text();
    BreakIterator sentences = BreakIterator.getSentenceInstance(Locale.ENGLISH);
    sentences.setText(text);
    int end = 0;
    for (int next = sentences.next();
        next != BreakIterator.DONE && next <= MAX_FINDING && end < MIN_FINDING;
        next = sentences.next()) {
      end = next;
    }
    String finding = text.substring(0, end).strip();
    if (!finding.isEmpty() && !finding.endsWith(":")) {
      (hasPicture() ? said : shown).appendElement("p").addClass("finding").text(finding);
    }
  }

  /** The time to say the notes and the text, to the nearest half minute. */
  double minutes() {
    int words = (notes.text() + " " + said.text()).split("\\s+", -1).length;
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
