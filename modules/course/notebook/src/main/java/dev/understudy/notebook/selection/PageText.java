package dev.understudy.notebook.selection;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The Markdown of a page, which is a file of its own or the text cells of a notebook. */
final class PageText {
  /** Code, which stays; or else a link or a picture, with its text and its address. */
  private static final Pattern LINK = Pattern.compile(
      "(?s)```.*?```|`[^`\n]*`" + "|!?\\[([^\\[\\]]*)\\]\\(\\s*(<[^>]*>|[^)\\s]+)[^)]*\\)");

  private static final Pattern QUIZ = Pattern.compile("Quiz\\.check\\(\\s*\\\\\"([^\"\\\\]+)");

  private PageText() {}

  /** The text of a file, with the same line breaks on every system. */
  static String of(Path file) throws IOException {
    return EditedText.read(file, NotebookException::new).replace("\r\n", "\n");
  }

  /** Refuses a text that is not in UTF-8 before it is copied, so that the error names the original. */
  static void checkEncoding(Path file) throws IOException {
    if (file.toString().matches(".*\\.(md|ipynb|json|java)")) {
      EditedText.read(file, NotebookException::new);
    }
  }

  /** Changes the Markdown of a file, and writes it only if it differs. */
  static void edit(Path file, UnaryOperator<String> change) throws IOException {
    boolean isNotebook = file.toString().endsWith(".ipynb");
    String before = isNotebook ? Notebook.read(file).toJson() : of(file);
    String after = isNotebook ? editCells(file, before, change) : change.apply(before);
    if (!after.equals(before)) {
      Files.delete(file); // it may be read-only, or a link to the original
      Files.writeString(file, after);
    }
  }

  private static String editCells(Path file, String json, UnaryOperator<String> change) {
    List<NotebookCell> cells = Notebook.parse(file, json).cells();
    JsonNode notebook = EditedJson.of(file, json, NotebookException::new).tree();
    boolean isChanged = false;
    for (int i = 0; i < cells.size(); i++) {
      String before = cells.get(i).source();
      String after = cells.get(i).isMarkdown() ? change.apply(before) : before;
      if (!after.equals(before)) {
        ArrayNode lines = ((ObjectNode) notebook.get("cells").get(i)).putArray("source");
        Stream.of(after.stripTrailing().split("(?<=\n)")).forEach(lines::add);
        isChanged = true;
      }
    }
    return isChanged ? Notebook.parse(file, notebook.toString()).toJson() : json;
  }

  /** The files that a page links to or shows, from its folder. */
  static List<String> linksOf(Path page) throws IOException {
    Stream<String> texts = page.toString().endsWith(".ipynb")
        ? Notebook.read(page).cells().stream()
            .filter(NotebookCell::isMarkdown)
            .map(NotebookCell::source)
        : Stream.of(of(page));
    return texts
        .flatMap(text -> LINK.matcher(text).results())
        .flatMap(link -> fileOf(link).stream())
        .toList();
  }

  /** Replaces each link to such a file with its text and a remark. */
  static String unlink(String markdown, Predicate<String> isGone, String remark) {
    return LINK.matcher(markdown)
        .replaceAll(link -> fileOf(link).filter(isGone).isPresent()
            ? Matcher.quoteReplacement(link.group(1) + remark)
            : "$0");
  }

  private static Optional<String> fileOf(MatchResult link) {
    return Optional.ofNullable(link.group(2))
        .map(address -> address.replaceAll("^<|>$|[#?].*", ""))
        .filter(file -> !file.isEmpty() && !file.matches("\\w+:.*"))
        .map(PageText::decoded);
  }

  private static String decoded(String address) {
    return URLDecoder.decode(
        address.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"),
        StandardCharsets.UTF_8);
  }

  /** A link to a file, with a text that stays text, also in a table. */
  static String link(String text, String file) {
    String address = URLEncoder.encode(file, StandardCharsets.UTF_8);
    String plain = Pattern.compile("[\\[\\]|<&*_`\\\\]")
        .matcher(text.replaceAll("\\s+", " "))
        .replaceAll(mark -> "&#" + (int) mark.group().charAt(0) + ";");
    return "[" + plain + "](" + address.replace("+", "%20").replace("%2F", "/") + ")";
  }

  /** The files of questions that a notebook checks answers with, from the folder of notebooks. */
  static List<String> questionsOf(Path notebook) {
    return QUIZ.matcher(Notebook.read(notebook).toJson())
        .results()
        .map(quiz -> "questions/" + quiz.group(1) + ".json")
        .toList();
  }

  /** True if a deck has the name of this notebook, or its part before a hyphen. */
  static boolean isDeckOf(String deck, String notebook) {
    return notebook.matches(Pattern.quote(deck.replaceFirst("\\.md$", "")) + "(-.*)?\\.ipynb");
  }
}
