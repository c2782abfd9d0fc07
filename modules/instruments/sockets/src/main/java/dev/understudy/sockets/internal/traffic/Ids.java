package dev.understudy.sockets.internal.traffic;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Takes the ids out of what a service sends: UUIDs, and words with digits but for "v2". */
public final class Ids {
  private static final int MAX_PARTS = 32;
  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}"
          + "|(?<!\\p{Alnum})(?!v\\d/)\\p{Alpha}*+\\d\\p{Alnum}*");
  private static final Pattern MAYBE_A_NAME =
      Pattern.compile("(?!\\d+$)\\p{Alpha}*\\d{1,3}\\p{Alpha}*");
  private static final Pattern BEFORE_A_PART = Pattern.compile("(?=[/?&=])");
  private static final Pattern WORD = Pattern.compile("\\p{Alpha}+");

  private Ids() {}

  /** Each part begins with its separator, and has an asterisk in place of an id. */
  public static List<String> partsOfTarget(String target) {
    return BEFORE_A_PART.splitAsStream(masked(target)).limit(MAX_PARTS).toList();
  }

  /** The same parts, but words such as "2fa" and "sha256" stay, because they may name a route. */
  public static List<String> partsOfRoute(String target) {
    String route = ID.matcher(target)
        .replaceAll(id -> MAYBE_A_NAME.matcher(id.group()).matches() ? "$0" : "*");
    return BEFORE_A_PART.splitAsStream(route).limit(MAX_PARTS).toList();
  }

  static List<String> otherWords(String text) {
    return WORD.matcher(masked(text))
        .results()
        .map(MatchResult::group)
        .limit(MAX_PARTS)
        .toList();
  }

  private static String masked(String text) {
    return ID.matcher(text).replaceAll("*");
  }
}
