package dev.understudy.notebook.site;

import java.util.List;
import java.util.Optional;
import org.jsoup.nodes.Element;

/** The revision screens of all notebooks, as one page to print. */
final class Notes {
  static final String FILE = "notes.html";

  private Notes() {}

  /** Empty if no notebook has such a screen. */
  static Optional<Page> of(List<Page> notebooks) {
    Element all = Page.of(FILE, "").body();
    for (Page notebook : notebooks) {
      Element heading = notebook.body().selectFirst("h2:contains(One screen to revise from)");
      if (heading == null) {
        continue;
      }
      Element screen = all.appendElement("section").addClass("screen");
      screen.appendElement("h2").appendElement("a").attr("href", "#").text(notebook.title());
      heading.nextElementSiblings().forEach(block -> screen.appendChild(block.clone()));
      heading.parent().nextElementSiblings().stream()
          .takeWhile(cell -> cell.select("h1, h2, .source").isEmpty())
          .forEach(cell -> screen.appendChildren(cell.clone().children()));
      String address = Links.address(Page.of(FILE, ""), notebook.file());
      for (Element link : screen.select("a[href], img[src]")) {
        String key = link.hasAttr("href") ? "href" : "src";
        String target = link.attr(key);
        if (!target.matches("(?s)\\w+:.*")) {
          link.attr(key, (target.startsWith("#") ? address : "notebooks/") + target);
        }
      }
    }
    return all.childrenSize() == 0
        ? Optional.empty()
        : Optional.of(Page.of(FILE, "<h1>Notes to revise from</h1>" + all.html()));
  }
}
