package dev.understudy.chaos;

import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.internal.Evidence;
import dev.understudy.chaos.internal.Examiner;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.sim.SimulationFailure;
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

  /** So many runs of a level with these members. */
  private record Part(StoreLevel level, List<String> names, int runs) {}

  private final Supplier<? extends Node> factory;
  private final UnaryOperator<Storyline<?>> addDemand;
  private final List<Part> parts;
  private final boolean hasRegisters;

  private StoreSearch(
      Supplier<? extends Node> factory,
      UnaryOperator<Storyline<?>> addDemand,
      List<String> names,
      List<Part> parts) {
    this.factory = factory;
    this.addDemand = addDemand;
    this.parts = parts;
    hasRegisters = ToleratedExceptions.ignoredIn(() -> rejectsAppend(factory, names));
  }

  static Findings ofAllLevels(
      Supplier<? extends Node> factory, UnaryOperator<Storyline<?>> addDemand) {
    List<Part> parts = EnumSet.range(StoreLevel.ONE_NODE, StoreLevel.FIVE_NODES).stream()
        .map(level -> new Part(level, level.names(), level.runs()))
        .toList();
    return new StoreSearch(factory, addDemand, StoreLevel.FAILOVER.names(), parts).findings();
  }

  static Findings of(
      Supplier<? extends Node> factory,
      UnaryOperator<Storyline<?>> addDemand,
      int runs,
      List<String> names) {
    List<Part> parts = List.of(new Part(StoreLevel.CLOCKS, names, runs));
    return new StoreSearch(factory, addDemand, names, parts).findings();
  }

  private static boolean rejectsAppend(Supplier<? extends Node> factory, List<String> names) {
    try (Cluster cluster = Cluster.simulated(SEED)) {
      cluster.start(factory, names.toArray(String[]::new));
      return cluster.await(cluster.client("alice").append("toy", "s")) instanceof Outcome.Fail;
    } catch (SimulationFailure broken) {
      return false; // the search meets it again, and explains it
    }
  }

  private Findings findings() {
    return Findings.examinable(
        () -> new ToleratedExceptions().during(this::play), this::playBefore);
  }

  private Storyline<?> storyline(Part part) {
    return addDemand.apply(
        hasRegisters
            ? part.level().storylineOfRegisters(factory, part.names())
            : part.level().storyline(factory, part.names()));
  }

  private void playBefore(Examiner examiner) {
    parts.forEach(part -> examiner.playStoryline(storyline(part), part.runs()));
  }

  private Findings play() {
    List<String> bounds = hasRegisters ? List.of(BOUNDS, OF_REGISTERS) : List.of(BOUNDS);
    int played = 0;
    for (Part part : parts) {
      Storyline<?> storyline = storyline(part);
      for (int number = 0; number < part.runs(); number++) {
        StorylineRun<?> run = StorylineRun.draw(storyline, SEED, number);
        played++;
        Optional<Violation> found = run.play(Keep.NOTHING).map(Broken::violation);
        if (found.isPresent()) {
          return new Findings(
              played, PROMISES, bounds, List.of(found.get()), () -> shrink(run, found.get()));
        }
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
