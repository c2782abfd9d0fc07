package dev.understudy.systems.suite;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.Trace.Call;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a learner reads about a season: the four scores, and the incident that harmed one of them most.
 */
record Report(Season season, Objective objective) {
  private static final int FEW = 4;

  Incident worst() {
    return season.incidents().stream()
        .max((one, other) -> Double.compare(objective.harm(one), objective.harm(other)))
        .orElseThrow();
  }

  /** All scores, and what the worst incident cost. */
  String text(long seed) {
    Incident worst = worst();
    String costs = String.format(
        Locale.ROOT,
        "payments lost %d, outages %.1f s, changes of the leader %d, p99 %d ms",
        worst.lost().size(),
        worst.outages().stream().mapToLong(Duration::toMillis).sum() / 1e3,
        worst.changes(),
        worst.latency().toMillis());
    return table() + "\n\nthe worst incident [seed " + seed + "]: " + worst.disaster() + "\n  "
        + costs;
  }

  private String table() {
    return String.format("%-16s%-12s%-12s%s\n", "", "season", "objective", "points")
        + Arrays.stream(Objective.values())
            .map(each -> each.row(season))
            .collect(Collectors.joining("\n"));
  }

  /** Faults, roles, and the slowest and some lost payments of an incident: the rest would hide them. */
  static Trace told(Trace trace, Incident incident) {
    List<String> payments = remarkable(trace, incident);
    Map<String, String> roles = new TreeMap<>(); // by node
    List<TraceEvent> events = new ArrayList<>();
    for (TraceEvent event : trace.events()) {
      boolean isTold = event instanceof FaultBegan
          || event instanceof FaultEnded
          || (event instanceof RoleChanged change
              && !change.role().equals(roles.put(change.node(), change.role())))
          || (event instanceof ClientCalled call && payments.contains(call.client() + call.call()))
          || (event instanceof ClientReturned answer
              && payments.contains(answer.client() + answer.call()));
      if (isTold && event.atNanos() <= incident.end().toNanos()) {
        events.add(event);
      }
    }
    List<String> lanes = events.stream().map(TraceEvent::where).distinct().toList();
    Stream<TraceEvent> joined = trace.events().stream()
        .filter(event -> event instanceof TraceEvent.Joined && lanes.contains(event.where()));
    return new Trace(trace.seed(), Stream.concat(joined, events.stream()).toList(), trace.hash());
  }

  private static List<String> remarkable(Trace trace, Incident incident) {
    List<Command> lost = incident.lost().stream()
        .limit(FEW)
        .<Command>map(payment -> new Command.Append(payment.shop(), payment.number() + " "))
        .toList();
    List<Call> calls = trace.calls().stream()
        .filter(call -> call.returned() != null && call.called().compareTo(incident.end()) < 0)
        .toList();
    Stream<Call> slowest = calls.stream()
        .sorted((one, other) -> other.latency().compareTo(one.latency()))
        .limit(FEW);
    return Stream.concat(slowest, calls.stream().filter(call -> lost.contains(call.operation())))
        .map(call -> call.client() + call.number())
        .toList();
  }
}
