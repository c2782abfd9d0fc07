package dev.understudy.notebook.site;

import dev.understudy.notebook.NotebookCell;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;

/**
 * Cuts a notebook into slides, by the slide types of its cells. A notebook's text is written to be
 * read, so a slide shows only what stands out in it, and the paragraphs become the speaker's notes.
 */
final class Deck {
  private static final String HEADING = "h1, h2, h3";
  private static final String PROMPT = "p:has(> strong:matches(^(Predict|Question)\\b))";
  private static final int MAX_STATEMENT = 500; // characters of a paragraph that begins in bold
  private static final int MAX_LEAD = 200; // of a paragraph that ends with a colon

  private final List<Slide> slides = new ArrayList<>();
  private final List<Element> prose = new ArrayList<>(); // since the last thing that was shown
  private String heading = "";
  private Last last = Last.HEADING;

  /** What came before the prose, which decides to which slide that belongs. */
  private enum Last {
    HEADING,
    TITLE,
    PROMPT,
    TEXT,
    OUTPUT
  }

  private Deck() {}

  /** The slides of a page that was made of these cells; none if no cell begins one. */
  static List<Slide> of(List<NotebookCell> cells, Page page) {
    if (cells.stream().noneMatch(cell -> cell.slideType().endsWith("slide"))) {
      return List.of();
    }
    Deck deck = new Deck();
    List<Element> html = page.body().children();
    for (int i = 0; i < cells.size(); i++) {
      deck.add(cells.get(i), html.get(i));
    }
    deck.endSection();
    return deck.slides;
  }

  private void add(NotebookCell cell, Element html) {
    String type = cell.slideType();
    if (type.equals("notes")) {
      (cell.isCode() ? html.select(".source") : html.children()).forEach(this::addProse);
    } else if (type.equals("skip")) {
      html.select(HEADING).forEach(this::addProse);
    } else if (cell.isCode()) {
      addCode(html, type);
    } else if (type.endsWith("slide") || slides.isEmpty()) {
      addText(html.children());
    } else if (type.equals("fragment")) {
      current().showLater(html.children());
    } else {
      current().show(html.children());
    }
  }

  private void addText(List<Element> blocks) {
    if (blocks.stream().noneMatch(block -> block.is("h1") || standsOut(block))) {
      blocks.stream().filter(block -> block.is(HEADING)).forEach(this::addProse);
      Slide slide = begin(Last.TEXT);
      blocks.stream().filter(block -> !block.is(HEADING)).forEach(slide::say);
      return;
    }
    for (Element block : blocks) {
      if (block.is("h1")) {
        heading = "";
        begin(Last.TITLE).say(block);
      } else if (!standsOut(block) || (last == Last.TITLE && block.is("p:not(" + PROMPT + ")"))) {
        addProse(block);
      } else if ((last == Last.TITLE && block.is("blockquote"))
          || (last == Last.PROMPT && prose.isEmpty() && !block.is("p"))) {
        current().say(block);
      } else {
        addStatement(block);
      }
    }
  }

  private static boolean standsOut(Element block) {
    boolean isStatement = block.is("p")
        && block.childNode(0).nameIs("strong")
        && block.text().length() <= MAX_STATEMENT;
    return !block.text().startsWith("Try it")
        && (isStatement || block.is(PROMPT + ", blockquote, ul, ol, table, pre, p:has(> img)"));
  }

  private void addStatement(Element block) {
    Element lead = prose.isEmpty() ? null : prose.get(prose.size() - 1);
    boolean isLed = lead != null && lead.text().endsWith(":") && lead.text().length() <= MAX_LEAD;
    if (isLed) {
      prose.remove(prose.size() - 1);
    }
    for (Element part : Portions.ofTable(block)) {
      Slide slide = begin(block.is(PROMPT) ? Last.PROMPT : Last.TEXT);
      if (isLed) {
        slide.say(lead.clone());
      }
      if (part.is("p:has(> img)")) {
        slide.show(part.select("img"));
      } else {
        slide.say(part);
      }
    }
  }

  private void addCode(Element cell, String type) {
    List<List<Element>> outputs = Portions.ofOutputs(cell);
    boolean isNew = type.endsWith("slide") || slides.isEmpty();
    for (Element code : Portions.ofSource(cell, outputs.isEmpty())) {
      if (isNew) {
        begin(Last.TEXT).show(List.of(code));
      } else { // the code comes before the question about it
        Slide before = new Slide(heading);
        before.show(List.of(code));
        before.note(current().takeNotes());
        slides.add(slides.size() - 1, before);
      }
    }
    for (List<Element> output : outputs) {
      if (!isNew && type.equals("fragment")) {
        flushProse();
        current().showLater(output);
      } else {
        (isNew ? begin(Last.OUTPUT) : current()).show(output);
      }
      last = cell.selectFirst(".question") == null ? Last.OUTPUT : Last.TEXT;
      isNew = true;
    }
  }

  private void addProse(Element block) {
    if (block.is(HEADING)) {
      endSection();
      heading = block.text();
      last = Last.HEADING;
    } else {
      if (last == Last.OUTPUT && prose.isEmpty() && block.is("p")) {
        current().conclude(block);
      }
      prose.add(block);
    }
  }

  /** The last paragraph before a slide introduces it, unless it is all that explains an output. */
  private Slide begin(Last kind) {
    int from = last == Last.HEADING ? 0 : Math.max(last == Last.OUTPUT ? 1 : 0, prose.size() - 1);
    Slide slide = new Slide(heading);
    List<Element> introduction = prose.subList(Math.min(from, prose.size()), prose.size());
    slide.note(introduction);
    introduction.clear();
    flushProse();
    slides.add(slide);
    last = kind;
    return slide;
  }

  /** A section that shows nothing still gets a slide, for its prose. */
  private void endSection() {
    if (last == Last.HEADING && !prose.isEmpty()) {
      begin(Last.TEXT).say(new Element("h2").text(heading));
    }
    flushProse();
  }

  private void flushProse() {
    if (!prose.isEmpty()) {
      current().note(prose);
      prose.clear();
    }
  }

  private Slide current() {
    return slides.get(slides.size() - 1);
  }
}
