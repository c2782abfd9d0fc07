package dev.understudy.cluster.internal;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Selects events for a picture, and knows the marks of a trace that has forgotten events. */
public final class Traces {
  /** What to do about a trace that has forgotten too much. */
  public static final String ADVICE = "call cluster.keep(Recorder.Keep.EVENTS) before the run";

  /** The hash of a trace in which nothing was recorded. Such a trace needs no mark. */
  public static final long HASH_OF_NOTHING = 17;

  // Stored traces have these words too.
  private static final String FORGOTTEN = "the trace has forgotten ";
  private static final String ROUTINE = FORGOTTEN + "messages, timers, saves and notes";
  private static final String HISTORY = FORGOTTEN + "calls, roles and faults";
  private static final String BEGINNING = HISTORY + " up to ";
  private static final String END = HISTORY + " since ";

  private Traces() {}

  /** The mark of a trace that lacks routine events up to this time. */
  public static TraceEvent routineMark(long untilNanos) {
    return mark(ROUTINE, untilNanos);
  }

  /** The mark of a trace that lacks calls, roles and faults up to this time. */
  public static TraceEvent historyMark(long untilNanos) {
    return mark(HISTORY, untilNanos);
  }

  /** The mark of a trace that was told to keep no more events, and first dropped a call then. */
  public static TraceEvent endMark(long sinceNanos) {
    return new TraceEvent.Noted(
        sinceNanos, "", String.format(Locale.ROOT, "%s%.3f s", END, sinceNanos / 1e9));
  }

  /** True if the trace has forgotten its oldest calls, roles and faults. */
  public static boolean lacksBeginning(Trace trace) {
    return hasMark(trace, BEGINNING);
  }

  /** True if the trace has an {@link #endMark}, or has never recorded anything. */
  public static boolean lacksEnd(Trace trace) {
    return hasMark(trace, END) || (trace.events().isEmpty() && trace.hash() == HASH_OF_NOTHING);
  }

  private static boolean hasMark(Trace trace, String words) {
    return trace.events().stream().anyMatch(event -> isMark(event, words));
  }

  /** A note, so that every release can read it. It has no lane, so no node can write the same. */
  private static TraceEvent mark(String what, long untilNanos) {
    return new TraceEvent.Noted(
        0, "", String.format(Locale.ROOT, "%s up to %.3f s", what, untilNanos / 1e9));
  }

  /** The time up to which events are missing, by one of the marks. */
  public static long forgottenUntilNanos(TraceEvent mark) {
    String[] words = mark.text().split(" ");
    return Math.round(Double.parseDouble(words[words.length - 2]) * 1e9);
  }

  /** True for any mark. */
  public static boolean isMark(TraceEvent event) {
    return isMark(event, FORGOTTEN);
  }

  /** True for a {@link #historyMark}. */
  public static boolean isHistoryMark(TraceEvent event) {
    return isMark(event, BEGINNING);
  }

  private static boolean isMark(TraceEvent event, String words) {
    return event instanceof TraceEvent.Noted note
        && note.node().isEmpty()
        && note.remark().startsWith(words);
  }

  /** The words of the trace's marks; empty if it has forgotten nothing. */
  public static List<String> forgotten(Trace trace) {
    return trace.events().stream()
        .filter(Traces::isMark)
        .map(mark -> ((TraceEvent.Noted) mark).remark())
        .toList();
  }

  /** The trace without its marks, and without arrivals and losses whose sending it has forgotten. */
  public static Trace drawable(Trace trace) {
    if (!hasMark(trace, FORGOTTEN)) {
      return trace;
    }
    var sent = new LinkedHashSet<Object>();
    List<TraceEvent> events = new ArrayList<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.Sent) {
        sent.add(whole(event));
      }
      boolean isEnd = event instanceof TraceEvent.Delivered || event instanceof TraceEvent.Dropped;
      if (isEnd ? sent.contains(whole(event)) : !isMark(event)) {
        events.add(event);
      }
    }
    return new Trace(trace.seed(), events, trace.hash());
  }

  /**
   * Refuses a trace that has forgotten its oldest calls, roles and faults.
   *
   * @param answer what the caller wants to find out, such as "the cost of the failure"
   */
  public static void requireHistory(Trace trace, String answer) {
    if (lacksBeginning(trace)) {
      throw unknown(answer, HISTORY);
    }
  }

  /** Like {@link #requireHistory}, for a caller that needs the calls up to the end of the run. */
  public static void requireCalls(Trace trace, String answer) {
    if (trace.hasShortenedHistory()) {
      throw unknown(answer, HISTORY);
    }
  }

  /** Like {@link #requireHistory}, for a caller that also reads messages, saves or notes. */
  public static void requireAllEvents(Trace trace, String answer) {
    requireHistory(trace, answer);
    if (hasMark(trace, ROUTINE)) {
      throw unknown(answer, ROUTINE);
    }
  }

  private static IllegalArgumentException unknown(String answer, String reason) {
    return new IllegalArgumentException(answer + " is unknown, because " + reason + ": " + ADVICE);
  }

  /** The chosen events with their other ends, and the events that pass the test. */
  public static Trace select(Trace all, Collection<TraceEvent> chosen, Predicate<TraceEvent> test) {
    var wholes = new LinkedHashSet<>(chosen.stream().map(Traces::whole).toList());
    Predicate<TraceEvent> isKept =
        test.or(Traces::isMark).or(event -> wholes.contains(whole(event)));
    return new Trace(all.seed(), all.events().stream().filter(isKept).toList(), all.hash());
  }

  /** Equal for the beginning and the end of a message, a call or a fault. */
  public static Object whole(TraceEvent event) {
    return switch (event) {
      case TraceEvent.Sent sent -> sent.id();
      case TraceEvent.Delivered delivered -> delivered.id();
      case TraceEvent.Dropped dropped -> dropped.id();
      case TraceEvent.ClientCalled called -> List.of(called.client(), called.call());
      case TraceEvent.ClientReturned returned -> List.of(returned.client(), returned.call());
      case TraceEvent.FaultBegan began -> "fault " + began.fault();
      case TraceEvent.FaultEnded ended -> "fault " + ended.fault();
      default -> event;
    };
  }
}
