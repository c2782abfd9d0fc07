package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.live.LeaseNote;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.CallsAbout;
import dev.understudy.display.internal.scene.Causes;
import dev.understudy.display.internal.scene.Composition;
import dev.understudy.display.internal.scene.Folding;
import dev.understudy.display.internal.scene.Lanes;
import dev.understudy.display.internal.scene.Leases;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Band;
import dev.understudy.display.internal.scene.Scene.Fate;
import dev.understudy.display.internal.scene.Scene.Fold;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Message;
import dev.understudy.display.internal.scene.SceneReader;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what of a trace is drawn: what was asked for, and less if that is too much for a screen. */
public final class Composer {
  private static final int MAX_EVENTS = 120; // more never fit
  private static final int MIN_EVENTS = 6; // around a moment, to make sense of it
  private static final int MANY = 8; // repetitions of one kind of message

  private final Trace trace;
  private final List<String> forgotten;
  private final DiagramOptions options;
  private final Selection selection;
  private final List<Band> bands;
  private final long from;
  private final long to;
  private final Optional<Message> highlighted;
  private final Optional<Causes> causes;
  private final Map<Long, String> omitted = new HashMap<>(); // what the footer calls them, by id
  private boolean hasStarts = true;

  public Composer(Trace whole, DiagramOptions options, Selection selection) {
    Trace drawable = Traces.drawable(whole);
    this.trace = options.word().isEmpty() ? drawable : CallsAbout.only(drawable, options.word());
    this.forgotten = Traces.forgotten(whole);
    this.options = options;
    this.selection = selection;
    this.bands = new ArrayList<>(Leases.of(trace));
    bands.addAll(selection.bands);
    long last = trace.events().stream().mapToLong(TraceEvent::atNanos).max().orElse(0);
    long end = Math.min(last, options.to().toNanos());
    this.from = options.from().toNanos();
    List<Message> all = new SceneReader(from, end, false).read(trace).messages();
    this.highlighted = selection
        .highlight
        .among(all.stream().filter(selection::wants).toList())
        .or(() -> selection.highlight.among(all));
    this.causes = highlighted.filter(m -> selection.isCausesOnly).map(m -> Causes.of(m, trace));
    this.to = causes.isPresent() ? highlighted.orElseThrow().end() : end;
    omitEarly(all);
    omit(all, m -> !selection.wants(m), "other message");
    causes.ifPresent(past -> omit(all, m -> !past.messages().contains(m.id()), "other message"));
  }

  public Optional<Message> highlighted() {
    return highlighted;
  }

  /** As many events as the options allow, whatever room they take. */
  public Composition inFull() {
    Composition all = part(from, to, List.of(), Integer.MAX_VALUE);
    DiagramOptions focused = highlighted
        .filter(arrow -> options.moment() == null)
        .map(arrow -> options.around(Duration.ofNanos(arrow.end())))
        .orElse(options);
    Window window = new Window(trace.events(), all.eventTimes(), focused);
    return window.isWhole()
        ? all
        : part(window.from(from), window.to(to), List.of(), Integer.MAX_VALUE);
  }

  /**
   * Leaves out more and more until the rest fits: repetitions, side issues, distant events.
   * Only a small picture shows where its nodes start.
   */
  Composition fitting(Predicate<Composition> isSmall, Predicate<Composition> fits) {
    List<Message> messages = new SceneReader(from, to, false).read(trace).messages();
    Set<String> clients = Lanes.callers(trace);
    List<Runnable> steps = List.of(
        () ->
            hasStarts = options.fault() == 0 && isSmall.test(part(from, to, List.of(), Lanes.MOST)),
        () -> omitRepetitions(messages, clients),
        () -> omitAsides(messages, clients));
    List<Long> times = List.of();
    for (Runnable step : steps) {
      step.run();
      Composition all = part(from, to, List.of(), Lanes.MOST);
      if (options.fault() == 0 && fits.test(all)) {
        return all;
      }
      times = all.eventTimes();
    }
    List<Long> events = times;
    TreeSet<Long> anchors = new TreeSet<>();
    highlighted.ifPresent(m -> anchors.addAll(List.of(m.sent(), end(m))));
    Optional.ofNullable(options.moment()).ifPresent(moment -> anchors.add(moment.toNanos()));
    if (anchors.isEmpty() || options.fault() != 0 || events.isEmpty()) {
      return largest(most -> window(events, options.atMost(most)), fits);
    }
    TreeSet<Long> withFault = new TreeSet<>(anchors);
    selection.faultAt.filter(at -> at >= from).ifPresent(withFault::add);
    Set<Long> one = Set.of(highlighted.map(Composer::end).orElse(anchors.last()));
    Set<Long> chosen = Stream.<Set<Long>>of(withFault, anchors)
        .filter(some -> fits.test(around(some, events, MIN_EVENTS)))
        .findFirst()
        .orElse(one);
    return largest(most -> around(chosen, events, most), fits);
  }

  /** The trace has neither an arrival nor a loss for a message to a node that has yet to start. */
  private void omitEarly(List<Message> messages) {
    Set<String> waiting = new HashSet<>();
    Set<Long> early = new HashSet<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.Joined) {
        waiting.add(event.where());
      } else if (event instanceof TraceEvent.Sent sent && waiting.contains(sent.to())) {
        early.add(sent.id());
      } else if (event instanceof TraceEvent.Started) {
        waiting.remove(event.where());
      }
    }
    omit(
        messages,
        m -> m.fate() == Fate.IN_FLIGHT && early.contains(m.id()) && !waiting.contains(m.to()),
        "message sent before the receiver started");
  }

  private static long end(Message m) {
    return m.fate() == Fate.IN_FLIGHT ? m.sent() : m.end();
  }

  private void omit(List<Message> messages, Predicate<Message> test, String name) {
    messages.stream().filter(test).forEach(m -> omitted.putIfAbsent(m.id(), name));
  }

  private void omitRepetitions(List<Message> messages, Set<String> clients) {
    Map<String, List<Message>> byType = new LinkedHashMap<>();
    Folding.ticking(messages, clients).stream()
        .filter(m -> !selection.only.contains(m.type()))
        .forEach(
            m -> byType.computeIfAbsent(m.type(), type -> new ArrayList<>()).add(m));
    byType.values().forEach(same -> omit(same, m -> same.size() >= MANY, "repeated message"));
  }

  /** The messages of clients stay, because their calls do. */
  private void omitAsides(List<Message> messages, Set<String> clients) {
    highlighted.ifPresent(arrow -> {
      Set<Long> past = Causes.of(arrow, trace).messages();
      omit(
          messages,
          m -> m.sent() < arrow.sent()
              && m.end() < arrow.end()
              && !past.contains(m.id())
              && !clients.contains(m.from())
              && !clients.contains(m.to()),
          "other message");
    });
  }

  /** The part with the most events that fits, or else that with one. */
  private static Composition largest(IntFunction<Composition> part, Predicate<Composition> fits) {
    int low = 1;
    int high = MAX_EVENTS;
    while (low < high) {
      int middle = (low + high + 1) / 2;
      if (fits.test(part.apply(middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return part.apply(low);
  }

  private Composition window(List<Long> times, DiagramOptions limited) {
    Window window = new Window(trace.events(), times, limited);
    return part(window.from(from), window.to(to), List.of(), Lanes.MOST);
  }

  /** So many events around each of some moments, with gaps between those that are far apart. */
  private Composition around(Set<Long> anchors, List<Long> times, int most) {
    List<Fold> gaps = new ArrayList<>();
    long first = to;
    long last = -1;
    for (long anchor : anchors) {
      long at = Math.max(from, Math.min(to, anchor));
      Window window =
          new Window(trace.events(), times, options.atMost(most).around(Duration.ofNanos(at)));
      long begin = Math.min(at, window.from(from));
      if (last >= 0 && Window.index(times, begin) > Window.index(times, last + 1)) {
        gaps.add(new Fold(last, begin, "not drawn"));
      }
      first = Math.min(first, begin);
      last = Math.max(at, window.to(to));
    }
    return part(first, last, gaps, Lanes.MOST);
  }

  /** In a gap only roles, faults and bands are drawn. */
  private Composition part(long first, long last, List<Fold> gaps, int mostLanes) {
    Scene scene = new SceneReader(first, last, options.showTimers()).read(trace);
    LongPredicate isInGap = at -> gaps.stream().anyMatch(gap -> gap.from() < at && at < gap.to());
    Optional<Message> arrow = highlighted.flatMap(wanted -> scene.messages().stream()
        .filter(m -> m.id() == wanted.id() && end(m) == end(wanted))
        .findFirst());
    Map<String, Integer> counts = new LinkedHashMap<>();
    scene.messages().removeIf(m -> {
      boolean isSkipped = isInGap.test(m.sent()) && isInGap.test(m.end());
      String name = omitted.getOrDefault(m.id(), isSkipped ? "other message" : "");
      boolean goes = !name.isEmpty() && !m.equals(arrow.orElse(null));
      return goes && counts.merge(name, 1, Integer::sum) > 0;
    });
    scene
        .marks()
        .removeIf(m -> isInGap.test(m.at())
            || !selection.wants(m.kind())
            || (m.kind() == Kind.START && !hasStarts)
            || !isCause(m.lane(), m.at())
            || (m.kind() == Kind.NOTE && LeaseNote.is(m.text())));
    scene
        .calls()
        .removeIf(c -> (isInGap.test(c.from()) && isInGap.test(c.to()))
            || selection.without.contains("calls")
            || !isCause(c.client(), c.from()));
    scene.roles().removeIf(r -> selection.without.contains("roles"));
    scene.faults().removeIf(f -> !selection.wants(f.kind()));
    bands.stream().filter(b -> b.from() <= last && b.to() >= first).forEach(scene.bands()::add);
    int earlier = (int) trace.events().stream().filter(e -> e.atNanos() < first).count();
    int later = (int) trace.events().stream().filter(e -> e.atNanos() > last).count();
    List<String> notDrawn = new ArrayList<>();
    if (selection.isExcerpt) {
      notDrawn.add("the other events of the run");
    }
    counts.forEach((name, n) ->
        notDrawn.add(Text.number(n) + " " + (n == 1 ? name : name.replace("message", "messages"))));
    notDrawn.addAll(
        new LaneChooser(scene, selection, arrow).choose(earlier + later > 0, mostLanes));
    return Composition.of(
        scene, arrow, gaps, new Scene.Outside(earlier, later, notDrawn, forgotten));
  }

  private boolean isCause(String node, long at) {
    return causes.map(past -> past.has(node, at)).orElse(true);
  }
}
