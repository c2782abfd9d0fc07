package dev.understudy.display.internal.markup;

import dev.understudy.display.Rendered;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A value whose two forms are ready. */
public record Markup(String html, String text) implements Rendered {
  /** Jupyter previews the first line of a hidden output, which must not answer a prediction. */
  private static final String PREVIEW = "<!-- Click to see the output -->\n";

  /** Text in a fixed-width font. Long lines wrap. */
  public static Markup preformatted(String text) {
    return pre(text, "white-space:pre-wrap");
  }

  /** Source code. Long lines scroll. */
  public static Markup code(String text) {
    return pre(text, "white-space:pre;overflow-x:auto");
  }

  private static Markup pre(String text, String style) {
    String escaped = text.lines().map(Text::escape).collect(Collectors.joining("\n"));
    return new Markup("<pre style=\"" + style + "\">" + escaped + "</pre>", text);
  }

  /** These values, one below the other. */
  public static Markup stacked(List<Rendered> parts) {
    return new Markup(
        parts.stream()
            .map(part -> "<div>" + part.html() + "</div>")
            .collect(Collectors.joining("\n")),
        parts.stream().map(Rendered::text).collect(Collectors.joining("\n\n")));
  }

  @Override
  public Map<String, String> mimeBundle() {
    Map<String, String> bundle = new LinkedHashMap<>();
    bundle.put("text/html", PREVIEW + html);
    bundle.put("text/plain", text);
    return Collections.unmodifiableMap(bundle);
  }

  @Override
  public String toString() {
    return text;
  }
}
