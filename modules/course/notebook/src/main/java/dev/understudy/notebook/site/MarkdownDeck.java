package dev.understudy.notebook.site;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookException;
import dev.understudy.notebook.internal.Predictions;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Elements;

/** A deck that is written in {@code notebooks/slides}. The guide for instructors has the format. */
final class MarkdownDeck {
  private static final Pattern NOTE = Pattern.compile(
      Unseen.NOTE + "\\s*(?:(\\d{1,3}(?:[.,]\\d+)?) ?min(?:s|ut\\w*)?(?![\\p{L}-])\\.?\\s*)?");
  private static final Pattern LIKE_A_NOTE = Pattern.compile(
      "(?im)^(speaker\\S* notes?\\b|notes? ?(\\(.*\\):|[-\u2013\uFF1A] )|:::+ ?notes|<aside\\b|\\?{3}$)");
  private static final String STORED = "a[href~=^[^:]*\\.ipynb#]";

  private final Course course;
  private final String notebook;
  private final Links links;
  private final Map<Path, Notebook> notebooks = new HashMap<>();
  private final List<Slide> slides = new ArrayList<>();
  private Part part = Part.TITLE;
  private Consumer<String> warn; // adds the place of the current block

  /** Where in its slide the next block stands. */
  private enum Part {
    TITLE,
    AT_ONCE,
    LATER,
    NOTES
  }

  private MarkdownDeck(Course course, String notebook, Links links) {
    this.course = course;
    this.notebook = notebook;
    this.links = links;
  }

  /** @throws NotebookException with the file and line of the first mistake */
  static List<Slide> of(
      Course course, String file, String notebook, Links links, Consumer<String> warn) {
    MarkdownDeck deck = new MarkdownDeck(course, notebook, links);
    String text = Unseen.marked(file + ":", course.text(file));
    Node document = SafeHtml.parse(text);
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      String before = text.substring(0, block.getSourceSpans().get(0).getInputIndex());
      String place = file + ":" + Unseen.line(before) + ": ";
      deck.warn = slip -> warn.accept(place + slip);
      try {
        if (block instanceof FencedCodeBlock code && code.getClosingFenceLength() == null) {
          throw new NotebookException("this code never ends: close it with a line ```");
        } else if (block instanceof FencedCodeBlock code
            && code.getLiteral()
                .matches("(?s).*\n---\n.*\n`{" + code.getOpeningFenceLength() + "}\\w.*")) {
          deck.warn.accept("this code runs on into a later slide: close it with a line ```");
        }
        Page.of(notebook, SafeHtml.render(block)).body().children().forEach(deck::add);
      } catch (NotebookException wrong) {
        throw new NotebookException(place + wrong.getMessage(), wrong);
      }
    }
    return deck.slides;
  }

  private void add(Element block) {
    if (part == Part.NOTES && (block.is("h3, h4") || block.text().startsWith(Unseen.NOTE))) {
      warn.accept("this is still in the notes above: if a slide begins, put --- before its title");
    }
    if (block.is("hr")) {
      part = Part.TITLE;
    } else if (part == Part.TITLE) {
      if (!block.is("h1, h2, h3") || block.text().contains(Unseen.NOTE)) {
        throw new NotebookException("a slide begins with its title: write \"## \" before it");
      }
      slides.add(new Slide());
      slide().show(linked(block));
      part = Part.AT_ONCE;
    } else if (block.is("h1, h2")) {
      throw new NotebookException(
          "this is a second title on its slide: separate slides by --- between empty lines");
    } else if (beginsNotes(block) || part == Part.NOTES) {
      part = Part.NOTES;
      slide().note(linked(block));
    } else {
      show(block.select(STORED).isEmpty() ? linked(block) : stored(block));
    }
  }

  /** Takes the minutes out of the paragraph that begins with "Note:". */
  private boolean beginsNotes(Element block) {
    if (!block.text().contains(Unseen.NOTE)) {
      return false;
    }
    TextNode text =
        block.nodeStream(TextNode.class).filter(it -> !it.isBlank()).findFirst().orElseThrow();
    Matcher note = NOTE.matcher(text.getWholeText());
    if (!note.lookingAt()) {
      throw new NotebookException(
          "the room would see the note in this HTML: put its tag between backticks");
    }
    if (note.group(1) != null) {
      slide().takes(Double.parseDouble(note.group(1).replace(',', '.')));
    }
    text.text(text.getWholeText().substring(note.end()));
    return true;
  }

  private void show(Element block) {
    if (block.is("h3:matches((?i)^notes?(:|$))")
        || (!block.is("pre") && LIKE_A_NOTE.matcher(block.wholeText()).find())) {
      warn.accept("the room will see this: if it is for the speaker, begin its line with Note:");
    }
    Element image = block.selectFirst("img");
    if (image != null && !block.hasText()) {
      Element figure = new Element("figure");
      block.select("img").forEach(each -> addPicture(figure, each));
      if (!image.hasClass("steps")) {
        slide().showAtOnce(figure);
        return;
      }
      slide().show(figure);
      part = Part.LATER;
      return;
    }
    Elements steps = block.is("ol") ? block.children() : block.select("table.stored tbody > tr");
    boolean comesInSteps = !steps.addClass(Slide.LATER).isEmpty();
    boolean asks = Predictions.isAskedIn(block);
    block.select(":is(li, p):matches(^Predict\\b) ~ *").addClass(Slide.LATER); // in a list or quote
    slide().show(part == Part.LATER && !comesInSteps ? block.addClass(Slide.LATER) : block);
    if (asks) {
      block.addClass("predict");
      slide().beginAnswer();
    }
    part = asks || comesInSteps ? Part.LATER : part;
  }

  /** Adds a picture with its words, folded: those of its notebook, or the description in an SVG. */
  private static void addPicture(Element figure, Element image) {
    Element next = image.nextElementSibling();
    figure.appendChild(image);
    if (next != null && next.is(".in-words")) {
      figure.appendChild(next);
    } else {
      Drawings.words(image).ifPresent(figure::appendChild);
    }
  }

  private Element stored(Element block) {
    Element link = block.selectFirst(STORED);
    if (!block.is("p") || block.childNodeSize() > 1) {
      throw new NotebookException(
          "a link to stored output needs a paragraph of its own: put empty lines around it");
    }
    String[] target = URLDecoder.decode(
            link.attr("href").replace("+", "%2B"), StandardCharsets.UTF_8)
        .split("#", 2);
    String file = "notebooks/" + target[0].replaceFirst("^\\.\\./", "");
    if (course.filesIn("notebooks", Pattern.quote(file)).findAny().isEmpty()) {
      throw new NotebookException("there is no notebook " + target[0] + ": this deck's own is "
          + notebook.replaceFirst("notebooks", ".."));
    }
    Notebook source = notebooks.computeIfAbsent(course.root().resolve(file), Notebook::read);
    Element excerpt = Excerpt.of(source, target[1]).addClass("stored");
    String key = excerpt.attr("alt").matches("(picture)?") ? "alt" : "data-caption";
    return excerpt.is("img") ? excerpt.attr(key, link.text()) : excerpt;
  }

  /** Links count from the notebook's folder, which is above that of the deck. */
  private Element linked(Element block) {
    if (block.select(":not(code)").stream().anyMatch(it -> it.ownText().contains("]("))) {
      throw new NotebookException("this link is broken: close it, and write a space in it as %20");
    }
    Page page = Page.of(notebook, "");
    page.body().appendChild(block);
    List<String> pictures = block.select("img").eachAttr("src");
    Elements written = block.select("a[href], img[src]");
    for (Element link : written) {
      String key = link.is("a") ? "href" : "src";
      link.attr(key, link.attr(key).replaceFirst("^(?!\\w+:)", "slides/"));
    }
    links.complete(page);
    if (block.select("img").size() < pictures.size()) {
      throw new NotebookException("cannot show " + String.join(" or ", pictures)
          + ": expected a file of the course in SVG, PNG, JPEG or GIF, by its path from the deck");
    }
    for (Element link : written) {
      if (link.is("a") && link.parent() == null) {
        warn.accept("the link to " + link.attr("href").replaceFirst("^slides/", "")
            + " becomes text: expected a page or a picture of the site, by its path from the deck");
      } else if (link.is("img") && link.attr("alt").isBlank()) {
        warn.accept("this picture has no description: say between ![ and ] what it shows");
      }
      if (link.attr("src").startsWith(Drawings.SVG) && !Drawings.source(link).contains("xmlns")) {
        throw new NotebookException("an SVG file needs xmlns=\"http://www.w3.org/2000/svg\"");
      }
    }
    return block;
  }

  private Slide slide() {
    return slides.get(slides.size() - 1);
  }
}
