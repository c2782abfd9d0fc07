package dev.understudy.notebook.site;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jsoup.nodes.Element;

/**
 * The search page. It lists all sections with their text hidden, and the script filters that list.
 * So it needs no server, and without scripts it is a table of contents.
 */
final class Search {
  static final String FILE = "search.html";

  private static final String CLASS_PAGE = SiteJavadoc.FOLDER + "dev/[a-z/]+/[A-Z]\\w*\\.html";

  private final Page page = Page.of(FILE, """
      <h1>Search</h1>
      <noscript><p>The search needs scripts. These are all sections of the course.</p></noscript>
      <input id="words" type="search" aria-label="Words to search for" hidden>
      <p id="count" role="status"></p><ul id="found"></ul><ul id="sections"></ul>
      """);
  private final Element sections = page.body().getElementById("sections");

  private Search() {}

  static Page of(List<Page> pages, Function<Page, String> subjects, Set<String> attached) {
    Search search = new Search();
    pages.forEach(page -> search.addSections(page, subjects.apply(page)));
    attached.stream().filter(file -> file.matches(CLASS_PAGE)).sorted().forEach(file -> {
      String name = file.replaceAll(".*/|\\.html", "");
      search.add(file, name, "Javadoc").parent().addClass("class").attr("hidden", true);
    });
    return search.page;
  }

  private void addSections(Page source, String subjects) {
    String address = Links.address(page, source.file());
    Element text = add(address, source.title(), subjects);
    text.parent().addClass("whole");
    String section = source.title();
    Element body = source.body().clone();
    body.select(".in-words").remove(); // lists of arrows, in which every name would be found
    body.select("blockquote .fold").remove(); // what a task should show
    for (Element block : body.select("body > :not(.cell), .cell > *")) {
      if (block.is("h2, h3")) {
        section = block.text();
        text = add(address + "#" + block.id(), section, source.title());
      } else if (block.is("table:has(tr[id])")) {
        block.select("tr[id]").forEach(row -> addTerm(address, row, source.title()));
      } else if (block.is(".answer")) {
        Element answer =
            add(address + "#" + block.id(), section, source.title() + ", in an answer");
        answer.text(block.text()).parent().addClass("spoiler").attr("hidden", true);
      } else if (block.is(".source:has(> .folded)")) {
        String fold = address + "#" + block.child(0).id();
        Element code = add(fold, section, source.title() + ", in folded code");
        code.text(block.text()).parent().addClass("in-fold").attr("hidden", true);
      } else if (!block.is("h1, .number, .question")) {
        text.appendText(block.text() + " ");
      }
    }
  }

  private void addTerm(String address, Element row, String where) {
    Element meaning = add(address + "#" + row.id(), row.child(0).text(), where);
    meaning.text(String.join(" · ", row.child(0).nextElementSiblings().eachText()));
    meaning.parent().addClass("term").attr("hidden", true);
  }

  /** Adds an entry, and returns the element for its text. */
  private Element add(String address, String title, String where) {
    Element entry = sections.appendElement("li");
    entry.appendElement("a").attr("href", address).text(title);
    entry.appendText(" ").appendElement("small").text(where);
    return entry.appendElement("p").attr("hidden", true);
  }
}
