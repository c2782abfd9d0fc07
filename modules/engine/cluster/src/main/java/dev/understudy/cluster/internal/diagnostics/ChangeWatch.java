package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.codec.RecordWalk.Part;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Notices that a node changes a message that it has sent. The receiver has a copy of
 * the collections, so such a change reaches nobody. But between processes it would, if it came
 * before the end of the turn, and the trace would show what was never sent.
 */
public final class ChangeWatch {
  public static final String PROMISE = "a message does not change after it was sent";

  private static final int MAX_MESSAGES = 64;
  private static final long BYTES_PER_TURN = 1024;

  private record Watched(Envelope envelope, List<Part> parts, long bytes) {}

  private final ArrayDeque<Watched> newestFirst = new ArrayDeque<>();
  private long budget; // in bytes, so that watching costs about as much as sending

  /** Watches the parts of a message that a walk has found. */
  void add(Envelope envelope, RecordWalk walk) {
    if (!walk.parts.isEmpty()) {
      newestFirst.addFirst(new Watched(envelope, List.copyOf(walk.parts), walk.partBytes()));
      budget += 2 * walk.partBytes();
      if (newestFirst.size() > MAX_MESSAGES) {
        newestFirst.removeLast();
      }
    }
  }

  /** Throws an {@link InvariantBroken} if one of the latest messages has changed. */
  void check() {
    if (newestFirst.isEmpty()) {
      return;
    }
    budget += BYTES_PER_TURN;
    for (Watched watched : newestFirst) {
      if (budget <= 0) {
        return;
      }
      budget -= watched.bytes();
      for (Part part : watched.parts()) {
        if (hasChanged(part)) {
          throw new InvariantBroken(PROMISE, words(watched, part));
        }
      }
    }
    budget = Math.min(budget, 0);
  }

  private static boolean hasChanged(Part part) {
    try {
      return !Objects.deepEquals(part.contents(), RecordWalk.contentsOf(part.value()));
    } catch (ConcurrentModificationException viewOfAChangedList) {
      return true;
    }
  }

  private static String words(Watched watched, Part part) {
    Envelope envelope = watched.envelope();
    Field field = part.slot().field();
    Object value = part.value();
    String kind = value.getClass().getSimpleName();
    String cure = "an immutable record with its values";
    if (value.getClass().isArray()) {
      kind = "array";
      cure = "array.clone()";
    } else if (value instanceof Map || value instanceof Set) {
      kind = value instanceof Map ? "map" : "set";
      cure = value instanceof Map ? "new TreeMap<>(map)" : "new TreeSet<>(set)";
    } else if (value instanceof Collection) {
      kind = "list";
      cure = "List.copyOf(list); subList and unmodifiableList do not copy";
    }
    return envelope.from() + " changed the " + kind + " in "
        + field.getDeclaringClass().getSimpleName() + "."
        + field.getName() + " after it had sent the "
        + envelope.message().getClass().getSimpleName() + " to " + envelope.to()
        + ". Machines share no memory. Send a copy, such as " + cure + ".";
  }
}
