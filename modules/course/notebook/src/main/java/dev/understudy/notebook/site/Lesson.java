package dev.understudy.notebook.site;

import java.util.List;
import java.util.Set;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/**
 * What a notebook says about itself, and what belongs to it.
 *
 * @param subjects what follows a bold "Subjects"; "" if there is none
 * @param minutes such as "60 min", from what follows a bold "Time"; "" if that has no minutes
 * @param exercises those whose first paragraph links to this notebook last
 */
record Lesson(Page page, String subjects, String minutes, List<Page> exercises) {
  static Lesson of(Page notebook, List<Page> pages) {
    return new Lesson(
        notebook,
        field(notebook, "Subjects"),
        field(notebook, "Time").replaceFirst("^\\D{0,20}(\\d+ min).*|.*", "$1"),
        pages.stream()
            .filter(page -> page.isExercise() && follows(page, notebook))
            .toList());
  }

  /** The text between a bold name and the next one, or the end of their paragraph. */
  private static String field(Page notebook, String name) {
    Element bold = notebook.body().selectFirst("p > strong:matches(^" + name + ":?$)");
    Element text = new Element("p");
    Node next = bold == null ? null : bold.nextSibling();
    for (; next != null && !next.nameIs("strong"); next = next.nextSibling()) {
      text.appendChild(next.clone());
    }
    return text.text().replaceAll("^[: ]+|[ ·.]+$", "");
  }

  private static boolean follows(Page exercise, Page notebook) {
    Element last = exercise.body().select("h1 + p a[href*=.ipynb]").last();
    return last != null && notebook.isAt(Links.file(exercise, last.attr("href")));
  }

  /** Adds {@link #about} below the title, in place of the paragraph that has only the subjects. */
  void introduce(Set<String> files) {
    page.body().select("p:has(> strong:only-child:matches(^Subjects:?$))").remove();
    if (page.body().selectFirst("h1") == null) {
      page.body().prependChild(new Element("h1").text(page.title()));
    }
    page.body().selectFirst("h1").after(about(page, files));
  }

  /** The subjects, the minutes, and links from this page to the slides and the exercises. */
  Element about(Page from, Set<String> files) {
    Element about = new Element("div").addClass("about");
    about.appendElement("span").addClass("subjects").text(subjects);
    Element facts = about.appendText(" ").appendElement("span").addClass("facts");
    facts.appendElement("span").text(minutes);
    String deck = page.target().replaceFirst("notebooks/", "slides/");
    if (files.contains(deck)) {
      facts
          .appendText(" ")
          .appendChild(Links.link(from, deck, "Slides").attr("title", "Slides of " + page.title()));
    }
    for (Page exercise : exercises) {
      String name = exercise.label().isEmpty() ? exercise.title() : exercise.label();
      facts
          .appendText(" ")
          .appendChild(Links.link(from, exercise.target(), name).attr("title", exercise.title()));
    }
    return about;
  }
}
