package dev.understudy.chaos;

import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays the runs of {@link Chaos#linearizableStore} up to the first that fails. */
final class StoreSearch {
  private static final long SEED = 1;
  private static final List<String> PROMISES = List.of(StoreLevel.SAFETY, StoreLevel.LIVENESS);
  private static final List<String> BOUNDS =
      List.of("No disk was lost or corrupted, and the members never changed.");

  private StoreSearch() {}

  static Findings ofAllLevels(Supplier<? extends Node> factory) {
    return play(EnumSet.range(StoreLevel.ONE_NODE, StoreLevel.FIVE_NODES).stream()
        .flatMap(level -> draw(level.storyline(factory), level.runs()))
        .toList());
  }

  static Findings of(Storyline<?> storyline, int runs) {
    return play(draw(storyline, runs).toList());
  }

  private static Stream<StorylineRun<?>> draw(Storyline<?> storyline, int runs) {
    return IntStream.range(0, runs).mapToObj(number -> StorylineRun.draw(storyline, SEED, number));
  }

  private static Findings play(List<StorylineRun<?>> runs) {
    int played = 0;
    for (StorylineRun<?> run : runs) {
      played++;
      Optional<Violation> found = run.play(Keep.NOTHING).map(Broken::violation);
      if (found.isPresent()) {
        return new Findings(
            played, PROMISES, BOUNDS, List.of(found.get()), () -> shrink(run, found.get()));
      }
    }
    return new Findings(played, PROMISES, BOUNDS, List.of(), () -> null);
  }

  private static BrokenRun shrink(StorylineRun<?> run, Violation violation) {
    Broken broken = run.shrunk(violation).play(Keep.EVENTS).orElseThrow(BrokenRun::notRepeatable);
    String steps = broken.story().isEmpty()
        ? "It takes no fault."
        : "What happened:\n" + String.join("\n", broken.story()).indent(2).stripTrailing();
    return new BrokenRun(steps, broken.violation(), broken.trace(), broken.end(), true);
  }
}
