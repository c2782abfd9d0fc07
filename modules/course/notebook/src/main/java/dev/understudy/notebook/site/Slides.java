package dev.understudy.notebook.site;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Entities;

/** The page with the slides of a notebook. Without reveal.js they follow each other as a document. */
final class Slides {
  private static final String FOLDER = "slides/";
  private static final String REVEAL = FOLDER + "reveal/";

  /** The speaker view of reveal.js writes a script into a window that inherits this policy. */
  private static final String DOCUMENT = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'self' file: 'unsafe-inline'; script-src 'self' file: 'unsafe-inline'; frame-src 'self' file:; form-action 'none'">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%s</title>
      <style>%s</style>
      </head>
      <body>
      <div class="reveal"><div class="slides">%s</div></div>
      %s
      <script>%s</script>
      </body>
      </html>
      """;

  private static final String SCRIPTS =
      "<script src=\"reveal/reveal.js\"></script><script src=\"reveal/notes.js\"></script>";

  private Slides() {}

  /** Adds the slides of this notebook to the files of a site, if it has any. */
  static void add(Course course, String file, Links links, Map<String, byte[]> files) {
    Page page = Page.read(course, file);
    List<NotebookCell> cells = Notebook.read(course.root().resolve(file)).cells().stream()
        .filter(cell -> cell.isCode() || cell.isMarkdown())
        .toList();
    String title = Entities.escape(page.title());
    Questions.ask(page, course);
    links.complete(page);
    page.body().select(".picture > input").remove();
    page.body().select(".picture").unwrap();
    page.body().select("[id]").removeAttr("id");
    List<Slide> slides;
    try {
      slides = Deck.of(cells, page);
    } catch (NotebookException wrong) {
      throw new NotebookException(file + ": " + wrong.getMessage(), wrong);
    }
    if (slides.isEmpty()) {
      return;
    }
    double total = slides.stream().mapToDouble(Slide::minutes).sum();
    double begin = 0;
    page.body().empty();
    for (Slide slide : slides) {
      double minutes = slide.minutes();
      page.body().appendChild(slide.html(begin, total));
      begin += minutes;
    }
    String html = DOCUMENT.formatted(
        title,
        Site.resource("slides.css"),
        page.body().html(),
        files.containsKey(REVEAL + "reveal.js") ? SCRIPTS : "",
        Site.resource("slides.js"));
    files.put(
        page.target().replaceFirst("notebooks/", FOLDER), html.getBytes(StandardCharsets.UTF_8));
  }
}
