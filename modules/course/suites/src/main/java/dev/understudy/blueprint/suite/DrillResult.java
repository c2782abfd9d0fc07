package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.blueprint.suite.OwnCluster.Answers;
import dev.understudy.blueprint.suite.OwnCluster.Outage;
import dev.understudy.blueprint.suite.OwnCluster.Prediction;
import dev.understudy.blueprint.suite.OwnCluster.Served;
import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.coach.TrialFailure;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a design did in a drill. It answers a wrong prediction with the calls that refute it. */
record DrillResult(Failure failure, Cost cost, Trace trace) {
  private static final Duration SHORT_OUTAGE = Duration.ofMillis(100);

  static DrillResult of(Blueprint design, Failure failure, Duration time, Cluster cluster) {
    List<TraceEvent> events = new ArrayList<>();
    cluster.keep(Keep.NOTHING); // its messages would slow the drill down, and explain no prediction
    cluster.listen(events::add);
    Cost cost = BlueprintDrill.of(design, failure).withFaultTime(time).play(cluster);
    return new DrillResult(failure, cost, new Trace(cluster.trace().seed(), events, 0));
  }

  Served served() {
    return switch (String.join(" ", cost.answered())) {
      case "" -> Served.NOBODY;
      case "near" -> Served.NEAR;
      case "far" -> Served.FAR;
      default -> Served.BOTH;
    };
  }

  boolean isLinearizable() {
    return cost.history() instanceof Verdict.Linearizable;
  }

  /** Throws unless the design does its job, loses nothing, and does what was predicted. */
  void compare(Prediction predicted, String design, boolean doesItsJob) {
    String where = "in a " + failure.name().toLowerCase(Locale.ROOT);
    if (!doesItsJob || cost.lost() > 0) {
      throw refuted(
          "a prediction counts only for a " + design + " that keeps its promises",
          where + " the drill shows: " + cost + ", and the answers are "
              + (isLinearizable() ? "" : "not ") + "linearizable",
          tellingCalls());
    }
    String promise = "the " + design + " does what you predict " + where;
    if (predicted.served() != served()) {
      throw refuted(
          promise,
          "you predict Served." + predicted.served() + ", and in the second half of the failure "
              + (cost.answered().size() == 1 ? "only " : "")
              + (cost.answered().isEmpty() ? "nobody" : String.join(" and ", cost.answered()))
              + " had writes acknowledged",
          slowestCalls());
    }
    boolean isShort = cost.rto().compareTo(SHORT_OUTAGE) < 0;
    if (predicted.outage() != (isShort ? Outage.UNDER_100_MS : Outage.LONGER)) {
      throw refuted(
          promise,
          "you predict Outage." + predicted.outage() + ", and the longest time in which neither"
              + " client had a write acknowledged was " + cost.rto().toMillis() + " ms",
          isShort ? firstCallsOfFailure() : slowestCalls());
    }
    if (predicted.answers()
        != (isLinearizable() ? Answers.LINEARIZABLE : Answers.NOT_LINEARIZABLE)) {
      throw refuted(
          promise,
          "you predict Answers." + predicted.answers() + ", and "
              + (isLinearizable()
                  ? "a single copy could have given every answer. The clients have waited instead"
                  : "a client has missed an item that was acknowledged before it asked"),
          tellingCalls());
    }
  }

  /** The answer that no order explains and the write before it, or else the slowest calls. */
  private List<Operation<?, ?>> tellingCalls() {
    if (!(cost.history() instanceof Verdict.NotLinearizable wrong)) {
      return slowestCalls();
    }
    List<Operation<?, ?>> calls = new ArrayList<>();
    wrong.placed().stream()
        .filter(call -> !(call.command() instanceof Command.Get))
        .reduce((earlier, later) -> later)
        .ifPresent(calls::add);
    wrong.stuck().stream().limit(1).forEach(calls::add);
    return calls;
  }

  private List<Operation<?, ?>> slowestCalls() {
    return firstOfEachClient(Comparator.comparing(call -> call.called().minus(call.returned())));
  }

  /** The failure is the last fault of a drill. */
  private List<Operation<?, ?>> firstCallsOfFailure() {
    long beganNanos = trace.events().stream()
        .filter(TraceEvent.FaultBegan.class::isInstance)
        .mapToLong(TraceEvent::atNanos)
        .max()
        .orElse(0);
    return firstOfEachClient(Comparator.comparingLong(call ->
        call.called().toNanos() < beganNanos ? Long.MAX_VALUE : call.returned().toNanos()));
  }

  private List<Operation<?, ?>> firstOfEachClient(Comparator<Operation<?, ?>> order) {
    List<Operation<?, ?>> calls = new ArrayList<>();
    for (String client : List.of("near", "far")) {
      History.of(trace).operations().stream()
          .filter(call -> call.client().equals(client) && call.outcome().isOk())
          .min(order)
          .ifPresent(calls::add);
    }
    return calls;
  }

  /** Of the drill's thousands of events, the report has these calls, the faults and the roles. */
  private TrialFailure refuted(String promise, String found, List<Operation<?, ?>> calls) {
    List<TraceEvent> chosen = trace.events().stream()
        .filter(event -> event instanceof TraceEvent.ClientCalled called
            && calls.stream()
                .anyMatch(
                    it -> it.client().equals(called.client()) && it.number() == called.call()))
        .toList();
    Trace shown = Traces.select(
        trace,
        chosen,
        event -> event instanceof TraceEvent.Joined
            || event instanceof TraceEvent.Started
            || event instanceof TraceEvent.FaultBegan
            || event instanceof TraceEvent.FaultEnded
            || event instanceof TraceEvent.RoleChanged);
    String lines = calls.stream().map(call -> "\n  " + call.text()).collect(Collectors.joining());
    return TrialFailure.showing(
        new InvariantBroken(promise, found + " [seed " + trace.seed() + "]" + lines).getMessage(),
        shown);
  }
}
