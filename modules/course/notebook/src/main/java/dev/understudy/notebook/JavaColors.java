package dev.understudy.notebook;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts Java source to HTML with classes for syntax highlighting. */
public final class JavaColors {
  private static final String KEYWORDS =
      "abstract|assert|boolean|break|byte|case|catch|char|class|continue|default|do"
          + "|double|else|enum|extends|false|final|finally|float|for|if|implements|import|instanceof|int|interface|long"
          + "|native|new|non-sealed|null|package|permits|private|protected|public|record|return|sealed|short|static|super"
          + "|switch|synchronized|this|throw|throws|transient|true|try|var|void|volatile|while|yield";

  /** Matches tokens. Earlier alternatives win, so a word in a string is not a keyword. */
  private static final Pattern TOKENS = Pattern.compile("(?<comment>//[^\n]*|/\\*(?s:.*?)\\*/)"
      + "|(?<text>\"\"\"(?s:.*?)\"\"\"|\"[^\"\\\\\n]*+(?:\\\\.[^\"\\\\\n]*+)*+\"|'(?:\\\\.|[^'\\\\\n])[^'\n]*')"
      + "|(?<number>\\b\\d[\\w.]*)"
      + "|(?<keyword>(?<![\\w.$])(?:" + KEYWORDS + ")(?![\\w$])|@\\w+)");

  private JavaColors() {}

  /** The escaped source with a span around each comment, string, number and keyword. */
  public static String html(String source) {
    StringBuilder html = new StringBuilder();
    Matcher token = TOKENS.matcher(source);
    int done = 0;
    while (token.find()) {
      html.append(HtmlPage.escape(source.substring(done, token.start())))
          .append("<span class=\"")
          .append(kind(token))
          .append("\">")
          .append(HtmlPage.escape(token.group()))
          .append("</span>");
      done = token.end();
    }
    return html.append(HtmlPage.escape(source.substring(done))).toString();
  }

  private static String kind(Matcher token) {
    return token.group("comment") != null
        ? "comment"
        : token.group("text") != null
            ? "text"
            : token.group("number") != null ? "literal" : "keyword";
  }
}
