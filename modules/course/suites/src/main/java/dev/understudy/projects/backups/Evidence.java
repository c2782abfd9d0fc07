package dev.understudy.projects.backups;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Saved;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.BackupMessage.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The few events among those of days that concern the writes, keys and objects of a violation. */
final class Evidence {
  private static final int CONTEXT = 4; // steps after a write, before a crash, and at the end
  private static final int MAX_STEPS = 32;
  private static final Pattern REQUEST =
      Pattern.compile("(Put|Get|Delete)Object\\[name=([^,\\]]*)");

  private final Trace trace;
  private final String words;
  private final Set<String> values = new TreeSet<>(); // of the keys that the violation names
  private final Set<String> objects = new TreeSet<>(); // that hold them, or its writes
  private final List<TraceEvent> chosen = new ArrayList<>();

  Evidence(Trace trace, Violation violation) {
    this.trace = trace;
    words = violation.words().replaceAll("[,;\n]", " ") + " ";
    List<TraceEvent> steps = trace.events().stream().filter(Evidence::isStep).toList();
    int[] crashes =
        IntStream.range(0, steps.size()).filter(i -> isCrash(steps.get(i))).toArray();
    int write = Integer.MIN_VALUE;
    for (int i = 0; i < steps.size(); i++) {
      TraceEvent step = steps.get(i);
      write = isNamedWrite(step) ? i : write;
      boolean isNear = i < write + CONTEXT || i >= steps.size() - CONTEXT;
      for (int last = Math.max(0, crashes.length - 2); last < crashes.length; last++) {
        isNear |= i <= crashes[last] + 1 && i > crashes[last] - CONTEXT;
      }
      if (concernsAnObject(step, i < write + CONTEXT) || isNear) {
        chosen.add(step);
      }
    }
    while (chosen.size() > MAX_STEPS) {
      chosen.remove(CONTEXT); // keeps the first write
    }
  }

  /** Ends the story with these steps. */
  void tell(Consumer<String> say) {
    if (!chosen.isEmpty()) {
      say.accept("a promise breaks. These events concern it; others are left out:"
          + chosen.stream().map(Evidence::line).collect(Collectors.joining()));
    }
  }

  /** The steps, and what a diagram needs to draw them. */
  Trace drawn() {
    long from = chosen.isEmpty() ? 0 : chosen.get(0).atNanos();
    Predicate<TraceEvent> showsUptime = event -> event instanceof TraceEvent.Started start
        ? (start.atNanos() >= from || start.incarnation() == 1)
        : (event.atNanos() >= from && (isCrash(event) || event instanceof TraceEvent.FaultEnded));
    return Traces.select(trace, chosen, showsUptime);
  }

  private boolean isNamedWrite(TraceEvent step) {
    if (!(step instanceof Sent sent && sent.message() instanceof Write write)) {
      return false;
    }
    List<String> named = write.changes().stream()
        .filter(change -> words.contains(":   '" + Workload.brief(change.key()) + "'"))
        .map(change -> String.valueOf(change.value()))
        .toList();
    named.stream().filter(value -> value.length() > Contract.MAX_KEY_BYTES).forEach(values::add);
    return !named.isEmpty() || words.contains("write " + write.id() + " ");
  }

  private boolean concernsAnObject(TraceEvent step, boolean followsWrite) {
    if (step instanceof Sent sent
        && sent.message() instanceof PutObject put
        && (followsWrite || values.stream().anyMatch(put.content()::contains))) {
      objects.add(put.name());
    }
    Matcher request = REQUEST.matcher(step.text());
    return step.text().endsWith(" rots")
        || (request.find()
            && (words.contains("object " + request.group(2) + " ")
                || (objects.contains(request.group(2)) && !request.group(1).equals("Get"))));
  }

  /** Reads are left out, because the client repeats them while it waits. */
  private static boolean isStep(TraceEvent event) {
    return event instanceof Sent sent
        ? !(sent.message() instanceof BackupMessage.Read)
        : (event instanceof Saved || event instanceof TraceEvent.Noted || isCrash(event));
  }

  private static boolean isCrash(TraceEvent event) {
    return event instanceof TraceEvent.FaultBegan began
        && began.kind() == TraceEvent.FaultKind.CRASH;
  }

  private static String line(TraceEvent step) {
    String text = isCrash(step) ? "crashes" : step.text().replaceFirst(" #\\d+ ", "");
    String brief = text.replaceAll("(\\w{7})\\w{30,}", "$1...")
        .replaceFirst("(?s)^(.{110}).{6,}(.{60})$", "$1 ... $2");
    String time = StorylineRun.time(Duration.ofNanos(step.atNanos()));
    return "\n  " + time + "  " + step.where() + " " + brief;
  }
}
