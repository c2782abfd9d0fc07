package dev.understudy.playground;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The runs that the server keeps. A run can neither go back nor be copied, so spare runs wait at
 * every tenth second of the past, and going back continues the nearest one.
 */
final class Runs {
  private static final int MOST_SHOWN = 4; // so that a few tabs can play side by side
  private static final Duration SPACING = Duration.ofSeconds(10);
  private static final long MOST_SPARES = LiveRun.LONGEST.dividedBy(SPACING);

  /** So short that a question of the page hardly waits for it. */
  private static final Duration SLICE = Duration.ofMillis(500);

  private final Sandbox sandbox;
  private final Function<Link, LiveRun> starter;
  private final List<LiveRun> shown = new ArrayList<>(); // the one that was used last comes first
  private final List<LiveRun> spares = new ArrayList<>(); // likewise

  /** The starter returns a new run with the setup of a link. */
  Runs(Sandbox sandbox, Function<Link, LiveRun> starter) {
    this.sandbox = sandbox;
    this.starter = starter;
  }

  /** Returns a run at the moment of the link. */
  LiveRun playTo(Link link) {
    Optional<LiveRun> nearest = nearest(Stream.concat(shown.stream(), spares.stream()), link);
    return advance(nearest, link, shown, MOST_SHOWN);
  }

  /** Brings one spare a slice closer to its place, the latest place first. False if all are there. */
  boolean prepare() {
    if (shown.isEmpty()) {
      return false;
    }
    Link current = shown.get(0).reached();
    for (long count = current.at().minusNanos(1).dividedBy(SPACING); count > 0; count--) {
      Link place = current.until(SPACING.multipliedBy(count));
      Optional<LiveRun> nearest = nearest(spares.stream(), place);
      Duration at = nearest.map(run -> run.reached().at()).orElse(Duration.ZERO);
      if (at.compareTo(place.at()) < 0) {
        advance(nearest, place.until(at.plus(SLICE)), spares, MOST_SPARES);
        return true;
      }
    }
    return false;
  }

  void clear() {
    shown.clear();
    spares.clear();
  }

  private static Optional<LiveRun> nearest(Stream<LiveRun> runs, Link link) {
    return runs.filter(run -> link.continues(run.reached()))
        .max(Comparator.comparing(run -> run.reached().at()));
  }

  /** A run that fails on its way is not kept. */
  private LiveRun advance(Optional<LiveRun> nearest, Link link, List<LiveRun> kept, long most) {
    LiveRun run = nearest.orElseGet(() -> sandbox.call(() -> starter.apply(link)));
    shown.remove(run);
    spares.remove(run);
    sandbox.call(Executors.callable(() -> run.playTo(link)));
    kept.add(0, run);
    if (kept.size() > most) {
      kept.remove(kept.size() - 1);
    }
    return run;
  }
}
