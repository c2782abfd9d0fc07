package dev.understudy.sockets.internal.search;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.WakeOrder;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import dev.understudy.sockets.internal.search.SearchPlan.Promise;
import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.NodeStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One run of a search: the set-up, the outages, and the calm after them. */
final class WorldRun<S> {
  private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(10);

  final SearchedWorld inside;
  final RequestTable requests = new RequestTable();
  final Set<String> busyTargets =
      new TreeSet<>(); // which sent or received in the time of the faults
  final List<String> faults = new ArrayList<>(); // those that came about, in words
  int aimedFaults;

  /** For each target, how many steps of each kind it took in the time of the faults. */
  final Map<String, Map<List<String>, Integer>> steps = new TreeMap<>();

  Violation violation; // null if it kept all promises
  Throwable thrown;

  private final SearchPlan<S> plan;
  private final WakeOrder order;
  private final List<String> nodes; // those of the set-up
  private final World world;
  private final List<Outage> outages;
  private final List<HttpLog.Message> answers = new ArrayList<>(); // their bodies may end later
  private final S state;
  private final Duration faultsEnd;
  private final Supervisor supervisor;
  private final Map<String, Mishap> inForce = new TreeMap<>(); // by node

  private WorldRun(SearchPlan<S> plan, WakeOrder order, World world, List<Outage> outages) {
    this.plan = plan;
    this.order = order;
    this.world = world;
    this.outages = outages;
    inside = plan.inside().apply(world);
    inside.log().onConnect = requests::onConnect;
    inside.log().onAnswer = answers::add;
    state = plan.setUp().apply(world);
    nodes = world.nodes().stream().map(SimulatedNode::name).toList();
    faultsEnd = world.now().plus(plan.length());
    supervisor = new Supervisor(world, plan.targets(), inside::later);
    plan.targets().forEach(target -> watch(target.node()));
    inside.supervise(supervisor::onExit);
    inside.log().onStep = this::onStep;
    world.vertx().eventBus().addInboundInterceptor(delivery -> {
      Event message = new Event.BusMessage(delivery.message().address());
      inside.log().step(new NodeStep(inside.log().caller(), NodeStep.Verb.RECEIVED, null, message));
      delivery.next();
    });
  }

  /** Plays the outages in a new world. */
  static <S> WorldRun<S> play(
      SearchPlan<S> plan,
      WakeOrder order,
      long seed,
      List<Outage> outages,
      Consumer<World> observer) {
    return run(plan, order, seed, outages, observer, WorldRun::play);
  }

  /** Plays only the time of the faults, and without any, to learn the steps of the targets. */
  static <S> WorldRun<S> rehearse(SearchPlan<S> plan, WakeOrder order, long seed) {
    return run(
        plan, order, seed, List.of(), world -> {}, run -> run.runUntil(run.faultsEnd, () -> false));
  }

  private static <S> WorldRun<S> run(
      SearchPlan<S> plan,
      WakeOrder order,
      long seed,
      List<Outage> outages,
      Consumer<World> observer,
      Consumer<WorldRun<S>> plot) {
    try (World world = World.fromSeed(seed).wakeOrder(order).withSockets()) {
      observer.accept(world);
      WorldRun<S> run = new WorldRun<>(plan, order, world, outages);
      try {
        plot.accept(run);
      } catch (SearchPlan.UnfitTarget unfit) {
        throw unfit;
      } catch (RuntimeException | AssertionError thrown) {
        run.violation = Violation.of(thrown, world.now());
        run.thrown = thrown;
      }
      if (plan.restarts()) { // a field that this run has filled may not change in any later one
        run.steps.keySet().forEach(run.inside::warnOfStaticFields);
      }
      run.answers.forEach(head -> run.requests.onAnswer(head, run.inside.log().bodyOf(head)));
      run.inside.log().overdue().forEach(run.requests::onOverdue);
      return run;
    }
  }

  /** The value of {@code -Dunderstudy.seed} that plays this run. */
  ReplayLine line() {
    return new ReplayLine(world.seed(), order, outages);
  }

  /** For a replay that keeps its promises, perhaps only because the service now takes other steps. */
  Optional<String> missedFaults() {
    return faults.size() < outages.size()
        ? Optional.of("only " + faults.size() + " of the " + outages.size() + " faults of this"
            + " replay came about, so it does not show that the bug is gone: search again without -D"
            + ReplayLine.PROPERTY)
        : Optional.empty();
  }

  private void watch(String node) {
    if (!nodes.contains(node)) {
      throw new IllegalArgumentException(
          "the set-up has no node '" + node + "': give faults(...) some of " + world.nodes());
    }
    steps.put(node, new LinkedHashMap<>());
  }

  private void play() {
    outages.stream()
        .filter(outage -> outage.kind() == Outage.CLOCK)
        .forEach(outage -> inside.later(outage.count(), () -> begin(outage, null)));
    runUntil(faultsEnd, () -> false);
    runUntil(faultsEnd.plusMinutes(2), () -> !inForce.containsValue(Mishap.TERMINATE));
    runUntil(world.now().plus(plan.length()), () -> false);
    Duration deadline = world.now().plus(LIVENESS_TIMEOUT);
    runUntil(deadline, supervisor.down::isEmpty);
    supervisor.down.forEach((node, how) -> {
      throw new InvariantBroken("every process starts again", node + " did not restart: it " + how);
    });
    for (Promise<S> promise : plan.promises()) {
      runUntil(deadline, () -> promise.holds().test(state));
      InvariantBroken.unless(
          promise.holds().test(state),
          promise.words(),
          () -> "it still does not hold at " + world.now().toMillis() + " ms");
    }
  }

  private void onStep(NodeStep step) {
    if (steps.containsKey(step.node()) && world.now().compareTo(faultsEnd) < 0) {
      if (step.verb() != NodeStep.Verb.RAN) {
        busyTargets.add(step.node());
      }
      List<String> kind = step.kind(nodes);
      int count = steps.get(step.node()).merge(kind, 1, Integer::sum);
      outages.stream()
          .filter(outage -> outage.kind() == kind.hashCode() && outage.count() == count)
          .filter(outage -> nodeOf(outage).name().equals(step.node()))
          .forEach(outage -> inside.afterTask(() -> begin(outage, step)));
    }
  }

  /** A node has one fault at a time. As in a rolling restart, SIGTERM hits one node at a time. */
  private void begin(Outage outage, NodeStep occasion) {
    SimulatedNode node = nodeOf(outage);
    boolean isRolling = inForce.containsValue(Mishap.TERMINATE) || !supervisor.down.isEmpty();
    if (inForce.containsKey(node.name())
        || node.isCrashed()
        || (outage.mishap() == Mishap.TERMINATE && isRolling)) {
      return;
    }
    long left = faultsEnd.minus(world.now()).toMillis();
    long millis = Math.max(1, Math.min(outage.lastingMillis(), left));
    faults.add("  " + StorylineRun.time(world.now()) + "  " + node + " " + outage.words(millis)
        + (occasion == null ? "" : " (just after it " + occasion.words() + ")"));
    if (occasion != null) {
      aimedFaults++;
      requests.onFault(occasion);
    }
    Duration since = world.now();
    inForce.put(node.name(), outage.mishap());
    outage
        .begin(world, node)
        .onComplete(begun -> warnIfGraceIsOver(node, since))
        .onComplete(begun -> inside.later(millis, () -> {
          inForce.remove(node.name());
          if (outage.end(world, node)) {
            supervisor.restart(node.name());
          }
        }));
  }

  private void warnIfGraceIsOver(SimulatedNode node, Duration since) {
    if (world.now().minus(since).compareTo(Outage.GRACE) >= 0) {
      inside
          .warnings()
          .add("'" + node + "' was killed " + Outage.GRACE.toSeconds() + " s after SIGTERM,"
              + " because a shutdown hook had not ended: look at what the hook waits for");
    }
  }

  private SimulatedNode nodeOf(Outage outage) {
    return world.node(plan.targets().get(outage.target()).node());
  }

  /** Runs from one moment with work to the next, and checks the safety promises after each. */
  private void runUntil(Duration end, BooleanSupplier isDone) {
    checkSafety();
    while (world.now().compareTo(end) < 0 && !isDone.getAsBoolean()) {
      Duration next = world.nextTask().filter(due -> due.compareTo(end) < 0).orElse(end);
      Duration step = next.minus(world.now());
      world.runFor(step.isNegative() ? Duration.ZERO : step);
      checkSafety();
    }
  }

  private void checkSafety() {
    for (Promise<S> promise : plan.promises()) {
      InvariantBroken.unless(
          !promise.isAlways() || promise.holds().test(state),
          promise.words(),
          () -> "it does not hold at " + world.now().toMillis() + " ms");
    }
  }
}
