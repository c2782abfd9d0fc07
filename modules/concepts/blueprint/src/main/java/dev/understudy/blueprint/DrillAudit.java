package dev.understudy.blueprint;

import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Impact;
import dev.understudy.blueprint.BlueprintDrill.Remedy;
import dev.understudy.blueprint.DrillWatch.Inventory;
import dev.understudy.checker.Drill;
import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Computes the cost of a {@link BlueprintDrill} from what the clients saw and the members reported.
 *
 * @param fault the number of the failure, which other faults precede and may follow
 * @param found what the cluster has in the end, or the one that a person has built in its place
 */
record DrillAudit(
    List<TraceEvent> events, long fault, Duration began, Duration ended, Inventory found) {
  /** The client whose writes are the mistake, and so are not counted. */
  static final String OPERATOR = "operator";

  private static final int CALM_PUTS = 25; // the first ones, before any member falls behind

  static boolean needs(TraceEvent event) {
    return isCall(event)
        || event instanceof RoleChanged
        || event instanceof FaultBegan
        || event instanceof FaultEnded;
  }

  /** Also notes each client's lost writes in the cluster's trace, so that a picture agrees. */
  Impact impact(Cluster cluster, int overwritten, Remedy remedy, Optional<Inventory> foundWithLog) {
    Trace trace = new Trace(
        0,
        events.stream()
            .filter(it -> isCall(it) || (it instanceof FaultBegan one && one.fault() == fault))
            .toList(),
        0);
    History<Command, String> history = History.of(trace);
    List<Operation<Command, String>> writes = history.operations().stream()
        .filter(call -> call.outcome().isOk() && !call.command().isReadOnly())
        .filter(call -> !call.client().equals(OPERATOR))
        .toList();
    List<Operation<Command, String>> kept = writes.stream().filter(this::isKept).toList();
    List<Operation<Command, String>> lost =
        writes.stream().filter(it -> !isKept(it)).toList();
    Map<String, Duration> waits = new TreeMap<>();
    for (String client : List.of(DrillLoad.NEAR, DrillLoad.FAR)) {
      List<Duration> lostAt = by(client, lost).map(Operation::returned).toList();
      cluster.note(client, LostWrites.at(lostAt).remark());
      if (remedy == Remedy.AUTOMATIC) {
        waits.put(client, longestWait(client, writes));
      }
    }
    Cost cost = new Cost(
        answered(writes),
        kept.stream().map(it -> it.returned().minus(began)).toList(),
        lost.stream().map(it -> it.returned().minus(began)).toList(),
        remedy == Remedy.AUTOMATIC ? rto(trace) : BlueprintDrill.UNBOUNDED,
        overwritten,
        twoLeaders(),
        Linearizability.check(history),
        found.hasConverged());
    OptionalInt lostWithLog = foundWithLog.stream()
        .mapToInt(all -> (int) writes.stream().filter(it -> !isKept(it, all)).count())
        .findAny();
    return new Impact(cost, latency(writes), waits, remedy, lostWithLog);
  }

  private boolean isKept(Operation<Command, String> write) {
    return isKept(write, found);
  }

  /** The cart has numbers between commas, or siblings of such. */
  private static boolean isKept(Operation<Command, String> write, Inventory inventory) {
    String value = inventory.data().getOrDefault(write.command().key(), "");
    return switch (write.command()) {
      case Command.Append item ->
        List.of(value.split("\\D+")).contains(item.suffix().replace(",", ""));
      case Command.Put put -> value.equals(put.value());
      default -> false;
    };
  }

  private static Duration rto(Trace trace) {
    return Drill.longestDowntime(trace, SteadyWriter.AUDITOR)
        .map(Drill.Downtime::length)
        .orElseThrow(() -> new InvariantBroken(
            Guarantee.RECOVERY.promise, "every write after the failure is lost"));
  }

  /** As for the RTO, service is a put that began after the failure, and was kept. */
  private Duration longestWait(String client, List<Operation<Command, String>> writes) {
    List<Operation<Command, String>> puts = by(client, writes)
        .filter(it -> it.command() instanceof Command.Put && it.called().compareTo(began) > 0)
        .sorted(Comparator.comparing(Operation::returned))
        .toList();
    Duration served = began;
    Duration longest = Duration.ZERO;
    for (Operation<Command, String> put : puts) {
      longest = Collections.max(List.of(longest, put.returned().minus(served)));
      if (isKept(put)) {
        served = put.returned();
      }
      if (served.compareTo(ended) >= 0) {
        break;
      }
    }
    return longest;
  }

  private static Duration latency(List<Operation<Command, String>> writes) {
    List<Duration> times = by(DrillLoad.NEAR, writes)
        .filter(it -> it.command() instanceof Command.Put)
        .limit(CALM_PUTS)
        .map(it -> it.returned().minus(it.called()))
        .sorted()
        .toList();
    return times.get(times.size() / 2);
  }

  private static Stream<Operation<Command, String>> by(
      String client, List<Operation<Command, String>> calls) {
    return calls.stream().filter(it -> it.client().equals(client));
  }

  private List<String> answered(List<Operation<Command, String>> writes) {
    Duration middle = began.plus(ended).dividedBy(2);
    return writes.stream()
        .filter(it -> it.returned().compareTo(middle) > 0 && it.returned().compareTo(ended) < 0)
        .map(Operation::client)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** A leader does not count while it is paused, because it does nothing. */
  private Duration twoLeaders() {
    Set<String> leading = new TreeSet<>();
    Set<String> paused = new TreeSet<>();
    long total = 0;
    long since = began.toNanos();
    for (TraceEvent event : events) {
      long at = Math.max(since, event.atNanos());
      if (leading.stream().filter(name -> !paused.contains(name)).count() > 1) {
        total += at - since;
      }
      since = at;
      switch (event) {
        case RoleChanged role when NodeView.isLeading(role.role()) -> leading.add(role.node());
        case RoleChanged role -> leading.remove(role.node());
        case FaultBegan it when it.kind() == FaultKind.CRASH -> it.nodes().forEach(leading::remove);
        case FaultBegan it when it.kind() == FaultKind.PAUSE -> paused.addAll(it.nodes());
        case FaultEnded it when it.kind() == FaultKind.PAUSE -> it.nodes().forEach(paused::remove);
        default -> {}
      }
    }
    return Duration.ofNanos(total);
  }

  private static boolean isCall(TraceEvent event) {
    return event instanceof TraceEvent.ClientCalled || event instanceof TraceEvent.ClientReturned;
  }
}
