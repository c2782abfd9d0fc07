package dev.understudy.notebook.site;

import java.util.Locale;
import org.jsoup.nodes.Element;

/** One slide: its title, what it shows, and the notes of its speaker. */
final class Slide {
  /** The class of what appears only when the speaker goes on. */
  static final String LATER = "fragment";

  private final Element section = new Element("section");
  private final Element stage = section.appendElement("div").addClass("stage");
  private final Element said = stage.appendElement("div").addClass("said");
  private final Element notes = new Element("aside").addClass("notes");
  private Element open = said;
  private double minutes = 2;

  /** Adds a block. A heading that comes first is the title. */
  void show(Element block) {
    if (block.is("h1, h2, h3") && section.childrenSize() == 1 && said.childrenSize() == 0) {
      section.prependChild(block.addClass("title"));
    } else {
      open.appendChild(block);
    }
  }

  /** Adds a picture that is no part of an answer. */
  void showAtOnce(Element figure) {
    said.insertChildren(open.equals(said) ? -1 : open.siblingIndex(), figure);
  }

  /** What is shown from now on is folded on the plain page. */
  void beginAnswer() {
    open = said.appendElement("details").addClass("answer");
    open.appendElement("summary").text("Show the answer");
  }

  /** What is shown from now on appears together, when the speaker goes on. */
  void beginFragment() {
    open = said.appendElement("div").addClass(LATER);
  }

  void note(Element block) {
    notes.appendChild(block);
  }

  double minutes() {
    return minutes;
  }

  void takes(double minutes) {
    this.minutes = minutes;
  }

  /** The finished slide, which begins this many minutes into a talk of that many. */
  Element html(double begin, double total) {
    said.select("details.answer:not(:has(summary + *)), div.fragment:empty").remove();
    String time = String.format(
        Locale.ROOT, "%.1f min, until minute %.0f of %.0f", minutes, begin + minutes, total);
    notes.prependElement("p").addClass("minutes").text(time);
    Element speaker = section.appendElement("details").addClass("speaker");
    speaker.appendElement("summary").text("Notes");
    speaker.appendChild(notes);
    return section.attr("data-timing", String.valueOf(Math.round(60 * minutes)));
  }
}
