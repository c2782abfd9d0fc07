package dev.understudy.cluster.trace;

import dev.understudy.cluster.internal.Traces;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that happened in a cluster, in order. A long trace in real time may have forgotten its
 * oldest events; then it begins with notes that say which. Notes also mark calls that a cluster was
 * told not to keep.
 *
 * @param seed the seed of the simulated world, or 0 for a world without one
 * @param events what happened, oldest first
 * @param hash a fingerprint of every event since the cluster was created; equal for equal runs, on
 *     every JDK
 */
public record Trace(long seed, List<TraceEvent> events, long hash) {
  private static final int SELDOM = 3; // times

  public Trace {
    events = List.copyOf(events);
  }

  /**
   * The events between two times (from inclusive, to exclusive), with the hash of the whole trace
   * and its notes on what it has forgotten.
   */
  public Trace between(Duration from, Duration to) {
    long first = from.toNanos();
    long last = to.toNanos();
    return new Trace(
        seed,
        events.stream()
            .filter(e -> Traces.isMark(e)
                ? e.atNanos() < Math.max(last, 1)
                : e.atNanos() >= first && e.atNanos() < last)
            .toList(),
        hash);
  }

  /**
   * True if the oldest calls, roles and faults were forgotten, if calls were dropped since the last
   * {@link Recorder.Keep#EVENTS}, or if nothing was ever recorded. The rest then cannot show that the
   * whole run was right, so a check of your own should ask this first.
   */
  public boolean hasShortenedHistory() {
    return Traces.lacksBeginning(this) || Traces.lacksEnd(this);
  }

  /**
   * Throws an {@link IllegalArgumentException} if this trace has forgotten its oldest calls, roles and
   * faults.
   *
   * @param answer what the caller wants to find out, such as "who led when"
   */
  public void requireHistory(String answer) {
    Traces.requireHistory(this, answer);
  }

  /** Like {@link #requireHistory}, for a caller that needs the calls up to the end of the run. */
  public void requireCalls(String answer) {
    Traces.requireCalls(this, answer);
  }

  /** Like {@link #requireHistory}, for a caller that also reads messages, saves or notes. */
  public void requireAllEvents(String answer) {
    Traces.requireAllEvents(this, answer);
  }

  /** The lanes of a diagram: all nodes and clients in the order in which they joined or started. */
  public List<String> lanes() {
    return events.stream()
        .filter(e -> e instanceof TraceEvent.Joined || e instanceof TraceEvent.Started)
        .map(TraceEvent::where)
        .distinct()
        .toList();
  }

  /**
   * A client's call.
   *
   * @param client the name of the client
   * @param number counts the client's calls from 1
   * @param operation the requested operation
   * @param called when the call was made
   * @param returned when its outcome was known; null if it is still open
   * @param ok whether it was acknowledged
   */
  public record Call(
      String client,
      long number,
      Object operation,
      Duration called,
      Duration returned,
      boolean ok) {
    /** How long the client waited for the outcome. */
    public Duration latency() {
      return returned.minus(called);
    }
  }

  /**
   * All calls of all clients, in the order in which they were made; only some of them if the trace
   * {@link #hasShortenedHistory}.
   */
  public List<Call> calls() {
    Map<String, Call> calls = new LinkedHashMap<>();
    for (TraceEvent event : events) {
      Duration at = Duration.ofNanos(event.atNanos());
      if (event instanceof TraceEvent.ClientCalled c) {
        calls.put(
            c.client() + " " + c.call(),
            new Call(c.client(), c.call(), c.operation(), at, null, false));
      } else if (event instanceof TraceEvent.ClientReturned r) {
        calls.computeIfPresent(
            r.client() + " " + r.call(),
            (key, c) -> new Call(c.client(), c.number(), c.operation(), c.called(), at, r.ok()));
      }
    }
    return List.copyOf(calls.values());
  }

  /**
   * The last events, up to {@code most}, without those that occur many times with the same text,
   * such as heartbeats. If no others remain, the last events of all.
   */
  public List<TraceEvent> last(int most) {
    Map<String, Integer> seen = new TreeMap<>();
    List<TraceEvent> telling = events.stream()
        .filter(event -> seen.merge(wordsOf(event), 1, Integer::sum) <= SELDOM)
        .toList();
    List<TraceEvent> told = telling.isEmpty() ? events : telling;
    return told.subList(Math.max(0, told.size() - most), told.size());
  }

  /** The text of an event without the number that differs for each message. */
  private static String wordsOf(TraceEvent event) {
    return event.where() + " " + event.text().replaceAll("#\\d+", "");
  }

  /** One event per line: seconds, lane, what happened. */
  public String text() {
    StringBuilder lines = new StringBuilder();
    for (TraceEvent event : events) {
      lines.append(line(event)).append('\n');
    }
    return lines.toString();
  }

  /** One event as {@link #text()} prints it, without a line break. */
  public static String line(TraceEvent event) {
    long micros = event.atNanos() / 1000;
    return String.format(
            Locale.ROOT,
            "%5d.%06d  %-10s  %s",
            micros / 1_000_000,
            micros % 1_000_000,
            event.where(),
            event.text())
        .stripTrailing();
  }

  /**
   * One event per line, complete enough to compare runs: time in nanoseconds, lane, text, and in
   * braces a hash of the event, which also covers what the text omits.
   */
  public List<String> exactLines() {
    return events.stream()
        .map(event -> String.format(
                Locale.ROOT,
                "%d.%09d  %-10s  %s  {%016x}",
                event.atNanos() / 1_000_000_000,
                event.atNanos() % 1_000_000_000,
                event.where(),
                event.text(),
                Recorder.hashOf(event))
            .replace("\n", "\\n")
            .replace("\r", "\\r"))
        .toList();
  }
}
