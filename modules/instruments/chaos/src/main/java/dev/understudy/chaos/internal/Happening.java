package dev.understudy.chaos.internal;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.cluster.Topic;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.sim.internal.DropReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An event, with what {@link Evidence} needs to rank it. A message is one, at its end. */
final class Happening {
  private static final int MAX_LINE = 255;
  private static final int SHORT_RUN = 100; // events
  private static final int MAX_REPEATS = 3;
  private static final long USUAL_DELAY_NANOS = 2_000_000;
  private static final long HELD_NANOS = 200_000_000; // longer than any usual message takes

  final TraceEvent event;
  String kind; // its words, without names of nodes and numbers
  int index; // among those that are kept
  long beganNanos; // when it was sent
  Happening cause; // what began its turn, or the save of a flush; null if unknown
  boolean isMention; // of a topic
  boolean isFirstMention; // of a topic, by this kind of event in this life of its node
  boolean isLastMention;
  boolean isSuccession; // the first delivery of one topic after another, in this life of its node
  int omittedRepeats;

  private Happening(TraceEvent event, String text) {
    this.event = event;
    beganNanos = event.atNanos();
    kind = DropReason.removeFrom(text)
        .replaceAll("^\\S+ +\\S+  #\\d+ |\\w{20,}", "")
        .replaceAll("(?s)(\\[[^\\[]*).*", "$1")
        .replaceAll("=(?!true|false)[^,]*|\\P{Alpha}", "");
  }

  /**
   * The events of a trace, with only the first of many equal ones. If the topics of a long run name
   * requests, all else that clients do is left out.
   */
  static List<Happening> in(Trace trace, List<Topic> topics) {
    boolean isOfRequests = trace.events().size() > SHORT_RUN
        && topics.stream().anyMatch(topic -> topic.request() >= 0);
    Set<String> clients = trace.events().stream()
        .filter(event -> isOfRequests && event instanceof ClientCalled)
        .map(TraceEvent::where)
        .collect(Collectors.toCollection(LinkedHashSet::new));
    boolean hasBegun = !isOfRequests; // an earlier request may have had the same command
    Map<String, Long> calls = new LinkedHashMap<>(); // the last of each client
    Map<String, Integer> lives = new LinkedHashMap<>();
    Map<List<Object>, Happening> mentions = new LinkedHashMap<>(); // the last of each sort
    Map<String, List<Happening>> repeats = new LinkedHashMap<>();
    List<Happening> kept = new ArrayList<>();
    for (Happening it : withSuccessions(withCauses(trace), topics)) {
      TraceEvent event = it.event;
      String node = event.where();
      if (event instanceof ClientCalled called) {
        calls.put(node, called.call());
        hasBegun |= topics.contains(Topic.request(node, called.call()));
      } else if (event instanceof TraceEvent.Started start) {
        lives.put(node, start.incarnation());
      } else if (it.isFault()) {
        repeats.clear(); // the same message may have another effect now
      }
      boolean isOfClient = clients.contains(node)
          || clients.contains(sender(event))
          || (event instanceof Sent sent && clients.contains(sent.to()));
      if (isArrival(event) || (isOfClient && sender(event).isEmpty() && !it.isFault())) {
        continue;
      }
      String text = event.text();
      for (Topic topic : topics) {
        if (hasBegun && concerns(topic, event, text, calls)) {
          it.isMention = true;
          List<Object> sort =
              List.of(topic, node, lives.getOrDefault(node, 0), event.getClass(), it.kind);
          it.isFirstMention |= mentions.put(sort, it) == null;
        }
      }
      List<Happening> equal = repeats.computeIfAbsent(
          node + shortened(text).replaceFirst("#\\d+", ""), any -> new ArrayList<>());
      boolean matters = it.isStep()
          || it.isFirstMention
          || it.isSuccession
          || it.follows(cause -> cause.isMention);
      if (equal.size() >= MAX_REPEATS && !matters) {
        equal.get(MAX_REPEATS - 1).omittedRepeats++;
      } else if (!isOfClient || it.isMention || it.isFault()) {
        it.index = kept.size();
        equal.add(it);
        kept.add(it);
      }
    }
    mentions.values().forEach(last -> last.isLastMention = true);
    return kept;
  }

  /** A repeated message that follows another one may undo it, so it is not just one more repeat. */
  private static List<Happening> withSuccessions(List<Happening> all, List<Topic> topics) {
    Map<String, Topic> latest = new LinkedHashMap<>(); // by node
    Set<List<Object>> seen = new LinkedHashSet<>();
    for (Happening it : all) {
      String node = it.event.where();
      if (it.event instanceof TraceEvent.Started) {
        seen.removeIf(succession -> succession.contains(node));
      } else if (it.event instanceof Delivered delivered
          && topics.contains(Topic.of(delivered.message()))) {
        Topic topic = Topic.of(delivered.message());
        Topic before = latest.put(node, topic);
        it.isSuccession =
            before != null && !before.equals(topic) && seen.add(List.of(node, before, topic));
      }
    }
    return all;
  }

  private static List<Happening> withCauses(Trace trace) {
    Map<Object, Happening> inFlight = new LinkedHashMap<>();
    Map<String, Happening> turns = new LinkedHashMap<>(); // by node
    Map<String, Happening> saves = new LinkedHashMap<>();
    Set<Happening> all = new LinkedHashSet<>();
    for (TraceEvent event : trace.events()) {
      Happening it = new Happening(event, shortened(event.text()));
      all.add(it);
      if (event instanceof Delivered || event instanceof TraceEvent.TimerFired) {
        turns.put(event.where(), it);
      } else {
        it.cause = (event instanceof TraceEvent.Flushed ? saves : turns).get(event.where());
      }
      if (event instanceof TraceEvent.Saved) {
        saves.put(event.where(), it);
      }
      Happening sent = sender(event).isEmpty() ? null : inFlight.get(Traces.whole(event));
      if (event instanceof Sent) {
        inFlight.put(Traces.whole(event), it);
      } else if (sent != null) {
        all.remove(sent);
        it.cause = sent.cause;
        it.beganNanos = sent.beganNanos;
        it.kind += event.atNanos() - it.beganNanos > HELD_NANOS ? " held" : "";
      }
    }
    return List.copyOf(all);
  }

  /** Empty unless the event is the end of a message. */
  private static String sender(TraceEvent event) {
    if (event instanceof Delivered delivered) {
      return delivered.from();
    }
    return event instanceof Dropped dropped ? dropped.from() : "";
  }

  private static boolean concerns(
      Topic topic, TraceEvent event, String text, Map<String, Long> calls) {
    if (topic.request() < 0) {
      return shows(text, topic.name());
    }
    return (event.where().equals(topic.name()) || sender(event).equals(topic.name()))
        && calls.getOrDefault(topic.name(), -1L) == topic.request();
  }

  /** True if the text has the name, and not as a part of a longer word or number. */
  private static boolean shows(String text, String name) {
    for (int at = text.indexOf(name); at >= 0 && !name.isBlank(); at = text.indexOf(name, at + 1)) {
      if (!isWithinWord(text, at) && !isWithinWord(text, at + name.length())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isWithinWord(String text, int at) {
    return at > 0
        && at < text.length()
        && Character.isLetterOrDigit(text.charAt(at - 1))
        && Character.isLetterOrDigit(text.charAt(at));
  }

  static boolean isArrival(TraceEvent event) {
    return event instanceof TraceEvent.Joined
        || (event instanceof TraceEvent.Started start && start.incarnation() == 1);
  }

  boolean follows(Predicate<Happening> test) {
    return cause != null && test.test(cause);
  }

  boolean isFault() {
    return event instanceof TraceEvent.FaultBegan || event instanceof TraceEvent.FaultEnded;
  }

  boolean isChangeOfLife() {
    return event instanceof TraceEvent.Started
        || (event instanceof TraceEvent.FaultBegan began
            && began.kind() == TraceEvent.FaultKind.CRASH);
  }

  boolean isStep() {
    return event instanceof TraceEvent.Noted
        || event instanceof TraceEvent.RoleChanged
        || event instanceof ClientCalled
        || event instanceof ClientReturned;
  }

  String line() {
    boolean isLate = event.atNanos() - beganNanos >= USUAL_DELAY_NANOS;
    String text =
        event.text().replaceAll("\\p{Cc}+", " ").replaceAll("(\\w{12})\\w{30,}+", "$1...");
    return String.format(
            Locale.ROOT, "%12s  %-10s  %s", time(event.atNanos()), event.where(), shortened(text))
        + (isLate ? " (sent at " + time(beganNanos) + ")" : "")
        + (omittedRepeats == 0 ? "" : " (and " + omittedRepeats + " more)");
  }

  /** As in the steps of a report, but with microseconds while they matter. */
  private static String time(long nanos) {
    Duration time = Duration.ofNanos(nanos);
    return time.toMinutes() < 10
        ? String.format(Locale.ROOT, "%.6f", (nanos - nanos % 1000) / 1e9)
        : StorylineRun.time(time);
  }

  /** A long text loses its middle, because the end of a list is its newest part. */
  private static String shortened(String text) {
    return text.length() <= MAX_LINE
        ? text
        : text.substring(0, MAX_LINE * 2 / 3) + " ... "
            + text.substring(text.length() - MAX_LINE / 3);
  }
}
