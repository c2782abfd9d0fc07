package dev.understudy.distributed;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Notices that the process of a member has ended: its connection closes, and a new one is refused. Any
 * thread may use it.
 */
final class Departures {
  private final Consumer<String> knock;
  private final Consumer<String> onDeparted;

  // Members that were heard since the last knock, and since their last departure.
  private final Set<String> unknocked = ConcurrentHashMap.newKeySet();
  private final Set<String> present = ConcurrentHashMap.newKeySet();

  /** {@code knock} sends something to a member, and so opens a connection. */
  Departures(Consumer<String> knock, Consumer<String> onDeparted) {
    this.knock = knock;
    this.onDeparted = onDeparted;
  }

  void onHeard(String member) {
    unknocked.add(member);
    present.add(member);
  }

  /** Knocks only once, because a process that refuses our certificate closes every connection. */
  void onClosed(String member) {
    if (unknocked.remove(member)) {
      knock.accept(member);
    }
  }

  /** A message could not be written. */
  void onFailure(String member, Throwable cause) {
    if (Troubles.isNobodyListening(cause) && present.remove(member)) {
      onDeparted.accept(member);
    }
  }
}
