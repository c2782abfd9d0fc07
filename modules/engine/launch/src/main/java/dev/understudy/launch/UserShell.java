package dev.understudy.launch;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The shell into which the user types the commands that messages propose. */
public enum UserShell {
  /** Messages are written for this one. */
  POSIX,
  /** The forms that cmd and PowerShell both understand. */
  WINDOWS;

  private static final Pattern SCRIPT =
      Pattern.compile("(?<![^\\s'(])\\./(lab|mvnw)(?![^\\s'),;])");

  /** The shell of this system. */
  public static UserShell here() {
    return File.separatorChar == '\\' ? WINDOWS : POSIX;
  }

  /** A word as it is typed into this shell. */
  public String quoted(String word) {
    if (this == POSIX) {
      return word.matches("[\\w./,:@%+=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
    // Backslashes before a quote count in pairs.
    String inner = word.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"");
    return word.matches("[\\w./:\\\\-]+") ? word : "\"" + inner + "\"";
  }

  /** A message in which {@code ./lab} and {@code ./mvnw} are written as this shell runs them. */
  public String fitted(String message) {
    return this == POSIX
        ? message
        : SCRIPT.matcher(message).replaceAll(Matcher.quoteReplacement(".\\") + "$1.cmd");
  }
}
