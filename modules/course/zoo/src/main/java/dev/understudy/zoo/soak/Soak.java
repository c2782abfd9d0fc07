package dev.understudy.zoo.soak;

import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Failure;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.internal.ToleratedExceptions;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.WakeOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs new seeds against all subjects and scenarios, and saves failing runs. */
public final class Soak {
  /**
   * Further failures of the same kind are only counted, because shrinking them would take time from
   * finding others.
   */
  private static final int MOST_SHRUNK_OF_A_KIND = 3;

  private static final int MOST_TRIES = 400;

  private final List<Subject> subjects;
  private final List<Scenario> scenarios;
  private final Function<Failure, String> keep;
  private final Consumer<String> progress;
  private final SoakFigures figures;
  private final SortedMap<String, Integer> failures = new TreeMap<>(); // by subject and invariant
  private WakeOrder wakeOrder = WakeOrder.SEEDED;
  private OffloadTime offloadTime = OffloadTime.SEEDED;

  /**
   * Creates a soak.
   *
   * @param keep saves a failing run after it was shrunk, and returns its report
   */
  public Soak(
      List<Subject> subjects,
      List<Scenario> scenarios,
      Function<Failure, String> keep,
      Consumer<String> progress,
      long firstSeed) {
    this.subjects = subjects;
    this.scenarios = scenarios;
    this.keep = keep;
    this.progress = progress;
    figures = new SoakFigures(subjects, firstSeed);
  }

  /** Sets the wake order of the subjects' schedules. A scenario plays as in {@code ./lab sim}. */
  public void wakeOrder(WakeOrder order) {
    wakeOrder = order;
  }

  /** Sets the offload time of the subjects' schedules, like {@link #wakeOrder}. */
  public void offloadTime(OffloadTime time) {
    offloadTime = time;
  }

  /** The figures so far. */
  public SoakFigures figures() {
    return figures;
  }

  /**
   * Runs one seed after the other until {@code mayGoOn} returns false, but at least one world. Uses
   * all cores. The results are processed in order, so the number of cores makes no difference.
   */
  public void run(BooleanSupplier mayGoOn) throws InterruptedException {
    int cores = Runtime.getRuntime().availableProcessors();
    ExecutorService pool = Executors.newFixedThreadPool(cores);
    Queue<Future<Runnable>> underWay = new ArrayDeque<>();
    Iterator<Callable<Runnable>> worlds = Stream.iterate(figures.firstSeed(), seed -> seed + 1)
        .flatMap(this::worlds)
        .iterator();
    try {
      do {
        while (underWay.size() < 2 * cores) {
          underWay.add(pool.submit(worlds.next()));
        }
        underWay.remove().get().run();
        if (figures.worlds() % (subjects.size() + scenarios.size()) == 0) {
          figures.completedSeed();
        }
      } while (mayGoOn.getAsBoolean());
    } catch (ExecutionException failure) {
      throw new IllegalStateException(failure.getCause());
    } finally {
      pool.shutdownNow();
    }
  }

  /**
   * The worlds of a seed. Each runs on any thread, and returns an action that then processes its
   * result on this one.
   */
  private Stream<Callable<Runnable>> worlds(long seed) {
    return Stream.concat(
        subjects.stream().map(subject -> world(() -> run(subject, seed))),
        scenarios.stream().map(scenario -> world(() -> run(scenario, seed))));
  }

  private Callable<Runnable> world(Supplier<Runnable> run) {
    return () -> {
      ToleratedExceptions passedOver = new ToleratedExceptions();
      Runnable takeResult = passedOver.during(run);
      return () -> {
        figures.addPassedOver(passedOver);
        takeResult.run();
      };
    };
  }

  private Runnable run(Subject subject, long seed) {
    Schedule schedule =
        Swarm.draw(subject, seed).withWakeOrder(wakeOrder).withOffloadTime(offloadTime);
    ChaosRun.Result result = ChaosRun.of(subject, schedule, Keep.NOTHING);
    return () -> take(subject, seed, result);
  }

  private void take(Subject subject, long seed, ChaosRun.Result result) {
    figures.add(subject, result);
    result.violation().ifPresent(violation -> {
      String kind = subject.name() + " " + violation.invariant();
      int before = failures.merge(kind, 1, Integer::sum) - 1;
      if (before < MOST_SHRUNK_OF_A_KIND) {
        progress.accept(
            "soak: seed " + seed + " of " + subject.name() + " fails; shrinking the run");
        figures.addFailure(keep.apply(Failure.of(subject, result, MOST_TRIES)));
      } else {
        figures.addFailure(violation.words() + "\n  again, with seed " + seed + " of " + kind);
      }
    });
  }

  private Runnable run(Scenario scenario, long seed) {
    Scenario.Run run = scenario.run(seed);
    List<TraceEvent> events = run.trace().events();
    Duration simulated = events.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(events.get(events.size() - 1).atNanos());
    return () -> take(scenario, seed, run.verdict(), simulated);
  }

  private void take(Scenario scenario, long seed, Scenario.Verdict verdict, Duration simulated) {
    figures.add(scenario, simulated);
    if (!verdict.holds()) {
      figures.addFailure(verdict.seen() + "\n  scenario " + scenario.name() + ", seed " + seed
          + "\n  replay   ./lab sim " + scenario.name() + " --seed " + seed);
    }
  }
}
