package dev.understudy.display.internal.markup;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;

/** The HTML of a picture and its words, with only such elements as Jupyter allows in any notebook. */
public final class Figure {
  private Figure() {}

  /** The first line of the words says what kind of picture it is. The others become a list. */
  public static String html(String title, String svg, String words) {
    String items = words
        .lines()
        .skip(1)
        .map(line -> "<li>" + Text.escape(line) + "</li>\n")
        .collect(Collectors.joining());
    String kind = words.lines().findFirst().orElseThrow();
    return html(title, svg, kind, items.isEmpty() ? "" : "<ul>\n" + items + "</ul>");
  }

  public static String html(String title, String svg, String kind, String detailsHtml) {
    return image(title.isEmpty() ? kind : title, svg, "")
        + "<details class=\"in-words\"><summary>In words</summary>\n<p>" + Text.escape(kind)
        + "</p>\n" + detailsHtml + "</details>";
  }

  public static String image(String description, String svg, String moreAttributes) {
    String data = Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    return "<img alt=\"" + Text.escape(description)
        + "\" style=\"max-width:100%;height:auto\" src=\"data:image/svg+xml;base64," + data + "\""
        + moreAttributes + ">";
  }
}
