package dev.understudy.cluster.trace;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a check must know of the calls that a {@link Recorder} was told not to keep: whether the end
 * of the history is missing, and which keys were written unseen. It says so with marks.
 */
final class DroppedCalls {
  private static final int MAX_KEYS = 20_000; // beyond that, every key may have been written
  private static final long NEVER = Long.MAX_VALUE;

  // A position is the number of calls and returns that were kept before it.
  private final Map<Integer, Long> firstWriteByKeyHash = new LinkedHashMap<>();
  private long firstWriteOfOtherKeys = NEVER;
  private long position;
  private long droppedSinceNanos = NEVER;

  static boolean isOfCall(TraceEvent event) {
    return event instanceof TraceEvent.ClientCalled || event instanceof TraceEvent.ClientReturned;
  }

  /** Notes that a call or a return was kept. */
  void kept() {
    position++;
  }

  /** Notes that a call or a return was dropped. */
  void dropped(TraceEvent event) {
    droppedSinceNanos = Math.min(droppedSinceNanos, event.atNanos());
    if (firstWriteOfOtherKeys == NEVER
        && event instanceof TraceEvent.ClientCalled call
        && call.operation() instanceof Command command
        && !command.isReadOnly()) {
      firstWriteByKeyHash.putIfAbsent(Objects.hashCode(command.key()), position);
      if (firstWriteByKeyHash.size() > MAX_KEYS) {
        firstWriteOfOtherKeys = position;
      }
    }
  }

  /** Events are kept again, so what was dropped until now was a warm-up. */
  void resume() {
    droppedSinceNanos = NEVER;
  }

  /** The kept events, with a mark wherever a check needs one. */
  List<TraceEvent> marked(List<TraceEvent> events) {
    if (droppedSinceNanos == NEVER && firstWriteByKeyHash.isEmpty()) {
      return events;
    }
    Map<Long, Set<String>> keys = keysByFirstWrite(events);
    List<TraceEvent> marked = new ArrayList<>();
    long passed = 0;
    long nanos = 0;
    for (TraceEvent event : events) {
      nanos = event.atNanos();
      if (isOfCall(event)) {
        addMarks(marked, keys.get(passed++), nanos);
      }
      marked.add(event);
    }
    if (droppedSinceNanos == NEVER) {
      addMarks(marked, keys.get(passed), nanos);
    } else {
      marked.add(Traces.endMark(droppedSinceNanos));
    }
    return marked;
  }

  /** Only the keys of kept calls matter, so a warm-up with keys of its own leaves no mark. */
  private Map<Long, Set<String>> keysByFirstWrite(List<TraceEvent> events) {
    Map<Long, Set<String>> keys = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.ClientCalled call
          && call.operation() instanceof Command command) {
        long first = firstWriteByKeyHash.getOrDefault(
            Objects.hashCode(command.key()), firstWriteOfOtherKeys);
        if (first != NEVER) {
          keys.computeIfAbsent(first, none -> new LinkedHashSet<>()).add(command.key());
        }
      }
    }
    return keys;
  }

  private static void addMarks(List<TraceEvent> events, Set<String> keys, long nanos) {
    if (keys != null) {
      keys.forEach(key -> events.add(Traces.writeMark(nanos, key)));
    }
  }
}
