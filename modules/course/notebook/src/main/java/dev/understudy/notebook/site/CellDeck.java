package dev.understudy.notebook.site;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import dev.understudy.notebook.internal.Predictions;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** The deck of a notebook that has no source for one: its cells, by Jupyter's slide types. */
final class CellDeck {
  private static final String TAG = "slide:";

  private CellDeck() {}

  /** Empty if no cell begins a slide. */
  static List<Slide> of(Course course, String file, Links links) {
    List<NotebookCell> cells = Notebook.read(course.root().resolve(file)).cells().stream()
        .filter(cell -> cell.isCode() || cell.isMarkdown())
        .toList();
    List<Slide> slides = new ArrayList<>();
    if (cells.stream().noneMatch(cell -> cell.slideType().endsWith("slide"))) {
      return slides;
    }
    Page page = Page.read(course, file);
    Questions.ask(page, course);
    List<Element> html = page.body().children();
    boolean isAsked = false; // an earlier cell of the slide asks for a prediction
    for (int i = 0; i < cells.size(); i++) {
      NotebookCell cell = cells.get(i);
      String type = cell.slideType();
      if (type.equals("skip")) {
        continue;
      }
      if (type.endsWith("slide") || slides.isEmpty()) {
        slides.add(new Slide());
      }
      Slide slide = slides.get(slides.size() - 1);
      Element own = html.get(i);
      if (cell.isMarkdown()) {
        own = ofText(file + ", cell " + (i + 1) + " from the top, line ", cell.source());
      }
      links.complete(new Page(file, own));
      Drawings.addWords(new Page(file, own));
      Elements blocks = cell.isCode() ? ofCode(file, cell, own) : own.children();
      if (type.equals("fragment")) {
        slide.beginFragment();
      }
      isAsked &= !type.matches(".*slide|fragment");
      for (Element block : blocks) {
        if (type.equals("notes") || block.is(".note")) {
          slide.note(block);
          continue;
        }
        if (isAsked && !block.is(".source, .answer")) {
          slide.beginAnswer();
          isAsked = false;
        }
        slide.show(block);
      }
      isAsked |= cell.answersPrediction()
          || blocks.not("div, .answer, .notes *").stream().anyMatch(Predictions::isAskedIn);
    }
    return slides;
  }

  /** Notes reach to the end of their cell. */
  private static Element ofText(String place, String source) {
    String[] parts = (Unseen.marked(place, source) + Unseen.NOTE).split(Unseen.NOTE, 2);
    String notes = SafeHtml.ofMarkdown(parts[1].replace(Unseen.NOTE, "").strip());
    return Page.of("", SafeHtml.ofMarkdown(parts[0]) + "<div class=note>" + notes + "</div>")
        .body();
  }

  /** The code that the tags choose, or all of it; then the outputs, or a question's answer. */
  private static Elements ofCode(String file, NotebookCell cell, Element html) {
    List<String> names = cell.tags().stream()
        .filter(tag -> tag.startsWith(TAG))
        .map(tag -> tag.substring(TAG.length()))
        .toList();
    NamedCode code = new NamedCode(cell.source());
    for (String name : names) {
      if (!code.names().contains(name)) {
        throw new NotebookException(file + ": the tag " + TAG + name + " of cell " + cell.number()
            + " names no class or method of that cell. "
            + (code.names().isEmpty()
                ? "Remove it."
                : "Choose from " + TAG + String.join(", " + TAG, code.names()) + "."));
      }
    }
    if (!names.isEmpty()) {
      html.select(".source").html(NamedCode.html(code.of(names)).outerHtml());
    }
    html.select(".question > details").addClass("answer");
    return html.select("> .source, > .output, details.answer");
  }
}
