package dev.understudy.notebook.internal.source;

import java.util.ArrayList;
import java.util.List;

/**
 * The position of a snippet.
 *
 * @param cell the number of its cell
 * @param source the text of the whole cell
 * @param offset the index of its first character that is not blank
 */
public record SnippetPlace(int cell, String source, int offset) {
  /** The number of characters of a long line that are shown before and after the place. */
  private static final int MOST_AROUND = 100;

  /**
   * The position of the snippet that begins at or after this offset. Leading blanks are skipped, as
   * JShell does when it counts lines.
   */
  public static SnippetPlace after(int cell, String source, int offset) {
    int at = offset;
    while (at < source.length() && Character.isWhitespace(source.charAt(at))) {
      at++;
    }
    return new SnippetPlace(cell, source, at);
  }

  /** Converts a line number of the snippet to one of the cell; both count from 1. */
  public int lineInCell(int lineInSnippet) {
    return lineOf(offset) + lineInSnippet - 1;
  }

  /**
   * A message, the source line, and a caret below the character at this position of the snippet.
   */
  public List<String> pointAt(int position, String message) {
    List<String> lines = new ArrayList<>(quote(position, message));
    lines.set(0, "CompilationError in cell " + cell + ", " + lines.get(0));
    return lines;
  }

  /** The same for a reader who knows the cell: the message begins with the number of the line. */
  public List<String> quote(int position, String message) {
    int at = Math.min(offset + position, source.length());
    int lineStart = source.lastIndexOf('\n', at - 1) + 1;
    int lineEnd = source.indexOf('\n', at);
    int start = Math.max(lineStart, at - MOST_AROUND);
    int end = Math.min(lineEnd < 0 ? source.length() : lineEnd, at + MOST_AROUND);
    String line = source.substring(start, end);
    String indent = source.substring(start, at).replaceAll("[^\t]", " ");
    return List.of("line " + lineOf(at) + ": " + message, "  " + line, "  " + indent + "^");
  }

  private int lineOf(int at) {
    return 1 + (int) source.substring(0, at).chars().filter(c -> c == '\n').count();
  }
}
