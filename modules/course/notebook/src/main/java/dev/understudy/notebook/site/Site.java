package dev.understudy.notebook.site;

import dev.understudy.notebook.HtmlPage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;

/**
 * Creates the pages of the course: notebooks with their outputs, exercises, documents, slides, the notes
 * and a search. The same project gives the same bytes.
 */
public final class Site {
  /**
   * Allows only our style, our script, the pictures in the page itself and frames of the site.
   * Browsers differ on whether 'self' covers files on a disk.
   */
  private static final String DOCUMENT = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'sha256-%s'; script-src 'sha256-%s'; frame-src 'self' file:; form-action 'none'">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%s</title>
      <style>%s</style>
      </head>
      <body>
      %s
      <main class="%s">%s</main>
      %s
      <script>%s</script>
      </body>
      </html>
      """;

  private static final String PRACTICE = "practice.html";

  private final String style = HtmlPage.style().replace("\r\n", "\n") + resource("site.css");
  private final String script = resource("site.js");
  private final List<Page> pages = new ArrayList<>();
  private final Map<String, byte[]> files;
  private final Links links;

  private Site(Course course, Map<String, byte[]> attached, String practice) {
    files = new TreeMap<>(attached);
    pages.add(Page.of(Course.FRONT, SafeHtml.ofMarkdown(course.front())));
    course.files().forEach(file -> pages.add(Page.read(course, file)));
    List<Page> notebooks = pages.stream().filter(Page::isNotebook).toList();
    Optional<Page> notes = Notes.of(notebooks);
    for (Page notebook : notebooks) {
      Questions.ask(notebook, course);
      Predictions.fold(notebook);
    }
    Page search = Search.of(pages, attached.keySet());
    notes.ifPresent(pages::add);
    if (!practice.isEmpty()) {
      Page page = Page.of(PRACTICE, practice);
      page.body().select("[style]").removeAttr("style"); // the policy refuses them
      pages.add(page);
    }
    pages.add(search);
    links = new Links(course.root(), pages, attached.keySet());
    Slides.add(course, notebooks, links, files);
  }

  /**
   * The files of the site for this project, by path.
   *
   * @throws dev.understudy.notebook.NotebookException if a notebook cannot be read
   */
  public static Map<String, byte[]> of(Path project) {
    return of(project, Map.of(), "");
  }

  /**
   * The same, with parts that other modules make.
   *
   * @param attached files to include as they are. The pages link to {@code javadoc/index.html}, and
   *     show {@code play/index.html} where a notebook names a mission that has a {@code
   *     play/NAME.js}. Slides use reveal.js if it is in {@code slides/reveal}.
   * @param practice the body of the page with practice questions, as trusted HTML; "" for none
   */
  public static Map<String, byte[]> of(
      Path project, Map<String, byte[]> attached, String practice) {
    Site site = new Site(new Course(project), attached, practice);
    for (int i = 0; i < site.pages.size(); i++) {
      site.files.put(site.pages.get(i).target(), site.document(i).getBytes(StandardCharsets.UTF_8));
    }
    site.files.putAll(site.links.figures());
    return site.files;
  }

  /** The HTML of a question for the practice page. All arguments are plain text. */
  public static String question(String prompt, List<String> choices, String answer, String reason) {
    return Questions.choice(prompt, choices, answer, reason, "").outerHtml();
  }

  /** The links at the top of every page, to those parts that this site has. */
  private Element top(Page page) {
    Element top = new Element("nav").addClass("top");
    BiConsumer<String, String> offer = (text, target) -> {
      if (files.containsKey(target) || pages.stream().map(Page::target).anyMatch(target::equals)) {
        top.appendElement("a").attr("href", Links.address(page, target)).text(text);
      }
    };
    offer.accept("Understudy", "index.html");
    offer.accept("Exercises", "exercises/index.html");
    offer.accept("Notes", Notes.FILE);
    offer.accept("Practice", PRACTICE);
    offer.accept("Glossary", "docs/GLOSSARY.html");
    offer.accept("Javadoc", SiteJavadoc.FOLDER + "index.html");
    offer.accept("Search", Search.FILE);
    if (page.isNotebook()) {
      offer.accept("Slides", page.target().replaceFirst("notebooks/", "slides/"));
    }
    return top;
  }

  private String document(int index) {
    Page page = pages.get(index);
    Element neighbours = new Element("nav");
    if (index > 0 && pages.get(index - 1).isBeside(page)) {
      Page previous = pages.get(index - 1);
      neighbours.appendChild(link(page, previous, "\u2190 " + previous.title()));
    }
    if (index < pages.size() - 1 && pages.get(index + 1).isBeside(page)) {
      Page next = pages.get(index + 1);
      neighbours.appendChild(link(page, next, next.title() + " \u2192").addClass("next"));
    }
    links.complete(page);
    page.addContents();
    if (page.isNotebook()) {
      Recordings.show(page, files.keySet());
    }
    String title = Entities.escape(page.title());
    String kind = page.file().equals(Course.FRONT) ? "front" : "page";
    String body = page.body().html();
    return DOCUMENT.formatted(
        hash(style), hash(script), title, style, top(page), kind, body, neighbours, script);
  }

  private static String hash(String text) {
    return Base64.getEncoder().encodeToString(sha256(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static Element link(Page from, Page to, String text) {
    return new Element("a").attr("href", Links.address(from, to.target())).text(text);
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible); // every Java has it
    }
  }

  static String resource(String name) {
    try (InputStream file = Site.class.getResourceAsStream(name)) {
      // A browser hashes the text with its line ends normalized.
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
