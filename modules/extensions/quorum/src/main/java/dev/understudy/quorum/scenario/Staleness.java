package dev.understudy.quorum.scenario;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts stale reads in a trace. Each key must have only one writer, whose values are all
 * different, so that the order of the values is known.
 *
 * @param reads the number of answered reads
 * @param stale the number of reads that missed a write that had been acknowledged before they began
 * @param backwards the number of reads that returned something older than a read that had ended
 *     before they began
 */
public record Staleness(int reads, int stale, int backwards) {
  /**
   * Counts the reads in a trace.
   *
   * @throws IllegalArgumentException if the trace {@link Trace#hasShortenedHistory}
   */
  public static Staleness of(Trace trace) {
    trace.requireCalls("the number of stale reads");
    Count count = new Count(History.of(trace));
    return new Staleness(count.reads, count.stale, count.backwards);
  }

  /**
   * The values of a key in the order in which they were written, and how many of them clients know.
   */
  private static final class Known {
    private final List<String> values = new ArrayList<>();
    private int acknowledged = -1;
    private int read = -1;
  }

  /** Processes a history in order. */
  private static final class Count {
    private final History<Command, String> history;
    private final Map<String, Known> keys = new TreeMap<>();
    private final Map<Integer, Known> before = new TreeMap<>(); // each read's key when it began
    private int reads;
    private int stale;
    private int backwards;

    Count(History<Command, String> history) {
      this.history = history;
      history.forEachMoment(this::hear);
    }

    private void hear(int index, boolean isCall) {
      Operation<Command, String> operation = history.operations().get(index);
      Known key = keys.computeIfAbsent(operation.command().key(), k -> new Known());
      if (isCall) {
        begin(index, operation, key);
      } else if (operation.outcome() instanceof Outcome.Ok<String> ok) {
        end(index, operation.command(), ok.value(), key);
      }
    }

    private void begin(int index, Operation<Command, String> operation, Known key) {
      if (operation.command() instanceof Command.Put put) {
        key.values.add(put.value());
      } else {
        Known now = new Known();
        now.acknowledged = key.acknowledged;
        now.read = key.read;
        before.put(index, now);
      }
    }

    private void end(int index, Command command, String result, Known key) {
      if (command instanceof Command.Put put) {
        key.acknowledged = Math.max(key.acknowledged, key.values.indexOf(put.value()));
      } else if (command.isReadOnly()) {
        int value = key.values.indexOf(result);
        reads++;
        stale += value < before.get(index).acknowledged ? 1 : 0;
        backwards += value < before.get(index).read ? 1 : 0;
        key.read = Math.max(key.read, value);
      }
    }
  }

  /** In words. */
  @Override
  public String toString() {
    return "of " + reads + " reads " + stale + " stale, " + backwards + " backwards";
  }
}
