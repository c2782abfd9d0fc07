package dev.understudy.playground;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the ordinary clients of a run have seen, computed from nothing but its trace. */
final class ClientHistory {
  private static final double SLOW_MILLIS = 200;

  private record Wait(double from, double to) {}

  /** The suffixes of the appends that succeeded, without blanks and commas. */
  final SortedSet<String> acknowledged = new TreeSet<>();

  /** Those that a later answer lacked, in a game in which they are separated by blanks. */
  final SortedSet<String> missed = new TreeSet<>();

  private final Map<String, Object> calls = new TreeMap<>(); // the current one, by client
  private final Map<String, Double> since = new TreeMap<>(); // by client
  private final List<Wait> waits = new ArrayList<>();

  /** A client's wait for its first answer is not counted. */
  ClientHistory(List<TraceEvent> events, double end) {
    SortedSet<String> served = new TreeSet<>();
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.ClientCalled call) {
        calls.put(call.client(), call.operation());
        since.putIfAbsent(call.client(), Millis.of(call));
      } else if (event instanceof TraceEvent.ClientReturned done && done.ok()) {
        double from = since.remove(done.client());
        if (!served.add(done.client())) {
          waits.add(new Wait(from, Millis.of(done)));
        }
        onAnswer(calls.get(done.client()), (Outcome.Ok<?>) done.outcome());
      }
    }
    since.keySet().retainAll(served);
    since.values().forEach(from -> waits.add(new Wait(from, end)));
  }

  boolean isOutageAt(double moment) {
    return waits.stream()
        .anyMatch(
            it -> it.to() - it.from() > SLOW_MILLIS && it.from() <= moment && moment < it.to());
  }

  /** True if a client has waited at the end for more than 0.2 s, or none was ever served. */
  boolean hasEndlessOutage(double end) {
    return (!calls.isEmpty() && acknowledged.isEmpty()) || isOutageAt(end - 0.0001);
  }

  private void onAnswer(Object command, Outcome.Ok<?> answer) {
    List<String> found = List.of(Objects.toString(answer.value(), "").split(" "));
    acknowledged.stream().filter(write -> !found.contains(write)).forEach(missed::add);
    if (command instanceof Command.Append append) {
      acknowledged.add(append.suffix().replaceAll("\\W", ""));
    }
  }
}
