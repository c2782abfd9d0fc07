package dev.understudy.notebook.site;

import java.nio.file.Files;
import java.util.List;
import java.util.function.Function;
import org.jsoup.nodes.Element;

/** The first page of the site: what the course is, and its lessons. */
final class FrontPage {
  private FrontPage() {}

  /** The text of the course's own front page, or else the title and first paragraph of its README. */
  static Page introduction(Course course, Page readme) {
    if (!Files.exists(course.root().resolve(Course.INTRODUCTION))) {
      Element first = readme.body().selectFirst("body > p");
      return Page.of(Course.FRONT, "<h1>Understudy</h1>" + (first == null ? "" : first) + """
          <p>Each lesson shows what its code did in the last run. To run it yourself you need the
          project's folder and a JDK 25 or later. There, <code>./lab</code> opens the notebooks, and
          <code>./lab watch</code> leads through the exercises.</p>""");
    }
    Element text = Page.read(course, Course.INTRODUCTION).body();
    text.select("a[href~=^[^/#][^:]*$]")
        .forEach(link -> link.attr("href", "docs/" + link.attr("href")));
    text.select("img[src~=^[^/][^:]*$]")
        .forEach(image -> image.attr("src", "docs/" + image.attr("src")));
    text.select("a[href^=site:]")
        .forEach(link -> link.attr("href", link.attr("href").replaceFirst("site:", "")));
    return new Page(Course.FRONT, text);
  }

  /** Puts the introduction into sections, and adds the lessons. */
  static void complete(
      Page front, Contents contents, Element extras, Function<Page, Element> about) {
    List<Element> blocks = front.body().children();
    Element section = front.body().appendElement("section").addClass("hero");
    for (Element block : blocks) {
      section = block.is("h2") ? front.body().appendElement("section") : section;
      section.appendChild(block);
    }
    Element lessons = front.body().appendElement("section").addClass("lessons");
    lessons.append("<h2 id=the-course>The course</h2>").appendChild(extras);
    contents.parts().forEach((part, pages) -> {
      lessons.appendElement("h3").text(part);
      Element list = lessons.appendElement("ul");
      pages.forEach(page -> list.appendElement("li")
          .appendChild(page.linkFrom(front))
          .appendChild(about.apply(page)));
    });
  }
}
