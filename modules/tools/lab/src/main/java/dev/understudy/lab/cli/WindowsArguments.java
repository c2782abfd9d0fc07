package dev.understudy.lab.cli;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * On Windows the launcher of Java replaces characters outside the system's code page by question
 * marks. Variables keep them, so {@code lab.cmd} passes its command line in a variable too.
 */
public final class WindowsArguments {
  private static final Pattern PIECE = Pattern.compile("(\\\\*)\"|.", Pattern.DOTALL);

  private WindowsArguments() {}

  /** The arguments as they were typed. Those in ASCII are right, and have wildcards expanded. */
  public static String[] restored(String[] given) {
    String variable = System.getProperty("understudy.arguments"); // children do not inherit this
    String line = variable == null ? null : System.getenv(variable);
    return line == null || StandardCharsets.US_ASCII.newEncoder().canEncode(line)
        ? given
        : split(line).toArray(String[]::new);
  }

  /** Splits a command line by the rules of Microsoft's C library. */
  static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean isQuoted = false;
    int begin = 0;
    Matcher piece = PIECE.matcher(line + " ");
    while (piece.find()) {
      if (piece.group(1) != null) {
        int backslashes = piece.group(1).length();
        word.append("\\".repeat(backslashes / 2));
        if (backslashes % 2 == 1) {
          word.append('"');
        } else if (isQuoted && line.startsWith("\"", piece.end()) && piece.find()) {
          word.append('"');
        } else {
          isQuoted = !isQuoted;
        }
      } else if (piece.start() == line.length() || (!isQuoted && " \t".contains(piece.group()))) {
        if (piece.start() > begin) {
          words.add(word.toString());
        }
        word.setLength(0);
        begin = piece.end();
      } else {
        word.append(piece.group());
      }
    }
    return words;
  }
}
