package dev.understudy.notebook.site;

import dev.understudy.notebook.JavaColors;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;

/**
 * The pages that a site has only because another page links to their file. A link alone publishes
 * nothing: the file must also be of a kind that every student gets.
 */
public final class LinkedFiles {
  private static final String PUBLIC = "(CHANGELOG|CONTRIBUTING|SECURITY)\\.md|LICENSE"
      + "|benchmarks/(README\\.md|results/[\\w-]+\\.json|src/main/[\\w/]+\\.java)"
      + "|docs/histories/[\\w-]+\\.(log|edn|jsonl)"
      + "|starter/(README\\.md|jvm\\.flags|pom\\.xml|src/[\\w/]+\\.java)"
      + "|modules/[\\w/-]+/(PROMISES\\.md|src/main/[\\w/-]+(\\.java|/allowed\\.txt))"
      + "|modules/[\\w/-]+/src/test/java/dev/understudy/\\w+/\\w+(Example|Chaos|Scenario)Test\\.java"
      + "|modules/instruments/chaos/src/test/java/example/chain/\\w+\\.java"
      + "|exercises/[^/]+/(POST-MORTEM\\.md|(suite|given|parts)/\\w+\\.java|tests/SampleTest\\.java)";

  private final Course course;
  private final Map<String, String> stubs;
  private final Map<String, Page> byFile = new TreeMap<>();
  private final List<Page> pages = new ArrayList<>();

  /** Takes the stubs by the paths of the learner's files, which may have solutions in them by now. */
  LinkedFiles(Course course, Map<String, String> stubs) {
    this.course = course;
    this.stubs = stubs;
  }

  /** True if the project has a file with this path, and its site may show it. */
  public static boolean isPublic(Path project, String file) {
    return file.matches(PUBLIC) && new Course(project).has(file);
  }

  /** The page of a file, which is made at the first call; empty if the site may not show it. */
  Optional<Page> pageOf(String file) {
    if (!byFile.containsKey(file) && (stubs.containsKey(file) || isPublic(course.root(), file))) {
      Page page = file.endsWith(".md") ? Page.read(course, file) : listing(file);
      byFile.put(file, page);
      pages.add(page);
    }
    return Optional.ofNullable(byFile.get(file));
  }

  /** The pages so far. The list grows while their own links are completed. */
  List<Page> pages() {
    return pages;
  }

  private Page listing(String file) {
    String text = stubs.containsKey(file) ? stubs.get(file) : course.text(file);
    String html = file.endsWith(".java") ? JavaColors.html(text) : Entities.escape(text);
    StringBuilder lines = new StringBuilder();
    int number = 0;
    for (String line : html.lines().toList()) {
      lines.append("<span id=\"line-" + ++number + "\"></span>" + line + "\n");
    }
    Page page = Page.of(file, "<pre><code>" + lines + "</code></pre>");
    page.body().prependChild(new Element("p").appendChild(new Element("code").text(file)));
    page.body().prependChild(new Element("h1").text(file.replaceFirst(".*/", "")));
    return page;
  }
}
