package dev.understudy.coach;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.internal.Examiner;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.sim.WakeOrder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Takes the tests of one thread through their runs: through all of them, or to the one that is
 * replayed. Other threads may ask where it is.
 */
final class Search implements AutoCloseable {
  /** JUnit stands between a search and {@link Trial}, so no parameter can carry it. */
  private static final ThreadLocal<Search> OPEN = new ThreadLocal<>();

  // Every release judges by these rules, so that a finished solution keeps its mark.
  private static final WakeOrder WAKE_ORDER = WakeOrder.MESSAGES_FIRST;
  private static final OffloadTime OFFLOAD_TIME = OffloadTime.FIXED;

  /** Ends a test whose replayed run has kept all promises. */
  static final class Held extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** The runs of one call of {@link Trial}. */
  @FunctionalInterface
  interface Runs {
    /** Plays one, and returns true if this seed may have another. */
    boolean play(long seed, int number);
  }

  /** Counts the runs and the turns of their nodes. It stands still while a handler computes. */
  final AtomicLong progress = new AtomicLong();

  /** The thread for which that of the search is waiting. */
  volatile Optional<Aside> aside = Optional.empty();

  /** They run after the usual ones. No property holds them, because any code can read those. */
  final List<Long> secretSeeds;

  private final Optional<RunName> replayed;
  private final Origin origin;
  private volatile Optional<RunName> running = Optional.empty();
  private String test = RunName.digest("");
  private int calls;

  private Search(Optional<RunName> replayed, Origin origin, List<Long> secretSeeds) {
    this.replayed = replayed;
    this.secretSeeds = secretSeeds;
    this.origin = origin;
  }

  /** Opens the search of this thread. */
  static Search open(Optional<RunName> replayed, Origin origin) {
    return open(replayed, origin, List.of());
  }

  /** The same with secret seeds. */
  static Search open(Optional<RunName> replayed, Origin origin, List<Long> secretSeeds) {
    OPEN.set(new Search(replayed, origin, secretSeeds));
    Examiner.OF_THREAD.set(new TrialExaminer(OPEN.get()));
    return OPEN.get();
  }

  static boolean isOpen() {
    return OPEN.get() != null;
  }

  /** The search of this thread, or else one that nobody asks. */
  static Search current() {
    return isOpen() ? OPEN.get() : new Search(Optional.empty(), Origin.WITHOUT_SOURCE, List.of());
  }

  /** A cluster whose turns count as progress of this thread. */
  static Cluster cluster(long seed, Keep keep) {
    Cluster cluster = judged(Cluster.simulated(seed));
    cluster.keep(keep);
    cluster.afterEachTurn(current().progress::incrementAndGet);
    return cluster;
  }

  /** Gives a cluster the rules by which every release judges. */
  static Cluster judged(Cluster cluster) {
    return cluster.wakeOrder(WAKE_ORDER).offloadTime(OFFLOAD_TIME);
  }

  /** The same for a schedule, whose rules replace those of its cluster. */
  static Schedule judged(Schedule schedule) {
    return schedule.withWakeOrder(WAKE_ORDER).withOffloadTime(OFFLOAD_TIME);
  }

  boolean isReplay() {
    return replayed.isPresent();
  }

  boolean wants(String moral) {
    return replayed.map(run -> run.isOf(moral)).orElse(true);
  }

  void beginTest(String moral) {
    test = RunName.digest(moral);
    calls = 0;
    running = Optional.empty();
  }

  /** The run that is being played, or that has just failed. */
  Optional<RunName> running() {
    return running;
  }

  /** Plays the runs of the seeds from 1 to {@code seeds}, or of those that were requested. */
  void play(int seeds, Runs runs) {
    ToleratedExceptions.runAndLog(() -> playSeeds(seeds, runs));
  }

  private void playSeeds(int seeds, Runs runs) {
    int call = ++calls;
    if (!isReplay()) {
      for (long seed : Seeds.chosenOrFirst(seeds)) {
        int number = 0;
        while (play(new RunName(test, call, seed, number, "", origin), runs)) {
          number++;
        }
      }
    } else if (replayed.orElseThrow().call() == call) {
      RunName run = replayed.orElseThrow();
      play(new RunName(test, call, run.seed(), run.number(), "", origin), runs);
      throw new Held();
    }
    running = Optional.empty();
  }

  private boolean play(RunName run, Runs runs) {
    running = Optional.of(run);
    progress.incrementAndGet();
    return runs.play(run.seed(), run.number());
  }

  /**
   * Answers a shrinker, and adds the answers to the name of the run. In a replay they come from that
   * name, and nothing is played.
   */
  <R> Predicate<R> tries(Predicate<R> fails) {
    int[] passed = {0};
    return candidate -> {
      Optional<RunName> before = running;
      RunName tried = before.orElseThrow().step(passed[0]++);
      running = Optional.of(tried);
      boolean hasFailed = replayed
          .map(run -> run.kept().startsWith(tried.kept()))
          .orElseGet(() -> fails.test(candidate));
      if (hasFailed) {
        passed[0] = 0;
      } else {
        running = before;
      }
      return hasFailed;
    };
  }

  @Override
  public void close() {
    OPEN.remove();
    Examiner.OF_THREAD.remove();
  }
}
