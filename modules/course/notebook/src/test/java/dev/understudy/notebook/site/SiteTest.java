package dev.understudy.notebook.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough") // it reads the notebooks, which a learner changes
class SiteTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
  private static Map<String, byte[]> files;
  private static Map<String, Document> pages;

  @TempDir
  private Path project;

  @BeforeAll
  static void makeSiteOfThisCourse() {
    files = Site.of(ROOT);
    pages = parsed(files);
    pages.values().removeIf(page -> !page.select("meta[http-equiv=refresh]").isEmpty());
  }

  private static Map<String, Document> parsed(Map<String, byte[]> files) {
    Map<String, Document> pages = new TreeMap<>();
    files.forEach((name, content) -> {
      if (name.endsWith(".html")) {
        pages.put(name, Jsoup.parse(new String(content, StandardCharsets.UTF_8)));
      }
    });
    return pages;
  }

  @Test
  @DisplayName("Every notebook and every exercise has a page, and the front page leads to it")
  void lessons() throws IOException {
    Set<String> front = linksOf("index.html");
    assertThat(expected("notebooks", "(\\d+[a-z]?-.*)\\.ipynb", "notebooks/$1.html"))
        .hasSizeGreaterThan(10)
        .allSatisfy(page -> assertThat(front).contains(page));
    assertThat(expected("exercises", "(p?\\d+-.*)", "exercises/$1/index.html"))
        .hasSizeGreaterThan(10)
        .allSatisfy(page -> assertThat(front).contains(page));
    assertThat(pages.get("notebooks/04-asynchronous-replication-and-lag.html").select("nav a"))
        .extracting(Element::text)
        .contains("Understudy", "Glossary")
        .anyMatch(text -> text.equals("\u2190 Write your own node"))
        .anyMatch(text -> text.startsWith("N04b · "));
  }

  @Test
  @DisplayName("Each drawing and each stored picture of a lesson has its words, folded")
  void words() {
    Document lesson = pages.get("notebooks/04-asynchronous-replication-and-lag.html");
    assertThat(lesson.select("details.in-words:not([open])"))
        .hasSameSizeAs(lesson.select("img[src^=data:image/svg]"))
        .hasSizeGreaterThan(lesson.select("p img").size());
    assertThat(lesson.select("p:has(img) + .in-words")).isNotEmpty();
  }

  @Test
  @DisplayName("What a task should show is folded, open in the book, and not found by the search")
  void folds() {
    String task = "blockquote > details:has(summary:contains(What you should see))";
    Document lesson = pages.get("notebooks/04-asynchronous-replication-and-lag.html");
    assertThat(lesson.select(task + ":not([open]) > p")).hasSize(3);
    assertThat(pages.get("book.html").select(task)).isNotEmpty().allMatch(it -> it.hasAttr("open"));
    assertThat(pages.get("search.html").text())
        .doesNotContain(lesson.selectFirst(task).text());
    assertThat(SafeHtml.ofMarkdown("<details><summary><img src=x></summary>\n\na\n\n</details>"))
        .contains("<summary>&lt;img src=x&gt;</summary>");
  }

  @Test
  @DisplayName("A fold on one line keeps code and emphasis, and no other HTML")
  void foldedLine() {
    String line = "<details><summary>See</summary><code onclick=x>a -&gt; $1</code> is <em>b</em>"
        + "<script>c</script><img src=x></details>";
    assertThat(SafeHtml.ofMarkdown(line))
        .contains("<summary>See</summary><p><code>a -&gt; $1</code> is <em>b</em></p></details>");
    assertThat(SafeHtml.ofMarkdown("`" + line + "`")).doesNotContain("<details");
  }

  @Test
  @DisplayName("The course's table has the subjects and the exercises that the front page shows")
  void table() {
    List<Element> rows = Page.read(new Course(ROOT), Course.LESSONS).body().select("td:eq(1)");
    List<Element> lessons = pages.get("index.html").select(".lessons li");
    assertThat(lessons).hasSameSizeAs(rows).hasSizeGreaterThan(10);
    for (int i = 0; i < rows.size(); i++) {
      Element row = rows.get(i).parent();
      Element lesson = lessons.get(i);
      assertThat(lesson.select(".subjects").text())
          .isNotEmpty()
          .isEqualTo(row.child(2).text());
      assertThat(lesson.select(".facts").text())
          .matches(lesson.text().startsWith("A tour") ? "60 min" : "\\d+ min Slides.*");
      assertThat(lesson.select("[href^=exercises]").eachAttr("href"))
          .as(lesson.text())
          .isEqualTo(row.child(3).select("a").eachAttr("href").stream()
              .map(href -> href.replace("../", "").replace("README.md", "index.html"))
              .toList());
    }
  }

  @Test
  @DisplayName("No link of the front page's text is lost, and each document has a reader")
  void front() {
    Document front = pages.get("index.html");
    assertThat(front.select("main > section:not(.lessons) a"))
        .hasSameSizeAs(
            Page.read(new Course(ROOT), Course.INTRODUCTION).body().select("a:not([href^=site:])"));
    assertThat(front.select(".hero img")).hasSize(1);
    assertThat(front.select(".side details details > summary").eachText())
        .containsExactly(
            "Exercises",
            "Modules",
            "For learners",
            "For teachers",
            "For programmers",
            "For contributors");
  }

  @Test
  @DisplayName("The menu and the book have the exercises in the order of the course")
  void orderOfExercises() {
    assertThat(pages.get("index.html").select(".side a span").eachText())
        .containsSequence("E20", "E22", "E23", "E21");
    assertThat(pages.get("book.html").select("article h1").text())
        .containsSubsequence("E20", "E22", "E23", "E21");
  }

  @Test
  @DisplayName("Each lesson module has a page, to which the map of the modules leads")
  void modules() throws IOException {
    List<String> map = pages.get("modules/index.html").select("main a").eachAttr("href");
    for (String folder : List.of("modules/concepts", "modules/extensions")) {
      assertThat(expected(folder, "(?!target)(\\w+)", "../" + folder + "/$1/index.html"))
          .hasSizeGreaterThan(5)
          .isSubsetOf(map);
    }
  }

  @Test
  @DisplayName("The folders' READMEs sort the pages, unless the root README has the tables")
  void indexes() throws IOException {
    String lessons = "\n\n| | Notebook |\n|-|-|\n| %s | [a](%s) |\n\n";
    String documents = "\n\n| %s |\n|-|\n| [a](%s) |\n\n";
    String readme = "# Toys\n\n## Pages" + documents.formatted("For cats", "docs/A.md");
    writeNotebook("a", "# A");
    write("docs/A.md", "# A\n\n[all](../docs)");
    write("notebooks/README.md", "# Any title" + lessons.formatted("Bears", "a.ipynb"));
    write("docs/README.md", "# Any title" + documents.formatted("For bears", "A.md"));
    write("README.md", readme);
    String groups = ".side b, .side details details > summary";
    Document page = parsed(Site.of(project)).get("docs/A.html");
    assertThat(page.select(groups).eachText()).startsWith("Bears", "For bears");
    assertThat(page.select("main a").attr("href")).isEqualTo("../docs/index.html");

    write("README.md", readme + "## The course" + lessons.formatted("Cats", "notebooks/a.ipynb"));
    assertThat(parsed(Site.of(project)).get("docs/A.html").select(groups).eachText())
        .startsWith("Cats", "For cats");
  }

  @Test
  @DisplayName("The book has every picture, table and answer of its chapters, and links to itself")
  void book() throws IOException {
    Document book = pages.get("book.html");
    List<Element> chapters = Stream.of(
            expected("notebooks", "(.*)\\.ipynb", "notebooks/$1.html"),
            expected("exercises", "(p?\\d+-.*)", "exercises/$1/index.html"),
            List.of("exercises/index.html", "docs/GLOSSARY.html"))
        .flatMap(List::stream)
        .map(name -> pages.get(name).selectFirst("main"))
        .toList();
    for (String part : List.of("h1", "img", "table", "pre", ".answer", ".because")) {
      assertThat(book.select("article " + part).size())
          .as(part)
          .isEqualTo(chapters.stream().mapToInt(it -> it.select(part).size()).sum());
    }
    assertThat(book.select(".contents a[href^=#]")).hasSameSizeAs(chapters);
    assertThat(book.select(".answer:not([open]), .question > details:not([open]), .in-words[open]"))
        .isEmpty();
    assertThat(book.select(
            "a[href~=^(notebooks(?!/index)/.*|exercises.*/index.)html], .side .sections a, iframe"))
        .isEmpty();
  }

  @Test
  @DisplayName("Each page has unique ids, the contents, and blocks that the keyboard can scroll")
  void keyboard() {
    pages.forEach((name, page) -> {
      if (!name.startsWith("slides/")) {
        assertThat(page.select("[id]").eachAttr("id")).as(name).doesNotHaveDuplicates();
        assertThat(page.selectFirst("a").attr("href"))
            .isEqualTo("#" + page.selectFirst("main").id());
        assertThat(page.select(".side li").size()).as(name).isGreaterThan(50);
        assertThat(page.select(":is(pre, table):not([tabindex])")).as(name).isEmpty();
      }
    });
    Document lesson = pages.get("notebooks/13-four-fences.html");
    assertThat(lesson.select("[aria-current] + .sections a").eachText())
        .isNotEmpty()
        .isEqualTo(lesson.select("main h2").eachText());
  }

  @Test
  @DisplayName("A teacher's notebooks and documents are listed, with what they say of themselves")
  void own() throws IOException {
    write("README.md", """
        # Toys

        ## The course

        | | Notebook |
        |---|---|
        | First | [b](<notebooks/b b.ipynb>) |
        | Gone | [z](notebooks/z.ipynb) |
        """);
    writeNotebook("a", "No title. **Time** 1 hour 30 minutes");
    writeNotebook("b b", "# Bear\\n\\n**Subjects:** <i>, `fur` · **Time** about 20 minutes");
    writeNotebook("c", "# Cat");
    write("exercises/01-hug/README.md", "# Hug\n\nAfter [c](../../notebooks/c.ipynb).");
    write("docs/MINE.md", "# Mine");
    Map<String, Document> toys = parsed(Site.of(project));
    assertThat(toys.get("index.html").select(".lessons h3, .lessons li").eachText())
        .containsExactly(
            "First", "Bear <i>, fur 20 min", "More lessons", "notebooks/a.ipynb", "Cat Hug");
    assertThat(toys.get("notebooks/a.html").select(".neighbours a").eachText())
        .containsExactly("\u2190 Bear", "Cat \u2192");
    assertThat(toys.get("index.html").select(".side details details").eachText())
        .containsExactly("Exercises Hug", "More pages Mine");
    assertThat(brokenLinks(toys, toys.keySet())).isEmpty();
  }

  private void writeNotebook(String name, String markdown) throws IOException {
    write("notebooks/" + name + ".ipynb", """
        {"nbformat": 4, "metadata": {"kernelspec": {"language": "java"}},
         "cells": [{"metadata": {}, "cell_type": "markdown", "source": "%s"}]}
        """.formatted(markdown));
  }

  private static List<String> expected(String folder, String name, String page) throws IOException {
    try (Stream<Path> inside = Files.list(ROOT.resolve(folder))) {
      return inside
          .map(file -> file.getFileName().toString())
          .filter(file -> file.matches(name))
          .map(file -> file.replaceFirst(name, page))
          .toList();
    }
  }

  @Test
  @DisplayName("Every link within the site leads to a file and a part that are there")
  void links() {
    assertThat(brokenLinks(pages, files.keySet())).isEmpty();
    Map<String, Document> wrong =
        Map.of("a/b.html", Jsoup.parse("<a href='../c.html'>c</a><a href='#d'>d</a>"));
    assertThat(brokenLinks(wrong, Set.of("a/b.html")))
        .containsExactlyInAnyOrder("a/b.html: ../c.html", "a/b.html: #d");
  }

  private static List<String> brokenLinks(Map<String, Document> pages, Set<String> files) {
    return pages.entrySet().stream()
        .flatMap(page -> page.getValue().select("a[href]").stream()
            .map(link -> link.attr("href"))
            .filter(href -> !href.matches("(https?|mailto):.*"))
            .filter(href -> !leadsSomewhere(page.getKey(), href, pages, files))
            .map(href -> page.getKey() + ": " + href))
        .toList();
  }

  private static boolean leadsSomewhere(
      String page, String href, Map<String, Document> pages, Set<String> files) {
    URI target = URI.create("/" + page.replace(" ", "%20")).resolve(href);
    String file = target.getPath().substring(1);
    return files.contains(file)
        && (target.getFragment() == null
            || pages.get(file).getElementById(target.getFragment()) != null);
  }

  /** The pages of this site to which a page leads. */
  private static Set<String> linksOf(String page) {
    Set<String> links = new TreeSet<>();
    for (Element link : pages.get(page).select("a[href]")) {
      links.add(URI.create("/" + page).resolve(link.attr("href")).getPath().replaceFirst("/", ""));
    }
    links.retainAll(pages.keySet());
    return links;
  }

  @Test
  @DisplayName("A reader who begins at the front page can reach every page")
  void reachable() {
    Set<String> seen = new TreeSet<>(Set.of("index.html"));
    Deque<String> next = new ArrayDeque<>(seen);
    while (!next.isEmpty()) {
      linksOf(next.remove()).stream().filter(seen::add).forEach(next::add);
    }
    assertThat(seen).isEqualTo(pages.keySet());
  }

  @Test
  @DisplayName("No page runs a script of others, or loads anything from elsewhere")
  void nothingFromElsewhere() {
    assertThat(pages).allSatisfy((name, page) -> assertSealed(page));
  }

  private static void assertSealed(Document page) {
    assertThat(page.select("meta[http-equiv=Content-Security-Policy]").attr("content"))
        .startsWith("default-src 'none'; img-src data:; style-src '");
    assertThat(page.select("link, iframe, object, embed, [action], base, svg, video, audio"))
        .isEmpty();
    assertThat(page.select("script")).singleElement().matches(ours -> ours.is("body > *"));
    assertThat(page.select("style").html()).isNotEmpty().doesNotContain("@import", "url(");
    assertThat(page.select("[src]"))
        .allSatisfy(element -> assertThat(element.attr("src")).startsWith("data:image/"));
    assertThat(page.getAllElements().stream()
            .flatMap(element -> element.attributes().asList().stream())
            .map(Attribute::getKey))
        .noneMatch(name -> name.startsWith("on") || name.equals("style") || name.equals("srcset"));
  }

  @Test
  @DisplayName("Pictures, tables and code of a notebook are on its page")
  void outputs() {
    Document page = pages.get("notebooks/05-what-durability-costs.html");
    assertThat(page.select(".output .picture img[alt='Three changes of mode']")).hasSize(1);
    assertThat(page.select(".output table td")).isNotEmpty();
    assertThat(page.select(".source .keyword").eachText()).contains("return", "new");
  }

  @Test
  @DisplayName("Each prediction has a fold with its explanation, each question a form")
  void interactive() throws IOException {
    List<String> notebooks = expected("notebooks", "(.*)\\.ipynb", "notebooks/$1.html");
    for (String name : notebooks) {
      Document page = pages.get(name);
      assertThat(page.select(".answer:not([open]):has(> .output):has(> p)"))
          .as(name)
          .hasSameSizeAs(page.select(".cell > p > strong:matches(^Predict\\.)"));
      assertThat(page.select(".question").isEmpty())
          .as(name)
          .isEqualTo(name.endsWith("/tour.html"));
      assertThat(page.text()).doesNotContain("write your answer first", "Quiz.check");
    }
    assertThat(pages.get("notes.html").select(".screen:has(li)")).hasSameSizeAs(notebooks);
  }

  @Test
  @DisplayName("A practice question that asks for a number shows its unit and takes its tolerance")
  void practiceNumber() {
    assertThat(Site.question("?", new BigDecimal("-0.56"), new BigDecimal("0.05"), "<h>", "So."))
        .contains("data-right=\"-0.56\"", "data-within=\"0.05\"", "-0.56 &lt;h&gt;");
  }

  @Test
  @DisplayName("Recorded missions, practice questions and slides are shown where they belong")
  void attached() throws IOException {
    write("README.md", "# Toys\n\nA course.\n");
    writeNotebook("a", "* `./lab play bear` or `./lab play unknown`");
    write("docs/FRONT.md", "[Run](site:play/bear.js#at=1), [read](../notebooks/a.ipynb)");
    Map<String, byte[]> attached = new TreeMap<>();
    List.of("play/bear.js", "slides/a.html").forEach(file -> attached.put(file, new byte[0]));
    String practice = Site.question("<b>?", List.of("1", "2"), "2", "Two.");
    Map<String, Document> toys =
        parsed(Site.of(project, attached, practice, Map.of(), warning -> {}));
    Document page = toys.get("notebooks/a.html");
    assertThat(page.select("iframe").eachAttr("src"))
        .containsExactly("../play/index.html#mission=bear");
    assertThat(page.select("nav a, .about a").eachText()).contains("Practice", "Slides");
    assertThat(toys.get("index.html").select(".hero a").eachAttr("href"))
        .containsExactly("play/bear.js#at=1", "notebooks/a.html");
    assertThat(toys.get("practice.html")
            .select("legend, label:has([data-is-right])")
            .eachText())
        .containsExactly("<b>?", "2");
  }

  private void write(String file, String text) throws IOException {
    Path path = project.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  @Test
  @DisplayName("Solutions, mutants, hints, answers and the notes for instructors stay at home")
  void secrets() throws IOException {
    write("README.md", "# Toys\n\nA course.\n");
    write("exercises/README.md", "# Exercises\n\n[notes](../docs/INSTRUCTOR.md) [one](01-toy)");
    write(
        "exercises/01-toy/README.md",
        "# Toy\n\nSee [it](solution/Toy.java), [b](mutants/README.md)");
    for (String secret : List.of(
        "docs/INSTRUCTOR.md",
        "exercises/01-toy/solution/Toy.java",
        "exercises/01-toy/mutants/README.md",
        "exercises/01-toy/hints/1.md",
        "notebooks/answers.json",
        "notebooks/pages/run.html",
        "CONTRIBUTING.md")) {
      write(secret, "the answer is 42");
    }
    Map<String, byte[]> site = Site.of(project);
    assertThat(site)
        .containsOnlyKeys(
            "index.html", "search.html", "exercises/index.html", "exercises/01-toy/index.html");
    Map<String, Document> toys = parsed(site);
    assertThat(toys).allSatisfy((name, page) -> assertThat(page.text()).doesNotContain("42"));
    assertThat(brokenLinks(toys, site.keySet())).isEmpty();
    assertThat(toys.get("exercises/index.html").select("main a").eachText()).containsExactly("one");
    assertThat(toys.get("index.html").select("main a").eachText())
        .as("a README without a table of lessons")
        .contains("Exercises");
  }

  @Test
  @DisplayName("A linked file has a page if every student gets it; the learner's file is its stub")
  void linkedFiles() throws IOException {
    write("README.md", "# Toys\n\nA course.\n");
    List<String> secrets = List.of(
        "exercises/01-toy/yours/Toy.java",
        "exercises/01-toy/yours/Other.java",
        "exercises/01-toy/tests/MyTest.java",
        "modules/course/coach/src/test/java/dev/understudy/coach/SchedulesTest.java",
        "benchmarks/grades.md");
    StringBuilder page = new StringBuilder("# Toy\n\n[a](../../benchmarks/README.md)");
    for (String secret : secrets) {
      write(secret, "the answer is 42");
      page.append(" [b](../../" + secret + ")");
    }
    write("exercises/01-toy/README.md", page.toString());
    write("benchmarks/README.md", "# Speed\n\n[c](results/load.json) [d](results/link.json)");
    write("benchmarks/results/load.json", "<b>fast");
    Files.createSymbolicLink(
        project.resolve("benchmarks/results/link.json"), project.resolve(secrets.get(0)));
    Map<String, String> stubs = Map.of(secrets.get(0), "class Toy {}");
    Map<String, Document> toys = parsed(Site.of(project, Map.of(), "", stubs, warning -> {}));
    assertThat(toys).allSatisfy((name, one) -> assertThat(one.text()).doesNotContain("42"));
    assertThat(toys.get(secrets.get(0) + ".html").text()).contains("class Toy {}");
    assertThat(toys.get("benchmarks/results/load.json.html").text()).contains("<b>fast");
    assertThat(brokenLinks(toys, toys.keySet())).isEmpty();
  }

  @Test
  @DisplayName("Each term of the glossary links to where it is taught, and is in the search")
  void glossary() {
    Document glossary = pages.get("docs/GLOSSARY.html");
    List<Element> terms = glossary.select("tr[id]");
    assertThat(terms)
        .hasSizeGreaterThan(100)
        .hasSameSizeAs(pages.get("search.html").select(".term"))
        .allSatisfy(term -> assertThat(term.child(3).select("a")).as(term.id()).hasSize(1));
    assertThat(glossary.select("td:eq(3) > a[href*=#]"))
        .as("links to a section that is there")
        .hasSameSizeAs(
            Page.read(new Course(ROOT), Course.GLOSSARY).body().select("td:eq(3) > a[href*=#]"));
  }

  @Test
  @DisplayName("Markup that somebody has written stays text, wherever it stands")
  void markup() throws IOException {
    String evil = "<script>x()</script><img src=x onerror=x()>";
    String cell = "{'cell_type':'%s','id':'%s','metadata':{},'source':'%s'%s}";
    String shown =
        "{'output_type':'display_data','metadata':{},'data':{'text/html':'%s<b>bold</b>'}}";
    String printed = "{'output_type':'stream','name':'stdout','text':'%s'}";
    String outputs = ",'execution_count':1,'outputs':[" + shown + "," + printed + "]";
    String cells =
        cell.formatted("markdown", "a", "# " + evil + " [a](javascript:x())\\n\\n" + evil, "")
            + ","
            + cell.formatted("code", "b", evil, outputs.formatted(evil, evil));
    write("README.md", "# Toys\n\nA " + evil + ".\n");
    write(
        "notebooks/00-a & b.ipynb",
        ("{'cells':[" + cells
                + "],'metadata':{'kernelspec':{'language':'java'}},'nbformat':4,'nbformat_minor':5}")
            .replace('\'', '"'));
    Map<String, Document> toys = parsed(Site.of(project));
    assertThat(toys).allSatisfy((name, page) -> assertSealed(page));
    Document page = toys.get("notebooks/00-a & b.html");
    assertThat(page.title()).startsWith("<script>x()</script><img");
    assertThat(page.select("main h1, main p, main code, main pre").eachText())
        .hasSize(5)
        .allMatch(text -> text.startsWith("<script>x()</script><img src=x onerror=x()>"));
    assertThat(toys.get("index.html").select(".lessons li a").eachAttr("href"))
        .containsExactly("notebooks/00-a%20&%20b.html");
    assertThat(toys.get("book.html").select("style").html()).doesNotContain("x()");
    assertThat(page.select(".output b").eachText()).containsExactly("bold");
    assertThat(brokenLinks(toys, toys.keySet())).isEmpty();
  }
}
