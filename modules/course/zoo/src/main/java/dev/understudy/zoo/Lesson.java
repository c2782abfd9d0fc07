package dev.understudy.zoo;

import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.cluster.Scenario;
import dev.understudy.zoo.games.Game;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What one lesson offers. Each part is created when it is asked for, so that playing a scenario
 * builds no subjects of chaos. Only {@link Lessons} adds parts.
 */
public final class Lesson {
  private final String name;
  private final List<Supplier<List<Scenario>>> scenarios = new ArrayList<>();
  private final List<Supplier<List<Subject>>> subjects = new ArrayList<>();
  private final List<Supplier<List<Exhibit>>> twins = new ArrayList<>();
  private final List<Supplier<List<dev.understudy.explorer.Subject>>> searches = new ArrayList<>();
  private final List<Supplier<List<Game>>> games = new ArrayList<>();
  private Supplier<FaultColumn> faults; // null if the subjects say which faults are tested

  Lesson(String name) {
    this.name = name;
  }

  /** The name of its package below {@code dev.understudy}, such as {@code raft}. */
  public String name() {
    return name;
  }

  /** The stories with a moral, for {@code lab sim}. */
  public List<Scenario> scenarios() {
    return created(scenarios);
  }

  /** The subjects of chaos, for {@code lab soak}. */
  public List<Subject> subjects() {
    return created(subjects);
  }

  /** The broken twins, for {@code lab zoo}. */
  public List<Exhibit> twins() {
    return created(twins);
  }

  /** The subjects of exhaustive search, for {@code lab explore}. */
  public List<dev.understudy.explorer.Subject> searches() {
    return created(searches);
  }

  /** The live clusters, for {@code lab play}. */
  public List<Game> games() {
    return created(games);
  }

  /** The faults under which it is tested; empty for a lesson that only combines others. */
  public Optional<FaultColumn> faults() {
    if (faults != null) {
      return Optional.of(faults.get());
    }
    return subjects.isEmpty()
        ? Optional.empty()
        : Optional.of(FaultEvidence.drawnFor(name, subjects()));
  }

  @Override
  public String toString() {
    return name;
  }

  Lesson withScenarios(Supplier<List<Scenario>> more) {
    scenarios.add(more);
    return this;
  }

  Lesson withSubjects(Supplier<List<Subject>> more) {
    subjects.add(more);
    return this;
  }

  Lesson withTwins(Supplier<List<Exhibit>> more) {
    twins.add(more);
    return this;
  }

  Lesson withSearches(Supplier<List<dev.understudy.explorer.Subject>> more) {
    searches.add(more);
    return this;
  }

  Lesson withGames(Supplier<List<Game>> more) {
    games.add(more);
    return this;
  }

  Lesson withFaults(Supplier<FaultColumn> column) {
    faults = column;
    return this;
  }

  private static <T> List<T> created(List<Supplier<List<T>>> parts) {
    return parts.stream().flatMap(part -> part.get().stream()).toList();
  }
}
