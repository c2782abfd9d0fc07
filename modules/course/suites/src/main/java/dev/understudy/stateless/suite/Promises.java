package dev.understudy.stateless.suite;

/** The promises of a client that retries and of a store that recognises retries, in words. */
final class Promises {
  static final String ASKS_AGAIN = "A1 a client without an answer retries";
  static final String SAME_NUMBER = "A2 a command keeps its number in every retry";
  static final String OWN_NUMBER = "A3 each command has a new, higher number";
  static final String ITS_ANSWER = "A4 a command is answered only by an answer with its number";
  static final String KNOWN = "A5 without an answer a write is unknown, and a read has failed";
  static final String OWN_NUMBERS = "A6 each client has its own numbers";

  static final String ONCE = "X1 a command is applied once, however often it is sent";
  static final String AS_BEFORE = "X2 a retried command gets the same answer as before";
  static final String STAYS = "X3 acknowledged commands survive a crash";
  static final String LIVE = "L after the faults every command is answered";

  private Promises() {}
}
