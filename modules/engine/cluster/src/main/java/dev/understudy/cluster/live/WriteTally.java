package dev.understudy.cluster.live;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.TypedKey;
import dev.understudy.cluster.live.LogShape.Run;
import dev.understudy.storage.Command;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Counts the writes in the log of one start of a node. A log also has look-ups, repeated requests and
 * entries of the protocol, which are no data. It also counts the keys that the writes leave. Each count reads only the entries that are new.
 */
public final class WriteTally {
  private static final int MAX_ENTRIES_PER_COUNT = 50_000; // it runs on the node's event loop
  private static final int MAX_SESSIONS = 10_000;
  private static final int MAX_KEYS = 100_000;

  /**
   * What a log has.
   *
   * @param writes the shape that the log would have with nothing but its writes
   * @param keys empty for a state machine, after a write with a condition, and for very many
   */
  public record Count(LogShape writes, OptionalLong keys) {}

  /**
   * What matters of an entry.
   *
   * @param session null unless it is a write. The sequences of a session grow, except in a repetition
   */
  public record Entry(long term, String session, long sequence, Command command) {
    /** The request is null in an entry of the protocol. */
    public static Entry of(long term, Request request) {
      return request == null || request.command().isReadOnly()
          ? withoutWrite(term)
          : new Entry(term, request.client(), request.sequence(), request.command());
    }

    public static Entry withoutWrite(long term) {
      return new Entry(term, null, 0, null);
    }
  }

  private final Map<String, Long> lastSequences = new LinkedHashMap<>(); // the latest session last
  private final Deque<Run> runs = new ArrayDeque<>(); // the latest first
  private Set<String> keys = new LinkedHashSet<>(); // null once they are unknown
  private long read; // the index of the last entry that was read
  private long writes;

  /**
   * Null if the log has compacted entries that were not counted, and until a very long log has been
   * read.
   *
   * @param start the index of the last compacted entry
   */
  public synchronized Count count(long start, long lastIndex, LongFunction<Entry> entryAt) {
    boolean wasTruncated = read > lastIndex
        || (read > start && entryAt.apply(read).term() != runs.getFirst().term());
    if (wasTruncated) {
      lastSequences.clear();
      runs.clear();
      keys = new LinkedHashSet<>();
      read = 0;
      writes = 0;
    }
    if (read < start) {
      return null;
    }
    long last = Math.min(lastIndex, read + MAX_ENTRIES_PER_COUNT);
    while (read < last) {
      add(entryAt.apply(read + 1));
      read++;
    }
    OptionalLong keyCount = keys == null ? OptionalLong.empty() : OptionalLong.of(keys.size());
    return read < lastIndex ? null : new Count(new LogShape(writes, List.copyOf(runs)), keyCount);
  }

  private void add(Entry entry) {
    boolean continuesRun = !runs.isEmpty() && runs.getFirst().term() == entry.term();
    long before = continuesRun ? runs.removeFirst().after() : writes;
    if (entry.session() != null && isNew(entry)) {
      writes++;
      keys = keys != null && isApplied(entry.command()) && keys.size() <= MAX_KEYS ? keys : null;
    }
    runs.addFirst(new Run(before, writes, entry.term()));
    if (runs.size() > LogShape.MAX_RUNS) {
      runs.removeLast();
    }
  }

  /** False if what the command does to the keys depends on values, which a tally does not keep. */
  private boolean isApplied(Command command) {
    if (command instanceof Command.Delete) {
      keys.remove(command.key());
      return true;
    }
    keys.add(command.key());
    return command instanceof Command.Append
        || (command instanceof Command.Put && !TypedKey.isIn(command));
  }

  private boolean isNew(Entry write) {
    Long last = lastSequences.remove(write.session());
    boolean isNew = last == null || write.sequence() > last;
    lastSequences.put(write.session(), isNew ? write.sequence() : last);
    if (lastSequences.size() > MAX_SESSIONS) {
      lastSequences.remove(lastSequences.keySet().iterator().next());
    }
    return isNew;
  }
}
