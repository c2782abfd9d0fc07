package dev.understudy.notebook.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import testlog.OurFiles;

/** A link of this course stays a link on the site, and leads to a text about what it names. */
@Tag("thorough") // it reads the notebooks, which a learner changes
class LinkTargetsTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
  private static final Course COURSE = new Course(ROOT);

  private final Map<String, Page> pages = new TreeMap<>();

  private Page page(String file) {
    return pages.computeIfAbsent(file, _ -> Page.read(COURSE, file));
  }

  private List<Page> ourPages() {
    return COURSE.files().stream()
        .filter(file -> OurFiles.has(ROOT.resolve(file)))
        .map(this::page)
        .toList();
  }

  @Test
  @DisplayName("No link becomes plain text on the site, but those to pages that it leaves out")
  void noPlainText() {
    List<Page> all = new ArrayList<>(ourPages());
    all.add(FrontPage.introduction(COURSE, page(Course.FRONT)));
    LinkedFiles linked = new LinkedFiles(COURSE, Map.of());
    Links links = new Links(ROOT, all, Set.of("play/index.html"), linked); // the command adds it
    List<String> lost = new ArrayList<>();
    all.forEach(page -> lost.addAll(lostLinks(page, links)));
    for (int i = 0; i < linked.pages().size(); i++) {
      lost.addAll(lostLinks(linked.pages().get(i), links));
    }
    assertThat(lost)
        .filteredOn(link -> !link.contains("/yours/")) // the command adds the stubs
        .as("link to something else, or add the file to LinkedFiles")
        .allMatch(link -> link.endsWith(" docs/INSTRUCTOR.md") || link.endsWith(" docs/FRONT.md"));
  }

  private static List<String> lostLinks(Page page, Links links) {
    List<Element> before = List.copyOf(page.body().select("a[href]"));
    links.complete(page);
    return before.stream()
        .filter(link -> !link.hasParent())
        .map(link -> page.file() + " links to " + Links.file(page, link.attr("href")))
        .toList();
  }

  @Test
  @DisplayName("The chapter to which a term of the glossary leads uses that term")
  void glossary() {
    Page glossary = page(Course.GLOSSARY);
    List<String> unused = new ArrayList<>();
    for (Element row : glossary.body().select("tr[id]")) {
      String chapter = Links.files(glossary, row.child(3)).getFirst();
      page(chapter).body().select(".output").remove();
      String text = page(chapter).body().text();
      // "session, in coordination" is one term.
      Stream.of(row.child(0).text().replaceFirst(", in .*", "").split(", "))
          .filter(term -> !usesOf(term).matcher(text).find())
          .forEach(term -> unused.add(term + " is not in " + chapter));
    }
    assertThat(glossary.body().select("tr[id]")).isNotEmpty();
    assertThat(unused).isEmpty();
  }

  /** The words of a term with any endings, and with up to two others between them. */
  private static Pattern usesOf(String term) {
    String words = Stream.of(term.toLowerCase(Locale.ROOT).split("[ -]"))
        .map(word -> Pattern.quote(word.replaceFirst("(?<=\\w{4})(ence|ent|ing|ly|e|s)$", "")))
        .collect(Collectors.joining("\\w*\\W*(\\w+ ){0,2}"));
    return Pattern.compile("\\b" + words, Pattern.CASE_INSENSITIVE);
  }

  @Test
  @DisplayName("A module's name that links to a section of the map is in that section")
  void modules() {
    Element map = page(Course.MODULES).body();
    List<String> missing = new ArrayList<>();
    for (Page page : ourPages()) {
      for (Element link : page.body().select("a[href*=#]:has(> code)")) {
        String href = link.attr("href");
        if (Links.file(page, href).equals(Course.MODULES)
            && !namesBelow(map.getElementById(href.replaceFirst(".*#", "")))
                .contains(link.text())) {
          missing.add(page.file() + ": " + link.text() + " is not in " + href);
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  private static List<String> namesBelow(Element heading) {
    return heading.nextElementSiblings().stream()
        .takeWhile(block -> !block.is("h2"))
        .flatMap(block -> block.select("code").eachText().stream())
        .toList();
  }
}
