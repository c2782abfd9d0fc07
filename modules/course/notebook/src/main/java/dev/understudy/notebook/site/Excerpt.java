package dev.understudy.notebook.site;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** The part of a notebook that a slide names after the '#' of a link, such as vote/table/2-4. */
final class Excerpt {
  private static final Pattern REFERENCE =
      Pattern.compile("([^/]+)/(picture|table|text|code)([1-9]\\d?)?(?:/([^/]*)(?:/([^/]+))?)?");
  private static final Pattern RANGE = Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?");

  private Excerpt() {}

  /** @throws NotebookException if the notebook has no such part */
  static Element of(Notebook notebook, String reference) {
    Matcher parts = REFERENCE.matcher(reference);
    if (!parts.matches() || (parts.group(5) != null && !parts.group(2).equals("table"))) {
      throw new NotebookException("expected the id of a cell, then /picture, /table, /text or"
          + " /code, then perhaps rows, as in #vote/table/2-4, but got #" + reference);
    }
    NotebookCell cell = cell(notebook, parts.group(1));
    String kind = parts.group(2);
    String choice = Objects.toString(parts.group(4), "");
    Element part = part(cell, kind, Integer.parseInt(Objects.toString(parts.group(3), "1")));
    return switch (kind) {
      case "picture" -> picture(part, choice);
      case "table" -> table(part, choice, Objects.toString(parts.group(5), ""));
      case "text" -> printed(lines(part.wholeText(), choice));
      default -> NamedCode.html(code(cell.source(), choice));
    };
  }

  private static NotebookCell cell(Notebook notebook, String id) {
    List<NotebookCell> cells =
        notebook.cells().stream().filter(NotebookCell::isCode).toList();
    return cells.stream()
        .filter(cell -> cell.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new NotebookException(
            "the notebook has no code cell with the id " + id + ": choose from "
                + String.join(", ", cells.stream().map(NotebookCell::id).toList())));
  }

  private static Element part(NotebookCell cell, String kind, int number) {
    Element outputs = Page.of("", SafeHtml.ofOutputs(cell)).body();
    List<Element> parts = switch (kind) {
      case "picture" -> outputs.select("img");
      case "table" -> outputs.select("table:has(tr):not(.in-words *)");
      case "text" -> outputs.select("pre:not(.in-words *)");
      default -> List.of(outputs);
    };
    if (number > parts.size()) {
      throw new NotebookException("the cell " + cell.id() + " has no " + kind + " " + number
          + (cell.outputs().isEmpty()
              ? ", and no stored output: run the notebook and save it"
              : ", but only " + parts.size() + ": name a picture, table or text that it shows"));
    }
    return parts.get(number - 1);
  }

  private static Element picture(Element image, String choice) {
    if (!choice.matches("(steps)?")) {
      throw new NotebookException("expected /picture or /picture/steps, but got /" + choice);
    }
    return choice.isEmpty() ? image : image.addClass(choice);
  }

  private static Element table(Element stored, String rows, String columns) {
    Elements all = stored.select("tr");
    int head = all.get(0).select("td").isEmpty() ? 1 : 0;
    Element table = new Element("table");
    table.appendElement("thead").appendChildren(all.subList(0, head));
    table
        .appendElement("tbody")
        .appendChildren(choose(all.subList(head, all.size()), rows, "rows"));
    for (Element row : table.select("tr")) {
      List<Element> cells = choose(row.children(), columns, "columns");
      row.empty().appendChildren(cells);
    }
    return table;
  }

  /** Sentences may wrap, but not lines that spaces align in columns. */
  private static Element printed(String text) {
    boolean hasColumns = text.lines().anyMatch(line -> line.strip().contains("   "));
    return new Element("pre").addClass(hasColumns ? "aligned" : "printed").text(text.stripIndent());
  }

  private static String code(String source, String choice) {
    if (choice.matches("[\\d,-]*")) {
      return lines(source, choice).stripIndent();
    }
    NamedCode code = new NamedCode(source);
    List<String> names = List.of(choice.split(",", -1));
    if (!code.names().containsAll(names)) {
      throw new NotebookException(
          "the cell does not declare " + choice + ": give lines, or choose from " + code.names());
    }
    return code.of(names);
  }

  private static String lines(String text, String choice) {
    return String.join("\n", choose(text.lines().toList(), choice, "lines"));
  }

  /** The items with these numbers, such as 1,3-5; all for "". */
  private static <T> List<T> choose(List<T> items, String numbers, String what) {
    if (numbers.isEmpty()) {
      return List.copyOf(items);
    }
    List<T> chosen = new ArrayList<>();
    for (String piece : numbers.split(",", -1)) {
      Matcher range = RANGE.matcher(piece);
      int from = range.matches() ? Integer.parseInt(range.group(1)) : 0;
      int to = from > 0 && range.group(2) != null ? Integer.parseInt(range.group(2)) : from;
      if (from < 1 || to < from || to > items.size()) {
        throw new NotebookException("expected " + what + " from 1 to " + items.size()
            + ", written like 1,3-5, but got " + numbers);
      }
      chosen.addAll(items.subList(from - 1, to));
    }
    return chosen;
  }
}
