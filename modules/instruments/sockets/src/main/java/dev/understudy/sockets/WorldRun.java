package dev.understudy.sockets;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import dev.understudy.sockets.WorldChaos.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One run of a {@link WorldChaos}: the set-up, the outages, and the calm after them. */
final class WorldRun<S> {
  private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(10);

  final Layer layer;
  final List<String> faults = new ArrayList<>(); // those that came about, in words
  int aimedFaults;

  /** For each target, how many steps of each kind it took in the time of the faults. */
  final Map<String, Map<List<String>, Integer>> steps = new TreeMap<>();

  Violation violation; // null if it kept all promises
  Throwable thrown;

  private final WorldChaos<S> search;
  private final World world;
  private final List<Outage> outages;
  private final S state;
  private final Duration faultsEnd;
  private final Supervisor supervisor;
  private final Map<String, Mishap> inForce = new TreeMap<>(); // by node

  private WorldRun(WorldChaos<S> search, World world, List<Outage> outages) {
    this.search = search;
    this.world = world;
    this.outages = outages;
    layer = ((Drawing) world.http()).layer;
    state = search.setUp.apply(world);
    faultsEnd = world.now().plus(search.length);
    supervisor = new Supervisor(world, search.targets, this::later);
    search.targets.forEach(target -> watch(target.node()));
    layer.supervise(supervisor::onExit);
    layer.log.onStep = this::onStep;
    world.vertx().eventBus().addInboundInterceptor(delivery -> {
      layer.log.step(layer.caller().name, "received on " + delivery.message().address());
      delivery.next();
    });
  }

  /** Plays the outages in a new world. */
  static <S> WorldRun<S> play(
      WorldChaos<S> search, long seed, List<Outage> outages, Consumer<World> observer) {
    return run(search, seed, outages, observer, WorldRun::play);
  }

  /** Plays only the time of the faults, and without any, to learn the steps of the targets. */
  static <S> WorldRun<S> rehearse(WorldChaos<S> search, long seed) {
    return run(
        search, seed, List.of(), world -> {}, run -> run.runUntil(run.faultsEnd, () -> false));
  }

  private static <S> WorldRun<S> run(
      WorldChaos<S> search,
      long seed,
      List<Outage> outages,
      Consumer<World> observer,
      Consumer<WorldRun<S>> plot) {
    try (World world = World.fromSeed(seed).withSockets()) {
      observer.accept(world);
      WorldRun<S> run = new WorldRun<>(search, world, outages);
      try {
        plot.accept(run);
      } catch (WorldChaos.UnfitTarget unfit) {
        throw unfit;
      } catch (RuntimeException | AssertionError thrown) {
        run.violation = Violation.of(thrown, world.now());
        run.thrown = thrown;
      }
      if (search.restarts()) { // a field that this run has filled may not change in any later one
        run.steps.keySet().forEach(run.layer::warnOfStaticFields);
      }
      return run;
    }
  }

  /** The value of {@code -Dunderstudy.seed} that plays this run. */
  String code() {
    return world.seed() + "_"
        + String.join("_", outages.stream().map(Outage::code).toList());
  }

  private void watch(String node) {
    if (world.nodes().stream().noneMatch(each -> each.name().equals(node))) {
      throw new IllegalArgumentException(
          "the set-up has no node '" + node + "': give faults(...) some of " + world.nodes());
    }
    steps.put(node, new LinkedHashMap<>());
  }

  private void play() {
    outages.stream()
        .filter(outage -> outage.kind() == Outage.CLOCK)
        .forEach(outage -> later(outage.count(), () -> begin(outage, "")));
    runUntil(faultsEnd, () -> false);
    runUntil(faultsEnd.plusMinutes(2), () -> !inForce.containsValue(Mishap.TERMINATE));
    runUntil(world.now().plus(search.length), () -> false);
    Duration deadline = world.now().plus(LIVENESS_TIMEOUT);
    runUntil(deadline, supervisor.down::isEmpty);
    supervisor.down.forEach((node, how) -> {
      throw new InvariantBroken("every process starts again", node + " did not restart: it " + how);
    });
    for (Promise<S> promise : search.promises) {
      runUntil(deadline, () -> promise.holds().test(state));
      InvariantBroken.unless(
          promise.holds().test(state),
          promise.words(),
          () -> "it still does not hold at " + world.now().toMillis() + " ms");
    }
  }

  private void onStep(Step step) {
    if (steps.containsKey(step.node()) && world.now().compareTo(faultsEnd) < 0) {
      List<String> kind = step.kind();
      int count = steps.get(step.node()).merge(kind, 1, Integer::sum);
      outages.stream()
          .filter(outage -> outage.kind() == kind.hashCode() && outage.count() == count)
          .filter(outage -> nodeOf(outage).name().equals(step.node()))
          .forEach(outage -> layer.processes.afterTask(
              () -> begin(outage, " (just after it " + step.words() + ")")));
    }
  }

  /** A node has one fault at a time. As in a rolling restart, SIGTERM hits one node at a time. */
  private void begin(Outage outage, String occasion) {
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
        + occasion);
    aimedFaults += occasion.isEmpty() ? 0 : 1;
    inForce.put(node.name(), outage.mishap());
    outage
        .begin(world, node)
        .onComplete(begun -> later(millis, () -> {
          inForce.remove(node.name());
          if (outage.end(world, node)) {
            supervisor.restart(node.name());
          }
        }));
  }

  /** The task makes {@link #runUntil} stop at that moment. */
  private void later(long millis, Runnable action) {
    layer.platform.later(millis * 1_000_000, () -> layer.processes.afterTask(action));
  }

  private SimulatedNode nodeOf(Outage outage) {
    return world.node(search.targets.get(outage.target()).node());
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
    for (Promise<S> promise : search.promises) {
      InvariantBroken.unless(
          !promise.isAlways() || promise.holds().test(state),
          promise.words(),
          () -> "it does not hold at " + world.now().toMillis() + " ms");
    }
  }
}
