package dev.understudy.notebook.site;

import dev.understudy.notebook.JavaColors;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** Divides code, outputs and tables into portions that fit on a slide. */
final class Portions {
  private static final int MAX_LINES = 22;
  private static final int MAX_ROWS = 9;
  private static final Pattern CLASS = Pattern.compile("(?ms)^(?:\\w+ )*class [^\\n]*\\{$.*?^}");

  private Portions() {}

  /** The whole source of a cell, or only the classes that it declares, cut at empty lines. */
  static List<Element> ofSource(Element cell, boolean isWhole) {
    String source = cell.select(".source > pre").stream()
        .map(Element::wholeText)
        .findFirst()
        .orElse("");
    String code = isWhole
        ? source
        : CLASS
            .matcher(source)
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining("\n\n"));
    List<String> portions = new ArrayList<>();
    for (String paragraph : code.split("\n\n+", -1)) {
      int end = portions.size() - 1;
      if (end >= 0 && portions.get(end).lines().count() + paragraph.lines().count() < MAX_LINES) {
        portions.set(end, portions.get(end) + "\n\n" + paragraph);
      } else if (!paragraph.isBlank()) {
        portions.add(paragraph);
      }
    }
    return portions.stream()
        .map(text -> new Element("pre").addClass("source").html(JavaColors.html(text)))
        .toList();
  }

  /** The outputs of a cell with one picture or table in each portion, or the answer to its question. */
  static List<List<Element>> ofOutputs(Element cell) {
    List<List<Element>> portions = new ArrayList<>();
    boolean isFull = false;
    for (Element part : cell.select(".output, .question > details").stream()
        .flatMap(Portions::parts)
        .toList()) {
      boolean isLarge = part.is("img, table");
      if (portions.isEmpty() || (isLarge && isFull)) {
        portions.add(new ArrayList<>());
      }
      portions.get(portions.size() - 1).add(part);
      isFull |= isLarge;
    }
    return portions;
  }

  private static Stream<Element> parts(Element output) {
    if (output.is(".question > details")) {
      output.select("summary").remove();
      return Stream.of(output.tagName("p"));
    }
    return output.is("div") && output.ownText().isEmpty()
        ? output.children().stream().flatMap(Portions::parts)
        : Stream.of(output);
  }

  /** Even portions of a long table, each with its head. Any other block stays as it is. */
  static List<Element> ofTable(Element block) {
    int rows = block.select("tbody > tr").size();
    int count = Math.max(1, (rows + MAX_ROWS - 1) / MAX_ROWS);
    List<Element> portions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Element portion = block.clone();
      List<Element> all = portion.select("tbody > tr").asList();
      all.subList((i + 1) * rows / count, rows).forEach(Element::remove);
      all.subList(0, i * rows / count).forEach(Element::remove);
      portions.add(portion);
    }
    return portions;
  }
}
