package dev.understudy.notebook.site;

import java.nio.file.Files;
import org.jsoup.nodes.Element;

/** Makes the first page of the Javadoc from the document that names the API. */
final class ApiOverview {
  private static final String FILE = "docs/API.md";

  private ApiOverview() {}

  /** Its links lead to classes and to the documents of the site. Empty if there is no document. */
  static String html(Course course) {
    if (!Files.exists(course.root().resolve(FILE))) {
      return "";
    }
    Element body = Page.read(course, FILE).body();
    for (Element link : body.select("a[href]:not([href^=#], [href*=:])")) {
      String href = link.attr("href");
      String type = Links.inJavadoc(href);
      link.attr(
          "href",
          type.equals(href)
              ? "../docs/"
                  + href.replace("README.md", "index.md").replaceFirst("\\.(md|ipynb)", ".html")
              : "../" + type);
    }
    body.select("table").addClass("striped");
    return body.html().replace("@", "&#64;"); // which would begin a tag of javadoc
  }
}
