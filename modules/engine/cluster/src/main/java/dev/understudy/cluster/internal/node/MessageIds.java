package dev.understudy.cluster.internal.node;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The last ids of messages, from which the next ones follow. Messages that expect an answer may
 * have their own counter, so that the id of the next one depends on nothing else.
 *
 * @param said the last id of a message
 * @param asked the last id of a message that expects an answer
 */
public record MessageIds(AtomicLong said, AtomicLong asked) {
  /** One counter for all messages, starting after {@code first}. */
  public static MessageIds together(long first) {
    AtomicLong last = new AtomicLong(first);
    return new MessageIds(last, last);
  }

  /** Two counters, with room for {@code room} ids each. */
  public static MessageIds apart(long first, long room) {
    return new MessageIds(new AtomicLong(first + room), new AtomicLong(first));
  }
}
