package dev.understudy.notebook.site;

import dev.understudy.notebook.NotebookException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;

/** The page with the slides of a notebook. Without reveal.js they follow each other as a document. */
final class Slides {
  private static final String FOLDER = "slides/";
  private static final String SOURCES = "notebooks/slides/";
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
      <nav><a href="../index.html">Course</a> <a href="%s">Lesson</a> <a id="other" href="%s?plain" hidden>Plain page</a></nav>
      <main class="reveal"><div class="slides">%s</div></main>
      %s
      <script>%s</script>
      </body>
      </html>
      """;

  private static final String SCRIPTS =
      "<script src=\"reveal/reveal.js\"></script><script src=\"reveal/notes.js\"></script>";

  private Slides() {}

  /** Adds a deck to the files of a site for each notebook that has slides. */
  static void add(
      Course course,
      List<Page> notebooks,
      Links links,
      Map<String, byte[]> files,
      Consumer<String> warn) {
    course
        .filesIn(SOURCES, SOURCES + "(?!README|\\.)[^/]+\\.(?!md$)(?i:md|markdown)")
        .forEach(file -> warn.accept(file + " is left out: the name of a deck ends in .md"));
    Map<String, String> sources =
        sources(course, notebooks.stream().map(Page::file).toList());
    for (Page notebook : notebooks) {
      String file = notebook.file();
      List<Slide> slides = sources.containsKey(file)
          ? MarkdownDeck.of(course, sources.get(file), file, links, warn)
          : CellDeck.of(course, file, links);
      if (!slides.isEmpty()) {
        String html = html(notebook, slides, files.containsKey(REVEAL + "reveal.js"));
        files.put(
            notebook.target().replaceFirst("notebooks/", FOLDER),
            html.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /** By notebook. The name of a deck is that of its notebook, or its part before a hyphen. */
  private static Map<String, String> sources(Course course, List<String> notebooks) {
    Map<String, String> sources = new HashMap<>();
    for (String deck :
        course.filesIn(SOURCES, SOURCES + "(?!README|\\.)[^/]+\\.md").toList()) {
      String name = deck.substring(SOURCES.length(), deck.lastIndexOf('.'));
      String file = "/" + Pattern.quote(name) + "(-[^/#]*)?\\.ipynb";
      String text = course.text(deck);
      List<String> owners = new ArrayList<>(
          notebooks.stream().filter(it -> it.matches("notebooks" + file)).toList());
      if (owners.isEmpty() && Pattern.compile(file).matcher(text).find()) {
        continue; // its notebook was taken out of the course
      }
      if (owners.size() > 1) {
        owners.removeIf(it -> !text.contains(it.replaceFirst("notebooks", "")));
      }
      if (owners.size() != 1 || sources.put(owners.get(0), deck) != null) {
        throw new NotebookException(deck + " must be the only deck of exactly one notebook:"
            + " give it the name of that notebook, with .md in place of .ipynb");
      }
    }
    return sources;
  }

  private static String html(Page notebook, List<Slide> slides, boolean hasReveal) {
    Element body = Page.of("", "").body();
    double total = slides.stream().mapToDouble(Slide::minutes).sum();
    double begin = 0;
    for (Slide slide : slides) {
      body.appendChild(slide.html(begin, total));
      begin += slide.minutes();
    }
    body.select(".picture > input").remove();
    body.select(".picture").unwrap();
    body.select("[id]").removeAttr("id");
    body.select("pre, table").attr("tabindex", "0"); // they may scroll
    String lesson = Entities.escape(Links.address(notebook, notebook.target()));
    return DOCUMENT.formatted(
        Entities.escape(notebook.title()),
        Site.resource("slides.css"),
        lesson,
        lesson.replaceFirst("notebooks/", FOLDER),
        body.html(),
        hasReveal ? SCRIPTS : "",
        Site.resource("slides.js"));
  }
}
