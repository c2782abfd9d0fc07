package dev.understudy.notebook;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the cells of a notebook to HTML: text, code and committed outputs.
 *
 * @param markdown converts Markdown to HTML
 * @param foreign converts HTML from the output of a cell, which may contain anything
 */
public record CellHtml(UnaryOperator<String> markdown, UnaryOperator<String> foreign) {
  /** Several imports in a row, which are folded because nobody reads them. */
  private static final Pattern IMPORTS = Pattern.compile("(?:import [^\n]*(?:\n\\s*|\\z)){4,}");

  /** Converts all cells, in order. */
  public String of(Notebook notebook) {
    StringBuilder html = new StringBuilder();
    for (NotebookCell cell : notebook.cells()) {
      if (cell.isCode() || cell.isMarkdown()) {
        html.append("<div class=\"cell\">")
            .append(cell.isCode() ? code(cell) : "\n" + markdown.apply(cell.source()))
            .append("</div>\n");
      }
    }
    return html.toString();
  }

  private String code(NotebookCell cell) {
    return "<div class=\"number\">[" + cell.number() + "]</div>\n<div class=\"source\">"
        + (cell.isFolded() ? folded(cell) : source(cell.source())) + "</div>\n" + ofOutputs(cell);
  }

  /** The text of the fold is the source, each line once, because the site copies and searches it. */
  private static String folded(NotebookCell cell) {
    String source = cell.source().strip();
    String line = source.lines().findFirst().orElseThrow();
    String rest = source.substring(line.length()).replaceFirst("^\\R", "");
    return "<details class=\"folded\" id=\"folded-" + cell.number() + "\"><summary><code>"
        + JavaColors.html(line) + "</code>\n</summary><pre><code>" + JavaColors.html(rest)
        + "</code></pre></details>";
  }

  /** Converts the stored outputs of a cell. Those that answer a prediction are folded. */
  public String ofOutputs(NotebookCell cell) {
    String html = cell.outputs().stream().map(this::ofOutput).collect(Collectors.joining());
    return cell.answersPrediction()
        ? "<details class=\"answer\"><summary>Show the answer</summary>" + html + "</details>\n"
        : html;
  }

  /** Converts one output. */
  public String ofOutput(CellOutput output) {
    if (output instanceof CellOutput.Printed printed) {
      return output(printed.stream(), preformatted(printed.text()));
    }
    if (output instanceof CellOutput.Raised raised) {
      return output("error", preformatted(String.join("\n", raised.traceback())));
    }
    Map<String, String> content = ((CellOutput.Shown) output).content();
    return output(isOneLine(content) ? "value line" : "value", shown(content));
  }

  /** Such a value, like the reply of a quiz, has nothing to line up with, so it may wrap. */
  private static boolean isOneLine(Map<String, String> content) {
    return content.size() == 1 && content.getOrDefault("text/plain", "").lines().count() == 1;
  }

  private static String source(String source) {
    Matcher imports = IMPORTS.matcher(source);
    if (!imports.lookingAt()) {
      return "<pre><code>" + JavaColors.html(source) + "</code></pre>";
    }
    String folded = imports.group().strip();
    String rest = source.substring(imports.end());
    long count = folded.lines().filter(line -> !line.isBlank()).count();
    return "<details><summary>" + count + " imports</summary><pre><code>"
        + JavaColors.html(folded) + "</code></pre></details>"
        + (rest.isEmpty() ? "" : source(rest));
  }

  private static String output(String kind, String html) {
    return "<div class=\"output " + HtmlPage.escape(kind) + "\">" + html + "</div>\n";
  }

  private static String preformatted(String text) {
    return "<pre>" + HtmlPage.escape(text) + "</pre>";
  }

  private String shown(Map<String, String> content) {
    if (content.containsKey("text/html")) {
      return foreign.apply(content.get("text/html"));
    }
    if (content.containsKey("image/svg+xml")) {
      byte[] svg = content.get("image/svg+xml").getBytes(StandardCharsets.UTF_8);
      return picture("svg+xml", Base64.getEncoder().encodeToString(svg));
    }
    if (content.containsKey("image/png")) {
      return picture("png", content.get("image/png").strip());
    }
    if (content.containsKey("text/markdown")) {
      return markdown.apply(content.get("text/markdown"));
    }
    return preformatted(content.getOrDefault("text/plain", ""));
  }

  private String picture(String type, String base64) {
    return foreign.apply(
        "<img alt=\"\" src=\"data:image/" + type + ";base64," + HtmlPage.escape(base64) + "\">");
  }
}
