package dev.understudy.launch.internal;

/** Writes and reads the lines with which the log of a member's process may end. */
public final class LogLine {
  private static final String PREFIX = "lab: ";
  private static final String ENDS = " ends: ";

  private LogLine() {}

  /** A complaint of the command line. */
  public static String complaint(String text) {
    return PREFIX + text;
  }

  public static String end(String member, String why) {
    return complaint(member + ENDS + why);
  }

  /** The line without the name of the program. */
  public static String textIn(String line) {
    return line.startsWith(PREFIX) ? line.substring(PREFIX.length()) : line;
  }

  /** True if the member or its JVM says why the process has ended. */
  public static boolean explainsEnd(String line) {
    return line.contains(ENDS) || line.contains("OutOfMemory");
  }
}
