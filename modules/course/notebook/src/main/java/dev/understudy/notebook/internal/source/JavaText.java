package dev.understudy.notebook.internal.source;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;

/** Finds names and brackets in Java code that may be unfinished. */
public final class JavaText {
  private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(String.join(
      "|",
      "//.*",
      "(?s:/\\*.*?(?:\\*/|\\z))",
      "(?s:\"\"\".*?(?:\"\"\"|\\z))",
      "\"(?:\\\\.|[^\"\\\\\\n])*+\"?",
      "'(?:\\\\.|[^'\\\\\\n])*+'"));

  private JavaText() {}

  /** The code with a space for each character of its comments and quoted literals. */
  public static String blanked(String code) {
    return COMMENT_OR_LITERAL.matcher(code).replaceAll(one -> " ".repeat(one.end() - one.start()));
  }

  /** The start of the name that ends at this position. */
  public static int nameStart(String code, int end) {
    int start = end;
    while (start > 0 && Character.isJavaIdentifierPart(code.charAt(start - 1))) {
      start--;
    }
    return start;
  }

  /** The positions of the brackets that are open at the end of the code, the innermost first. */
  public static Deque<Integer> openBrackets(String code) {
    String plain = blanked(code);
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; i < plain.length(); i++) {
      if ("([{".indexOf(plain.charAt(i)) >= 0) {
        open.push(i);
      } else if (")]}".indexOf(plain.charAt(i)) >= 0) {
        open.poll();
      }
    }
    return open;
  }

  /** What closes all brackets that are open at the end of the code, and its statements. */
  public static String closers(String code) {
    StringBuilder closers = new StringBuilder("\n");
    for (int open : openBrackets(code)) {
      closers.append(
          switch (code.charAt(open)) {
            case '(' -> ")";
            case '[' -> "]";
            default -> ";}";
          });
    }
    return closers + ";";
  }

  /** What follows the block in which this code begins; "" if the block does not end. */
  public static String afterBlock(String code) {
    String plain = blanked(code);
    int depth = 0;
    for (int i = 0; i < plain.length(); i++) {
      if (plain.charAt(i) == '{') {
        depth++;
      } else if (plain.charAt(i) == '}' && --depth < 0) {
        return code.substring(i + 1);
      }
    }
    return "";
  }

  /** The code as a file for the compiler. */
  public static JavaFileObject file(String code) {
    return new SimpleJavaFileObject(URI.create("Source.java"), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return code;
      }
    };
  }
}
