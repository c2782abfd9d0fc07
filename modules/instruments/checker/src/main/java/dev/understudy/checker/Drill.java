package dev.understudy.checker;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Aside;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Measures the cost of a failure from a trace, as clients saw it: data loss (RPO) and downtime
 * (RTO).
 *
 * <p>The run must have this form. Clients write each value with a {@link Command.Put} to a separate
 * key. Then the failure happens: the first fault in the trace. In the end, when all faults have
 * ended, a client called the auditor reads every key. An acknowledged write is lost if the auditor
 * finds no value or another value for its key. Other commands than Put, and puts of the auditor,
 * are not measured.
 *
 * <p>The RTO is the longest time without service after the failure. Service is the acknowledgement
 * of a write that was called after the failure and was not lost. The first such time begins with the
 * failure. A later one begins when a writing client calls again, so a time in which nobody writes is
 * no outage. If service ends again and does not return, the outage lasts as long as a client calls in
 * vain.
 *
 * <p>If the auditor could not read a key, or did not try, that write does not count as lost,
 * because it may be there. But the run does not count as recovered either, since a cluster that had
 * recovered would have answered. Such a run has no RTO, and may have lost more writes than those
 * that were found to be lost.
 */
public final class Drill {
  /** A client waits this long before it repeats a request. */
  private static final Duration NOTICEABLE = Duration.ofMillis(200);

  /**
   * A time without service, in the cluster's time.
   *
   * @param until when a write was acknowledged again, or the last client gave up
   */
  public record Downtime(Duration from, Duration until) {
    /** How long it lasted. */
    public Duration length() {
      return until.minus(from);
    }

    /**
     * When the last fault ended that clients were waiting for; empty if none ended in this time. The
     * usual time between two acknowledgements is no such wait.
     */
    public Optional<Duration> endOfFault(Trace trace) {
      return trace.events().stream()
          .filter(TraceEvent.FaultEnded.class::isInstance)
          .map(event -> Duration.ofNanos(event.atNanos()))
          .filter(at -> at.compareTo(from) > 0 && at.compareTo(until) <= 0)
          .filter(at -> length().compareTo(NOTICEABLE) > 0)
          .max(Comparator.naturalOrder());
    }
  }

  private record OfNode(String node, Aside aside) {}

  private final Trace trace;
  private final String auditor;
  private final Duration failure;
  private final Duration end;
  private final List<Operation<Command, String>> ofWriters = new ArrayList<>(); // by time of call
  private final SortedMap<String, Operation<Command, String>> acknowledged = new TreeMap<>();
  private final SortedMap<String, Outcome<String>> found = new TreeMap<>();

  private Drill(Trace trace, String auditor) {
    this.trace = trace;
    this.auditor = auditor;
    failure = trace.events().stream()
        .filter(TraceEvent.FaultBegan.class::isInstance)
        .findFirst()
        .map(fault -> Duration.ofNanos(fault.atNanos()))
        .orElseThrow(() -> new IllegalArgumentException(
            "nothing failed in this trace: a drill needs a fault to measure from"));
    end = Duration.ofNanos(trace.events().get(trace.events().size() - 1).atNanos());
    readTrace();
  }

  /**
   * Measures a run.
   *
   * @param auditor the name of the client that reads every key; if it reads a key twice, the last
   *     read counts
   * @throws IllegalArgumentException if there was no failure, if two writes went to the same key, or
   *     if the trace {@link Trace#hasShortenedHistory}
   */
  public static DrillRun measure(Trace trace, String auditor) {
    trace.requireCalls("the cost of the failure");
    return new Drill(trace, auditor).run();
  }

  /**
   * The longest time without service, whose length is the RTO; empty if service never returned.
   *
   * @throws IllegalArgumentException as {@link #measure} does
   */
  public static Optional<Downtime> longestDowntime(Trace trace, String auditor) {
    trace.requireCalls("the cost of the failure");
    return new Drill(trace, auditor).longestDowntime();
  }

  private void readTrace() {
    Map<String, Operation<Command, String>> written = new LinkedHashMap<>();
    List<Operation<Command, String>> operations = History.of(trace).operations();
    for (Operation<Command, String> operation : operations) {
      String key = operation.command().key();
      boolean isAudit = operation.client().equals(auditor);
      if (isAudit && operation.command() instanceof Command.Get) {
        found.put(key, operation.outcome());
      } else if (!isAudit && operation.command() instanceof Command.Put) {
        Operation<Command, String> earlier = written.put(key, operation);
        if (earlier != null) {
          throw new IllegalArgumentException("key " + key + " is put twice, by " + earlier.client()
              + " and by " + operation.client() + ": a drill cannot tell which of two writes to one"
              + " key was lost; give every write a key of its own");
        }
        if (operation.outcome().isOk()) {
          acknowledged.put(key, operation);
        }
      }
    }
    List<String> writers =
        written.values().stream().map(Operation::client).distinct().toList();
    operations.stream()
        .filter(operation -> writers.contains(operation.client()))
        .sorted(Comparator.comparing(Operation::called))
        .forEach(ofWriters::add);
  }

  private DrillRun run() {
    List<String> lost = acknowledged.keySet().stream().filter(this::isLost).toList();
    boolean isAudited = acknowledged.keySet().stream().allMatch(this::isRead);
    return new DrillRun(
        trace.seed(),
        acknowledged.size(),
        lost,
        setAside(),
        rpo(lost),
        isAudited ? longestDowntime().map(Downtime::length) : Optional.empty(),
        end,
        List.of());
  }

  /** Counts records only once if a node crashed and set the same records aside again. */
  private long setAside() {
    return trace.events().stream()
        .filter(TraceEvent.Saved.class::isInstance)
        .map(TraceEvent.Saved.class::cast)
        .filter(saved -> saved.saved() instanceof Aside)
        .map(saved -> new OfNode(saved.node(), (Aside) saved.saved()))
        .distinct()
        .mapToLong(one -> one.aside().records())
        .sum();
  }

  private boolean isRead(String key) {
    return found.get(key) instanceof Outcome.Ok<String>;
  }

  private boolean isLost(String key) {
    Command.Put put = (Command.Put) acknowledged.get(key).command();
    return isRead(key) && !found.get(key).equals(Outcome.ok(put.value()));
  }

  /** Includes writes that an old leader acknowledged after the failure and that were lost. */
  private Duration rpo(List<String> lost) {
    List<Duration> returned = new ArrayList<>();
    lost.forEach(key -> returned.add(acknowledged.get(key).returned()));
    if (returned.isEmpty()) {
      return Duration.ZERO;
    }
    returned.sort(Comparator.naturalOrder());
    return later(returned.get(returned.size() - 1), failure).minus(returned.get(0));
  }

  private Optional<Downtime> longestDowntime() {
    NavigableSet<Duration> served = new TreeSet<>();
    acknowledged.values().stream()
        .filter(write -> write.called().compareTo(failure) > 0 && !isInVain(write))
        .forEach(write -> served.add(write.returned()));
    if (served.isEmpty()) {
      return Optional.empty();
    }
    List<Downtime> downtimes = new ArrayList<>(List.of(new Downtime(failure, served.first())));
    Duration since = served.first(); // clients have asked without a break, and without service
    Duration busyUntil = since;
    boolean hasFailed = false; // a break after a call in vain does not end an outage
    for (Operation<Command, String> call : ofWriters) {
      Duration returned = call.returned() == null ? end : call.returned();
      Duration lastServed = served.floor(call.called());
      if (lastServed != null) {
        boolean isAfterBreak = !hasFailed && call.called().compareTo(busyUntil) > 0;
        if (lastServed.compareTo(since) > 0 || isAfterBreak) {
          since = call.called();
          busyUntil = since;
          hasFailed = false;
        }
        busyUntil = later(busyUntil, returned);
        hasFailed |= isInVain(call);
        Duration nextServed = served.higher(call.called());
        if (nextServed != null && (hasFailed || call.command() instanceof Command.Put)) {
          downtimes.add(new Downtime(since, nextServed));
        } else if (nextServed != null) { // a client that waits for another answer cannot put
          downtimes.add(new Downtime(call.called(), earlier(nextServed, returned)));
        }
      }
      if (isInVain(call) && returned.compareTo(served.last()) > 0) {
        downtimes.add(new Downtime(later(since, served.last()), returned));
      }
    }
    return downtimes.stream().max(Comparator.comparing(Downtime::length));
  }

  private boolean isInVain(Operation<Command, String> call) {
    return !call.outcome().isOk()
        || (call.command() instanceof Command.Put && isLost(call.command().key()));
  }

  private static Duration earlier(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static Duration later(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
