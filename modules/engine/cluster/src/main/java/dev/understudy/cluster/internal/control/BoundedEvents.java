package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.internal.codec.SharedValues;
import dev.understudy.cluster.trace.Aside;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The events of a cluster in real time. It forgets the oldest ones before they endanger the heap,
 * and then begins with a {@linkplain Traces#isMark mark} that says so. Any thread may call it.
 *
 * <p>Routine events and the history (calls, roles, faults and starts) each have a bound in bytes,
 * so no flood of messages or notes costs a call. The large traces of a JVM share these bounds
 * equally. A value that several events hold counts once under each bound.
 */
final class BoundedEvents {
  private static final long MAX_ROUTINE_BYTES = 64L << 20; // more only slows its readers
  private static final int ROUTINE_PARTS = 16; // of the heap, as are the next two
  private static final int HISTORY_PARTS = 8;
  private static final int SMALL_PARTS = 256; // a smaller trace takes no share from the others
  private static final int ENTRY_BYTES = 20; // beyond the generous estimate of its event
  private static final int MAX_FORGOTTEN_AT_ONCE = 1000; // an event loop waits for it
  private static final int MAX_LASTING_OF_CLIENTS = 1000; // they may come and go indefinitely

  /** Static because the heap is. It decides what is remembered, and never what a node does. */
  private static final AtomicInteger LARGE_TRACES = new AtomicInteger();

  private record Entry(long number, TraceEvent event, long bytes) {}

  /** The events under one bound, oldest first. */
  private static final class Tier {
    final Deque<Entry> entries = new ArrayDeque<>();
    private final SharedValues shared = new SharedValues();
    private long bytesOfEntries;
    boolean hasForgotten;
    long forgottenUntilNanos;

    long bytes() {
      return bytesOfEntries + shared.bytes();
    }

    void add(long number, TraceEvent event) {
      Entry entry = new Entry(number, event, ENTRY_BYTES + shared.add(number, event));
      entries.add(entry);
      bytesOfEntries += entry.bytes();
    }

    Entry forgetOldest() {
      Entry oldest = entries.remove();
      bytesOfEntries -= oldest.bytes();
      shared.forgetUpTo(oldest.number());
      hasForgotten = true;
      forgottenUntilNanos = Math.max(forgottenUntilNanos, oldest.event().atNanos());
      return oldest;
    }
  }

  private final long heapBytes;
  private final AtomicInteger largeTraces;
  private final Runnable onFirstLoss;
  private final Tier routine = new Tier();
  private final Tier history = new Tier();
  private final Map<String, Entry> lasting = new LinkedHashMap<>(); // older than the history
  private final List<TraceEvent> unbounded = new ArrayList<>(); // newer than all others
  private long added;
  private boolean isLifted;
  private boolean isClosed;
  private boolean hasShare;

  BoundedEvents() {
    this(Runtime.getRuntime().maxMemory(), LARGE_TRACES, BoundedEvents::warn);
  }

  BoundedEvents(long heapBytes, AtomicInteger largeTraces, Runnable onFirstLoss) {
    this.heapBytes = heapBytes;
    this.largeTraces = largeTraces;
    this.onFirstLoss = onFirstLoss;
  }

  synchronized void add(TraceEvent event) {
    if (isLifted) {
      unbounded.add(event);
      return;
    }
    (isRoutine(event) ? routine : history).add(added++, event);
    if (!hasShare && !isClosed && routine.bytes() + history.bytes() > heapBytes / SMALL_PARTS) {
      hasShare = true;
      largeTraces.incrementAndGet();
    }
    forgetSurplus();
  }

  /** Keeps all further events. */
  synchronized void lift() {
    isLifted = true;
    close();
  }

  /** Leaves the bounds to the clusters that still run. */
  synchronized void close() {
    isClosed = true;
    if (hasShare) {
      hasShare = false;
      largeTraces.decrementAndGet();
    }
  }

  /** The newest events, at most so many, oldest first. It does not look at the others. */
  synchronized List<TraceEvent> newest(int most) {
    List<Entry> entries = new ArrayList<>();
    for (Tier tier : List.of(routine, history)) {
      Iterator<Entry> backwards = tier.entries.descendingIterator();
      for (int i = 0; i < most && backwards.hasNext(); i++) {
        entries.add(backwards.next());
      }
    }
    List<TraceEvent> events = new ArrayList<>(inOrder(entries.stream()));
    events.addAll(newest(unbounded, most));
    return newest(events, most);
  }

  /** The marks, and all events that are kept, oldest first. */
  List<TraceEvent> all() {
    List<TraceEvent> marks;
    List<Entry[]> runs;
    List<TraceEvent> newer;
    synchronized (this) { // only copies arrays, because the event loops wait for it
      marks = marks();
      runs = Stream.of(lasting.values(), history.entries, routine.entries)
          .map(run -> run.toArray(new Entry[0]))
          .toList();
      newer = new ArrayList<>(unbounded);
    }
    return Stream.of(marks, inOrder(runs.stream().flatMap(Stream::of)), newer)
        .flatMap(List::stream)
        .toList();
  }

  private void forgetSurplus() {
    boolean wasWhole = isWhole();
    int shares = Math.max(1, largeTraces.get());
    long routineBound = Math.min(heapBytes / ROUTINE_PARTS, MAX_ROUTINE_BYTES) / shares;
    long historyBound = heapBytes / HISTORY_PARTS / shares;
    for (int i = 0; i < MAX_FORGOTTEN_AT_ONCE && routine.bytes() > routineBound; i++) {
      routine.forgetOldest();
    }
    for (int i = 0; i < MAX_FORGOTTEN_AT_ONCE && history.bytes() > historyBound; i++) {
      keepIfLasting(history.forgetOldest());
    }
    if (wasWhole && !isWhole()) {
      onFirstLoss.run();
    }
  }

  /** A diagram of the later events needs the lanes, and the roles and faults then in effect. */
  private void keepIfLasting(Entry entry) {
    TraceEvent event = entry.event();
    boolean hasRoom = lasting.size() < MAX_LASTING_OF_CLIENTS;
    if (event instanceof TraceEvent.Joined joined && (hasRoom || !joined.client())) {
      lasting.putIfAbsent("joined " + joined.node(), entry);
    } else if (event instanceof TraceEvent.Started started && (hasRoom || !started.client())) {
      lasting.put("started " + started.node(), entry);
      lasting.remove("role " + started.node());
    } else if (event instanceof TraceEvent.RoleChanged
        && lasting.containsKey("joined " + event.where())) {
      lasting.put("role " + event.where(), entry);
    } else if (event instanceof TraceEvent.FaultBegan began) {
      lasting.put("fault " + began.fault(), entry);
    } else if (event instanceof TraceEvent.FaultEnded ended) {
      lasting.remove("fault " + ended.fault());
    }
  }

  private List<TraceEvent> marks() {
    List<TraceEvent> marks = new ArrayList<>();
    if (history.hasForgotten) {
      marks.add(Traces.historyMark(history.forgottenUntilNanos));
    }
    if (routine.hasForgotten) {
      marks.add(Traces.routineMark(routine.forgottenUntilNanos));
    }
    return marks;
  }

  private boolean isWhole() {
    return !routine.hasForgotten && !history.hasForgotten;
  }

  /** The entries are a few sorted runs, which the sort merges in linear time. */
  private static List<TraceEvent> inOrder(Stream<Entry> entries) {
    return entries
        .sorted(Comparator.comparingLong(Entry::number))
        .map(Entry::event)
        .toList();
  }

  /** A drill counts the records that were set aside, so these belong to the history. */
  private static boolean isRoutine(TraceEvent event) {
    return event instanceof TraceEvent.Sent
        || event instanceof TraceEvent.Delivered
        || event instanceof TraceEvent.Dropped
        || event instanceof TraceEvent.TimerFired
        || (event instanceof TraceEvent.Saved saved && !(saved.saved() instanceof Aside))
        || event instanceof TraceEvent.Flushed
        || event instanceof TraceEvent.Noted;
  }

  private static void warn() {
    System.getLogger(Cluster.class.getName())
        .log(
            System.Logger.Level.WARNING,
            "The trace of this cluster now forgets its oldest events, so that it does not fill the"
                + " heap. Calls, roles and faults have a larger bound; beyond it, a check of the"
                + " history says \"unknown\". Call cluster.keep(Recorder.Keep.EVENTS) at the start"
                + " to keep all events, or keep(Recorder.Keep.NOTHING) if you need no trace.");
  }

  static List<TraceEvent> newest(List<TraceEvent> events, int most) {
    return events.subList(Math.max(0, events.size() - most), events.size());
  }
}
