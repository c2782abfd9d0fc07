package dev.understudy.chaos;

import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.internal.Evidence;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.sim.SimulationFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Plays the runs of {@link Chaos#linearizableStore} up to the first that fails. */
final class StoreSearch {
  private static final long SEED = 1;
  private static final List<String> PROMISES = List.of(StoreLevel.SAFETY, StoreLevel.LIVENESS);
  private static final String BOUNDS =
      "No disk was lost or corrupted, and the members never changed.";
  private static final String OF_REGISTERS =
      "The store rejects an append, so the clients only put and got, and ignored the result of a put.";

  private final Supplier<? extends Node> factory;
  private final UnaryOperator<Storyline<?>> addDemand;
  private final boolean hasRegisters;
  private final List<StorylineRun<?>> runs = new ArrayList<>();

  private StoreSearch(
      Supplier<? extends Node> factory, UnaryOperator<Storyline<?>> addDemand, List<String> names) {
    this.factory = factory;
    this.addDemand = addDemand;
    hasRegisters = ToleratedExceptions.ignoredIn(() -> rejectsAppend(factory, names));
  }

  static Findings ofAllLevels(
      Supplier<? extends Node> factory, UnaryOperator<Storyline<?>> addDemand) {
    StoreSearch search = new StoreSearch(factory, addDemand, StoreLevel.FAILOVER.names());
    for (StoreLevel level : EnumSet.range(StoreLevel.ONE_NODE, StoreLevel.FIVE_NODES)) {
      search.draw(level, level.names(), level.runs());
    }
    return new ToleratedExceptions().during(search::play);
  }

  static Findings of(
      Supplier<? extends Node> factory,
      UnaryOperator<Storyline<?>> addDemand,
      int runs,
      List<String> names) {
    StoreSearch search = new StoreSearch(factory, addDemand, names);
    search.draw(StoreLevel.CLOCKS, names, runs);
    return new ToleratedExceptions().during(search::play);
  }

  private static boolean rejectsAppend(Supplier<? extends Node> factory, List<String> names) {
    try (Cluster cluster = Cluster.simulated(SEED)) {
      cluster.start(factory, names.toArray(String[]::new));
      return cluster.await(cluster.client("alice").append("toy", "s")) instanceof Outcome.Fail;
    } catch (SimulationFailure broken) {
      return false; // the search meets it again, and explains it
    }
  }

  private void draw(StoreLevel level, List<String> names, int count) {
    Storyline<?> storyline =
        hasRegisters ? level.storylineOfRegisters(factory, names) : level.storyline(factory, names);
    for (int number = 0; number < count; number++) {
      runs.add(StorylineRun.draw(addDemand.apply(storyline), SEED, number));
    }
  }

  private Findings play() {
    List<String> bounds = hasRegisters ? List.of(BOUNDS, OF_REGISTERS) : List.of(BOUNDS);
    int played = 0;
    for (StorylineRun<?> run : runs) {
      played++;
      Optional<Violation> found = run.play(Keep.NOTHING).map(Broken::violation);
      if (found.isPresent()) {
        return new Findings(
            played, PROMISES, bounds, List.of(found.get()), () -> shrink(run, found.get()));
      }
    }
    return new Findings(played, PROMISES, bounds, List.of(), () -> null);
  }

  private static BrokenRun shrink(StorylineRun<?> run, Violation violation) {
    Broken broken = run.shrunk(violation).play(Keep.EVENTS).orElseThrow(BrokenRun::notRepeatable);
    String steps = broken.story().isEmpty()
        ? "This fails without any fault."
        : "What happened:\n" + String.join("\n", broken.story()).indent(2).stripTrailing();
    Trace shown = new Evidence(broken.trace(), broken.thrown()).trace();
    return new BrokenRun(steps, broken.violation(), shown, broken.end(), true);
  }
}
