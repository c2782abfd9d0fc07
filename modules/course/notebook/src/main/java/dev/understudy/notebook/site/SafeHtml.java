package dev.understudy.notebook.site;

import dev.understudy.notebook.CellHtml;
import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Node;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.safety.Safelist;

/** Converts Markdown and notebooks to HTML, without any HTML of their authors but folds. */
final class SafeHtml {
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder()
      .extensions(EXTENSIONS)
      .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
      .build();
  private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
      .extensions(EXTENSIONS)
      .escapeHtml(true)
      .percentEncodeUrls(true)
      .build();

  /**
   * The HTML that is allowed in the output of a cell: tables, embedded pictures, folds and
   * emphasis, but no styles, scripts or forms.
   */
  private static final Safelist SHOWN = Safelist.relaxed()
      .addProtocols("img", "src", "data")
      .addAttributes(":all", "align")
      .addTags("summary")
      .addAttributes("details", "class");

  /** The two paragraphs around a fold, as the renderer escapes them. */
  private static final Pattern FOLD = Pattern.compile(
      "<p>&lt;details&gt;\\s*&lt;summary&gt;([^<]*)&lt;/summary&gt;</p>(.*?)<p>&lt;/details&gt;</p>",
      Pattern.DOTALL);

  /** A fold on one line, as the renderer escapes it. Its text is HTML, and not Markdown. */
  private static final Pattern FOLDED_LINE = Pattern.compile(
      "<p>&lt;details&gt;&lt;summary&gt;([^<]*?)&lt;/summary&gt;([^<]*)&lt;/details&gt;</p>");

  private static final Safelist IN_FOLDED_LINE = Safelist.simpleText().addTags("code");

  private static final CellHtml CELLS =
      new CellHtml(SafeHtml::ofMarkdown, html -> Jsoup.clean(html, SHOWN));

  private SafeHtml() {}

  static String ofMarkdown(String text) {
    String html = render(parse(Unseen.withoutComments(text, before -> {})));
    return FOLD.matcher(FOLDED_LINE.matcher(html).replaceAll(SafeHtml::foldOf))
        .replaceAll("<details class=\"fold\"><summary>$1</summary>$2</details>");
  }

  private static String foldOf(MatchResult line) {
    String asWritten = Jsoup.parseBodyFragment(line.group(2)).text();
    return Matcher.quoteReplacement("<details class=\"fold\"><summary>" + line.group(1)
        + "</summary><p>" + Jsoup.clean(asWritten, IN_FOLDED_LINE) + "</p></details>");
  }

  static Node parse(String markdown) {
    return PARSER.parse(markdown);
  }

  static String render(Node markdown) {
    return RENDERER.render(markdown);
  }

  static String ofNotebook(Notebook notebook) {
    return CELLS.of(notebook);
  }

  static String ofOutputs(NotebookCell cell) {
    return CELLS.ofOutputs(cell);
  }
}
