package dev.understudy.notebook.site;

import dev.understudy.notebook.JavaColors;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/**
 * A page before it is added to the site.
 *
 * @param file its source in the project
 * @param body its content, which {@link Site} completes
 */
record Page(String file, Element body) {
  static Page read(Course course, String file) {
    return of(file, course.html(file));
  }

  boolean isNotebook() {
    return file.endsWith(".ipynb");
  }

  static Page of(String file, String html) {
    Element body = Jsoup.parseBodyFragment(html).body();
    body.ownerDocument().outputSettings().prettyPrint(false);
    Page page = new Page(file, body);
    page.nameHeadings();
    body.select("pre > code.language-java")
        .forEach(code -> code.html(JavaColors.html(code.wholeText())));
    return page;
  }

  /** The path in the site. A README becomes the index of its folder. */
  String target() {
    return file.replaceFirst("\\.(md|ipynb)$", ".html")
        .replaceFirst("README\\.html$", "index.html");
  }

  /**
   * True if the pages belong to the same sequence, because both are notebooks, exercises or
   * documents.
   */
  boolean isBeside(Page other) {
    return !series().isEmpty() && series().equals(other.series());
  }

  private String series() {
    return file.replaceFirst("[^/]+(/README\\.md)?$", "");
  }

  String title() {
    Element heading = body.selectFirst("h1");
    return heading == null ? file : heading.text();
  }

  /** Adds an anchor to each heading, with the same name as on code-hosting sites. */
  private void nameHeadings() {
    Set<String> names = new TreeSet<>();
    for (Element heading : body.select("h1, h2, h3, h4")) {
      String name = heading
          .text()
          .toLowerCase(Locale.ROOT)
          .replaceAll("[^\\p{L}\\p{N} _-]", "")
          .replace(' ', '-');
      String free = name;
      for (int i = 1; !names.add(free); i++) {
        free = name + "-" + i;
      }
      heading.id(free);
    }
  }

  /** Adds a list of the sections below the title, if there are enough of them. */
  void addContents() {
    List<Element> sections = body.select("h2");
    Element title = body.selectFirst("h1");
    if (sections.size() < 3 || title == null) {
      return;
    }
    Element contents = new Element("details").addClass("contents");
    contents.appendElement("summary").text("On this page");
    Element list = contents.appendElement("ul");
    for (Element section : sections) {
      list.appendElement("li")
          .appendElement("a")
          .attr("href", "#" + section.id())
          .text(section.text());
    }
    title.after(contents);
  }
}
