package dev.understudy.cluster.internal;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;

/** Writes and reads the reasons that a client itself gives. An {@link Outcome} carries only text. */
public final class ClientReason {
  private static final String TIMEOUT = "no answer within ";
  private static final String STOPPED = "the client has stopped";
  private static final String NOT_SENT = Client.NOT_SENT;

  private ClientReason() {}

  /** The client gave up after this time, such as "5 s". */
  public static String timeout(String limit) {
    return TIMEOUT + limit;
  }

  /** The client has crashed or stopped. */
  public static String stopped() {
    return STOPPED;
  }

  /** The operation never left the client. */
  public static String notSent(String why) {
    return NOT_SENT + why;
  }

  /** True if the client gave up waiting for this operation, or for one before it. */
  public static boolean isTimeout(Outcome<?> outcome) {
    return (outcome instanceof Outcome.Fail<?> fail && quotesTimeout(fail.reason()))
        || (outcome instanceof Outcome.Unknown<?> unknown && quotesTimeout(unknown.reason()));
  }

  /** The same for a text that quotes the reason, such as the body of an HTTP response. */
  public static boolean quotesTimeout(String text) {
    return text != null && text.contains(TIMEOUT);
  }

  /** True if a client that still runs has dropped the operation without sending it. */
  public static boolean isShed(Outcome.Fail<?> fail) {
    return fail.reason().startsWith(NOT_SENT) && !fail.reason().endsWith(STOPPED);
  }
}
