package dev.understudy.coordination;

/** Writes and reads the refusal of a request whose session has expired, which travels as text. */
final class ExpiredSession {
  private static final String REASON = "the session has expired";

  private ExpiredSession() {}

  static String reason() {
    return REASON;
  }

  static boolean is(String reason) {
    return reason.equals(REASON);
  }
}
