package dev.understudy.raft;

import dev.understudy.storage.Command;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A few small keys next to the state of an application, so that its cluster can also hold the leases
 * of its jobs. A key is created and changed with compare-and-set. They are replicated like sessions.
 */
final class Leases {
  private static final String NO_STORE = "this cluster is not a key-value store: ";
  private static final int MAX_KEYS = 1000;
  private static final int MAX_LENGTH = 1000; // characters of a command

  private final SortedMap<String, String> values = new TreeMap<>();

  /** False for the commands of a state machine, which travel in a {@code Put}. */
  static boolean accepts(Command command) {
    return command instanceof Command.Get || command instanceof Command.CompareAndSet;
  }

  Answer apply(Command command) {
    String found = values.get(command.key());
    if (!(command instanceof Command.CompareAndSet change)) {
      return found == null
          ? Answer.refused(NO_STORE + "send the commands of its state machine with a RaftClient")
          : Answer.done(found);
    }
    if (change.length() > MAX_LENGTH || (found == null && values.size() == MAX_KEYS)) {
      return Answer.refused(
          NO_STORE + "it keeps at most " + MAX_KEYS + " leases of " + MAX_LENGTH + " characters");
    }
    if (Objects.equals(found, change.expected())) {
      values.compute(change.key(), (_, _) -> change.value());
    }
    return Answer.done(found);
  }

  Map<String, String> snapshot() {
    return new TreeMap<>(values);
  }

  void restore(Map<String, String> stored) {
    values.clear();
    values.putAll(stored);
  }
}
