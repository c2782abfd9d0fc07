package dev.understudy.explorer;

import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.explorer.Report.Ending;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Explores everything that can happen in a subject until a promise is broken or the bounds are
 * reached. It begins with all paths without faults, continues with those with one fault, and so on,
 * each time breadth first. So a violation that it finds needs the fewest faults, and among these
 * the fewest steps. Lost messages, crashes and timers count as faults. The same search always gives
 * the same report.
 */
public final class Search {
  /** The number of states for which a heap of 1 GiB is sufficient. */
  private static final int MOST_STATES = 2_000_000;

  private final Subject subject;
  private final Bounds bounds;
  private Pruning pruning = Pruning.STATE;
  private boolean reduces = true;
  private int mostStates = MOST_STATES;
  private int compared;
  private BooleanSupplier stop = () -> false;
  private Consumer<Progress> progress = now -> {};
  private Consumer<? super Moment> watcher = moment -> {};

  /** Creates a search with the subject's own bounds. */
  public Search(Subject subject) {
    this(subject, subject.bounds());
  }

  /** Creates a search with other bounds. */
  public Search(Subject subject, Bounds bounds) {
    this.subject = subject;
    this.bounds = bounds;
  }

  /** Sets which states count as equal. The default is {@link Pruning#STATE}. */
  public Search pruning(Pruning newPruning) {
    pruning = newPruning;
    return this;
  }

  /**
   * Sets whether the search completes the flush of a node that has still to send its messages
   * before anything else. What other nodes do during the flush could also happen before or after
   * it. The default is true.
   */
  public Search reducing(boolean newReduces) {
    reduces = newReduces;
    return this;
  }

  /** Sets the number of states after which the search ends. The default is two million. */
  public Search mostStates(int newMostStates) {
    mostStates = newMostStates;
    return this;
  }

  /**
   * Also takes the steps to one of every {@code newCompared} states in a single cluster with all
   * nodes, and checks that the result is the same. The default is 0, which compares none.
   */
  public Search comparing(int newCompared) {
    compared = newCompared;
    return this;
  }

  /** Ends the search soon after this condition holds. */
  public Search stopWhen(BooleanSupplier newStop) {
    stop = newStop;
    return this;
  }

  /** Sets a listener that is called regularly with the progress. */
  public Search onProgress(Consumer<Progress> newProgress) {
    progress = newProgress;
    return this;
  }

  /**
   * Sets a listener for each new state. States are reported again when the search continues with
   * one more fault.
   */
  public Search onMoment(Consumer<? super Moment> newWatcher) {
    watcher = newWatcher;
    return this;
  }

  /**
   * Runs the search. Exceptions that break no promise are logged at the end, once for each line.
   *
   * @throws IllegalArgumentException if something from outside happens at a node that does not
   *     exist
   * @throws IllegalStateException if a broken promise or a compared state cannot be reproduced in a
   *     single cluster, because a node's {@code state()} does not contain everything that matters
   */
  public Report run() {
    return ToleratedExceptions.loggedAfter(this::explore);
  }

  private Report explore() {
    try (Stage opened = new Stage(subject);
        Parts moves = new Parts(subject, opened, pruning == Pruning.STATE)) {
      State.Cast cast = new State.Cast(opened.names(), opened.members().size());
      State opening = new State(
          cast,
          moves.openings().toArray(Part[]::new),
          new State.Letter[0],
          State.Used.NOTHING,
          opened.nowNanos(),
          null,
          null);
      Tally tally = new Tally();
      int faults = 0;
      Round round = round(faults, cast, moves, opened, tally);
      round.walk(opening);
      while (faults < bounds.faults() && isClean(round)) {
        tally.add(round);
        faults++;
        round = round(faults, cast, moves, opened, tally);
        round.walk(opening);
      }
      tally.add(round);
      return report(faults, round, tally, moves);
    }
  }

  private Round round(int faults, State.Cast cast, Parts moves, Stage opened, Tally tally) {
    tally.faults = faults;
    Successors successors = new Successors(moves, cast, bounds, faults, opened.script(), reduces);
    return new Round(subject, bounds, successors, tally, mostStates, pruning != Pruning.NONE);
  }

  private static boolean isClean(Round round) {
    return round.ending() == Ending.EVERYTHING || round.ending() == Ending.DEPTH;
  }

  private Report report(int faults, Round round, Tally tally, Parts moves) {
    Optional<Counterexample> counterexample =
        Optional.ofNullable(round.broken()).map(state -> Counterexample.of(subject, state.path()));
    return new Report(
        bounds,
        round.ending(),
        faults,
        round.depth(),
        round.states(),
        tally.states,
        tally.steps,
        moves.executed(),
        counterexample);
  }

  /** Adds up the figures of all rounds, and reports the progress. */
  private final class Tally implements Round.Watcher {
    private long states;
    private long steps;
    private int faults;
    private long met;

    private void add(Round round) {
      states += round.states();
      steps += round.steps();
    }

    @Override
    public boolean isStopped() {
      return stop.getAsBoolean();
    }

    @Override
    public void isAt(Round round, int frontier) {
      progress.accept(new Progress(
          faults, round.depth(), frontier, states + round.states(), steps + round.steps()));
    }

    @Override
    public void meets(State state) {
      if (compared > 0 && met++ % compared == 0) {
        Comparison.of(subject, state);
      }
      watcher.accept(state);
    }
  }
}
