package dev.understudy.notebook.site;

import dev.understudy.notebook.JavaColors;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** Divides code, outputs and text into portions that fit on a slide. */
final class Portions {
  private static final String TAG = "slide:";
  private static final int MAX_LINES = 22;
  private static final int MAX_LEAD = 300; // characters
  private static final Pattern DECLARED =
      Pattern.compile("(?<=class )\\w+|\\w+(?=\\([^()]*\\) \\{)");
  private static final String FULL_STOP = "(?<=[.!?][)\"]?|[.!?]</em>|[.!?]</strong>)\\s+";
  private static final String ANNOUNCEMENT =
      "(?i)(Now|Here's|Here are|The next|You can|.*\\b(let's|we'll)) .*|.*[^.!?)\"]";

  private Portions() {}

  /** The blocks between empty lines that tags name (slide:Drive, slide:Drive.onSync), or all. */
  static List<Element> ofSource(NotebookCell cell, boolean isWholeByDefault) {
    List<String> all = List.of(cell.source().split("\n\n+", -1));
    List<String> chosen = new ArrayList<>();
    Set<String> known = new LinkedHashSet<>();
    String outer = "";
    for (String block : all) {
      List<String> names =
          DECLARED.matcher(block).results().map(MatchResult::group).toList();
      outer = block.startsWith(" ") ? outer : names.stream().findFirst().orElse("");
      String tag = TAG + outer;
      if (!outer.isEmpty()) {
        known.add(tag);
        names.stream().skip(block.startsWith(" ") ? 0 : 1).forEach(it -> known.add(tag + "." + it));
      }
      if (cell.hasTag(tag)) {
        chosen.add(block);
      } else if (names.stream().anyMatch(name -> cell.hasTag(tag + "." + name))) {
        String place = "// in " + outer + "\n";
        boolean isFirst = chosen.stream().noneMatch(it -> it.startsWith(place));
        chosen.add((isFirst ? place : "") + block.replaceFirst("\n}\\s*$", "").stripIndent());
      }
    }
    requireKnown(cell, known);
    List<String> portions = new ArrayList<>();
    for (String paragraph : chosen.isEmpty() && isWholeByDefault ? all : chosen) {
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

  private static void requireKnown(NotebookCell cell, Set<String> known) {
    for (String tag : cell.tags()) {
      if (tag.startsWith(TAG) && !known.contains(tag)) {
        throw new NotebookException("the tag " + tag + " of cell " + cell.number()
            + " names no class or method of that cell. "
            + (known.isEmpty() ? "Remove it." : "Choose from " + String.join(", ", known) + "."));
      }
    }
  }

  /** The outputs, or a question's answer. Two pictures or tables stay together, more may part. */
  static List<List<Element>> ofOutputs(Element cell, boolean isTogether) {
    Elements outputs = cell.select(".output, .question > details");
    List<Element> parts = outputs.stream().flatMap(Portions::parts).toList();
    long large = parts.stream().filter(part -> part.is("img, table")).count();
    Element row = new Element("div").addClass("parts");
    Element column = row.appendElement("div");
    for (Element part : parts) {
      column.appendChild(part);
      if (part.is("img, table") && row.childrenSize() < large) {
        column = row.appendElement("div");
      }
    }
    return large == 2 || (large > 2 && isTogether)
        ? List.of(List.of(row))
        : row.select("> :has(*)").stream().<List<Element>>map(Element::children).toList();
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

  /** The sentences of a paragraph, with their emphasis. */
  static Elements ofText(Element paragraph) {
    Stream<String> sentences = Stream.of(paragraph.html().split(FULL_STOP, -1));
    return new Elements(sentences.map(html -> new Element("p").html(html)).toList());
  }

  static boolean announces(Element sentence) {
    return sentence.text().matches(ANNOUNCEMENT);
  }

  /** A short paragraph, or else its longest short end that begins with an announcement. */
  static Elements lead(Element paragraph, boolean isExplanation) {
    Elements end = paragraph.is("p") ? ofText(paragraph) : new Elements();
    boolean isLead = !isExplanation;
    while (!end.isEmpty() && !(isLead && end.text().length() <= MAX_LEAD)) {
      end.remove(0);
      isLead = !end.isEmpty() && announces(end.get(0));
    }
    return new Element("div").html("<p>" + end.html()).select("p:not(:empty)");
  }
}
