package dev.understudy.cluster.internal;

/** Words of a fault's description that diagrams look for, also within regular expressions. */
public final class FaultWords {
  /** Follows the rate of a clock that drifts. */
  public static final String TIMES_AS_FAST = " times as fast";

  /** Follows the share of messages that are lost. */
  public static final String OF_ALL_MESSAGES = " of all messages";

  /** Follows the range of a delay. */
  public static final String LONGER = " longer";

  /** Precedes the type of the affected messages. */
  public static final String OF_TYPE = "of type ";

  /** Precedes their sender. */
  public static final String FROM = "from ";

  /** Precedes their receiver, or the end of a range. */
  public static final String TO = "to ";

  private FaultWords() {}
}
