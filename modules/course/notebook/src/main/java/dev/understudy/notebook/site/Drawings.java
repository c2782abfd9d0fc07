package dev.understudy.notebook.site;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Reads the SVG files that a page has embedded. */
final class Drawings {
  static final String SVG = "data:image/svg+xml;base64,";

  private Drawings() {}

  /** Offers the description of each drawing below its paragraph. Outputs bring their own. */
  static void addWords(Page page) {
    for (Element paragraph : page.body().select("p:has(img)")) {
      Element last = paragraph;
      for (Element image : paragraph.select("img")) {
        Optional<Element> words = words(image);
        words.ifPresent(last::after);
        last = words.orElse(last);
      }
    }
    page.body().select(".in-words > p").tagName("div"); // paragraphs are the text that is printed
  }

  /** The description in an SVG, folded. */
  static Optional<Element> words(Element image) {
    Element desc = Jsoup.parse(source(image), Parser.xmlParser()).selectFirst("svg > desc");
    if (desc == null || !desc.hasText()) {
      return Optional.empty();
    }
    Element words = new Element("details").addClass("in-words");
    words.appendElement("summary").text("In words");
    desc.wholeText().strip().lines().forEach(line -> words.appendElement("p").text(line));
    return Optional.of(words);
  }

  /** The source of an embedded picture; "" if it is no SVG. */
  static String source(Element image) {
    String src = image.attr("src");
    String data = src.startsWith(SVG) ? src.substring(SVG.length()) : "";
    return new String(Base64.getMimeDecoder().decode(data), StandardCharsets.UTF_8);
  }
}
