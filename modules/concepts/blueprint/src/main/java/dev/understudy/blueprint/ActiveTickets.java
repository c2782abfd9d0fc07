package dev.understudy.blueprint;

import dev.understudy.cluster.ClientMessage.Done;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last ticket of each recent client of an {@link ActiveReplica}. To forget one is safe: as after a
 * restart, its write is not executed again, and the client learns that the outcome is unknown.
 */
final class ActiveTickets {
  /** The most unused tickets, and the most used ones. */
  static final int MAX_TICKETS = 10_000;

  /** An answer has the previous value of its key. This is room for two of the longest. */
  static final int MAX_ANSWER_CHARACTERS = 4_000_000;

  /** The right to execute one write here. The answer is null until it is used. */
  record Ticket(long sequence, long number, Record answer) {}

  // By client, the oldest first. They are apart, so that long answers push out no unused ticket.
  private final Map<String, Ticket> unused = new LinkedHashMap<>();
  private final Map<String, Ticket> used = new LinkedHashMap<>();
  private long answerCharacters;

  Optional<Ticket> of(String client) {
    return Optional.ofNullable(unused.getOrDefault(client, used.get(client)));
  }

  /** Replaces the ticket of a client. */
  void put(String client, Ticket ticket) {
    remove(client);
    (ticket.answer() == null ? unused : used).put(client, ticket);
    answerCharacters += characters(ticket);
    if (unused.size() > MAX_TICKETS) {
      remove(unused.keySet().iterator().next());
    }
    while (used.size() > MAX_TICKETS || answerCharacters > MAX_ANSWER_CHARACTERS) {
      remove(used.keySet().iterator().next());
    }
  }

  private void remove(String client) {
    of(client).ifPresent(ticket -> answerCharacters -= characters(ticket));
    unused.remove(client);
    used.remove(client);
  }

  private static int characters(Ticket ticket) {
    return ticket.answer() instanceof Done done && done.result() != null
        ? done.result().length()
        : 0;
  }
}
