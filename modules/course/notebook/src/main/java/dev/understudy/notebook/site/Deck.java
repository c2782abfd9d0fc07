package dev.understudy.notebook.site;

import dev.understudy.notebook.NotebookCell;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/**
 * Cuts a notebook into slides, by the slide types of its cells. A notebook's text is written to be
 * read, so a slide shows only what stands out in it, and the paragraphs become the speaker's notes.
 */
final class Deck {
  private static final String HEADING = "h1, h2, h3";
  private static final String PROMPT = "p:has(> strong):matches(^(Predict|Question)\\b)";
  private static final String LIST = "ul, ol, table";
  private static final int MAX_STATEMENT = 500; // characters of a paragraph that begins in bold
  private static final int MAX_RULES = 650; // of rules and prose that are asked about at once
  private static final int MAX_TEXT = 900; // of statements that share a slide

  private final List<Slide> slides = new ArrayList<>();
  private final List<Element> prose = new ArrayList<>(); // since the last thing that was shown
  private final List<Slide> series = new ArrayList<>(); // pictures of one cell, still unexplained
  private String heading = "";
  private String question = ""; // the last one in the prose
  private Last last = Last.HEADING;

  /** What came before the prose, which decides to which slide that belongs. */
  private enum Last {
    HEADING,
    TITLE,
    PROMPT,
    STATEMENT,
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
    deck.flushProse();
    return deck.slides;
  }

  private void add(NotebookCell cell, Element html) {
    String type = cell.slideType();
    if (type.equals("notes")) {
      (cell.isCode() ? html.select(".source") : html.children()).forEach(this::addProse);
    } else if (type.equals("skip")) {
      html.select(HEADING).forEach(this::addProse);
    } else if (cell.isCode()) {
      addCode(cell, html);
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
      } else if (block.is(PROMPT)) {
        addPrompt(block);
      } else if ((last == Last.TITLE && block.is("blockquote"))
          || (last == Last.PROMPT && prose.isEmpty() && !block.is("p"))) {
        current().say(block);
      } else if (block.is("ol") && block.childrenSize() == series.size()) {
        block.children().forEach(item -> series.remove(0).conclude(item));
        prose.add(block);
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

  /** A prompt is asked together with its set-up: the rules or the paragraphs just before it. */
  private void addPrompt(Element prompt) {
    List<Element> all = new Elements(introduction()).not(":not(p)").clone();
    List<Element> setUp = all.subList(Math.max(0, all.size() - 2), all.size());
    setUp = setUp.isEmpty() ? lead() : setUp;
    boolean isAboutRules = last == Last.STATEMENT
        && (prose.isEmpty() || current().said().is("ul, ol, blockquote"))
        && (current().said().text() + new Elements(prose).text()).length() <= MAX_RULES;
    (isAboutRules ? current() : begin(Last.PROMPT)).ask(setUp, prompt);
    flushProse();
    last = Last.PROMPT;
  }

  private void addStatement(Element block) {
    Elements lead = lead();
    boolean joins = last == Last.STATEMENT
        && prose.isEmpty()
        && !current().said().is(LIST + ", blockquote, pre")
        && (current().said().text() + block.text()).length() <= MAX_TEXT;
    Slide slide = joins ? current() : begin(Last.STATEMENT);
    if (lead.text().endsWith(":") || block.is(LIST + ", p:has(> img)")) {
      lead.forEach(slide::say);
    }
    if (block.is("p:has(> img)")) {
      slide.show(block.select("img"));
    } else {
      slide.say(block);
    }
  }

  private Elements lead() {
    Element paragraph = prose.isEmpty() ? new Element("p") : prose.get(prose.size() - 1);
    return Portions.lead(paragraph, introduction().isEmpty());
  }

  private void addCode(NotebookCell cell, Element html) {
    boolean isNew = cell.slideType().endsWith("slide") || slides.isEmpty();
    boolean isHidden = !isNew && cell.slideType().equals("fragment");
    boolean isQuiz = html.selectFirst(".question") != null;
    List<List<Element>> outputs = Portions.ofOutputs(html, !isNew);
    for (Element code : Portions.ofSource(cell, outputs.isEmpty())) {
      (isNew ? begin(Last.TEXT) : current()).showCode(code, isHidden);
    }
    Elements lead = isNew && outputs.size() == 1 ? lead() : new Elements();
    for (List<Element> output : outputs) {
      if (isHidden && isQuiz && !series.isEmpty()) {
        series.get(0).say(new Element("p").text(question));
        series.remove(0).showLater(output);
      } else if (isHidden) {
        flushProse();
        current().showLater(output);
      } else {
        (isNew ? begin(Last.OUTPUT) : current()).show(output);
        lead.forEach(current()::say);
      }
      last = isQuiz ? Last.TEXT : Last.OUTPUT;
    }
    if (outputs.size() > 1) {
      series.addAll(slides.subList(slides.size() - outputs.size(), slides.size()));
    }
  }

  private void addProse(Element block) {
    if (block.is(HEADING)) {
      flushProse();
      heading = block.text();
      last = Last.HEADING;
    } else {
      if (last == Last.OUTPUT && prose.isEmpty() && block.is("p")) {
        current().conclude(block);
      }
      Portions.ofText(block).select("p:matches(\\?$)").forEach(it -> question = it.text());
      prose.add(block);
    }
  }

  /** The last paragraph before a slide introduces it, unless it is all that explains an output. */
  private List<Element> introduction() {
    int from = last == Last.HEADING ? 0 : Math.max(last == Last.OUTPUT ? 1 : 0, prose.size() - 1);
    return prose.subList(Math.min(from, prose.size()), prose.size());
  }

  private Slide begin(Last kind) {
    Slide slide = new Slide(heading);
    List<Element> introduction = introduction();
    slide.note(introduction);
    introduction.clear();
    flushProse();
    slides.add(slide);
    series.clear();
    last = kind;
    return slide;
  }

  private void flushProse() {
    if (!slides.isEmpty()) {
      current().note(prose);
      prose.clear();
    }
  }

  private Slide current() {
    return slides.get(slides.size() - 1);
  }
}
