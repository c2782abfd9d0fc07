package dev.understudy.sockets;

import dev.understudy.chaos.Findings;
import dev.understudy.chaos.Shrinker;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.ClusterView;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sim.internal.StepLog;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Searches for kills, lost machines, pauses and partitions under which ordinary verticles break a
 * promise. It shrinks such a run, and draws its HTTP requests and answers.
 *
 * <pre>{@code
 * WorldChaos.of(world -> {
 *       Bank bank = new Bank();
 *       world.node("bank").run(vertx -> vertx.deployVerticle(bank));
 *       world.node("shop").run(vertx -> vertx.deployVerticle(new Shop()));
 *       world.node("alice").run(vertx -> vertx.deployVerticle(new Customer()));
 *       return bank;
 *     })
 *     .faults("shop")
 *     .always("no card is charged twice", bank -> bank.duplicates == 0)
 *     .search(100)
 * }</pre>
 *
 * <p>A search is immutable: each method returns a new one. Every run has a new world, so create all
 * state in the set-up. An exception that no verticle handles counts as a broken promise. One of a
 * route does not, because its router answers it with status 500. A process that exits or fails to
 * start is restarted with a backoff.
 *
 * @param <S> what the set-up returns, and the promises look at
 */
public final class WorldChaos<S> {
  private static final String SEED = "understudy.seed";
  private static final int MAX_SEEDS = 100_000;
  private static final int MAX_FAULTS = 4;
  private static final int MAX_SHRINKING_RUNS = 100;

  /** What happens to a node, and how that ends. */
  public enum Mishap {
    /** Its process is killed, and restarts. */
    KILL,
    /** Its machine loses power, and restarts. */
    CRASH,
    /** Its process stands still, and resumes. */
    PAUSE,
    /** It is cut off from all other nodes, until the network heals. */
    PARTITION,
    /**
     * Its process gets SIGTERM and 30 s for its shutdown hooks, and restarts. As in a rolling restart,
     * this hits one node at a time. A search has it only on request.
     */
    TERMINATE
  }

  /** A node that faults may hit. Without a verticle, its process restarts. */
  record Target(String node, Optional<Supplier<? extends Deployable>> verticle) {
    Future<?> restart(SimulatedNode host) {
      Optional<Deployable> fresh = verticle.map(Supplier::get);
      try {
        return fresh.isPresent() ? host.restarting(fresh.get()) : host.restarting();
      } catch (IllegalStateException refused) {
        throw new UnfitTarget("faults(...) does not fit the set-up. " + refused.getMessage());
      }
    }
  }

  /** A mistake of the search, and no broken promise. */
  static final class UnfitTarget extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnfitTarget(String message) {
      super(message);
    }
  }

  private record Failed(long seed, List<Outage> outages, Violation violation) {}

  record Promise<S>(String words, boolean isAlways, Predicate<? super S> holds) {}

  final Function<World, S> setUp;
  final List<Promise<S>> promises;
  final Duration length;
  final List<Target> targets;
  private final List<Mishap> mishaps;

  private WorldChaos(
      Function<World, S> setUp,
      List<Promise<S>> promises,
      Duration length,
      List<Target> targets,
      List<Mishap> mishaps) {
    this.setUp = setUp;
    this.promises = promises;
    this.length = length;
    this.targets = targets;
    this.mishaps = mishaps;
  }

  /** A search whose runs begin with this code, which starts servers and clients in an empty world. */
  public static <S> WorldChaos<S> of(Function<World, S> setUp) {
    List<Mishap> usual = List.of(Mishap.KILL, Mishap.CRASH, Mishap.PAUSE, Mishap.PARTITION);
    return new WorldChaos<>(setUp, List.of(), Duration.ofSeconds(5), List.of(), usual);
  }

  /**
   * Adds nodes that faults may hit. A run has one to four faults, and all of them end. After a kill
   * or a crash, the process of such a node starts again as {@link SimulatedNode#run} started it. About
   * half of the faults come just after a task in which the node sent or received something.
   */
  public WorldChaos<S> faults(String... nodes) {
    return hitting(Optional.empty(), nodes);
  }

  /**
   * Like {@link #faults(String...)}, for nodes that the set-up starts with {@code deploy}.
   *
   * @param restart creates the verticle that is deployed on such a node after a kill or a crash. It
   *     gets the options of the earlier deployment
   */
  public WorldChaos<S> faults(Supplier<? extends Deployable> restart, String... nodes) {
    return hitting(Optional.of(restart), nodes);
  }

  private WorldChaos<S> hitting(Optional<Supplier<? extends Deployable>> restart, String... nodes) {
    List<Target> all = Stream.concat(
            targets.stream(), Stream.of(nodes).map(node -> new Target(node, restart)))
        .toList();
    return new WorldChaos<>(setUp, promises, length, all, mishaps);
  }

  /** Limits the faults to these kinds. By default there are all but {@link Mishap#TERMINATE}. */
  public WorldChaos<S> only(Mishap first, Mishap... more) {
    List<Mishap> chosen = Stream.concat(Stream.of(first), Stream.of(more)).toList();
    return new WorldChaos<>(setUp, promises, length, targets, chosen);
  }

  /** Adds a kind of fault, as in {@code also(Mishap.TERMINATE)}. */
  public WorldChaos<S> also(Mishap mishap) {
    return only(mishap, mishaps.stream().filter(it -> it != mishap).toArray(Mishap[]::new));
  }

  /**
   * Sets the time after the set-up in which the faults begin and end: 1 ms to 30 minutes, by default
   * 5 s. As much calm follows. Give several times your longest timeout.
   */
  public WorldChaos<S> during(Duration span) {
    if (span.toMillis() < 1 || span.compareTo(Duration.ofMinutes(30)) > 0) {
      throw new IllegalArgumentException(
          "a run cannot last " + span.toMillis() + " ms: give 1 ms to 30 minutes");
    }
    return new WorldChaos<>(setUp, promises, span, targets, mishaps);
  }

  /** Adds a safety promise, which is checked at every moment at which a task has run. It may only read. */
  public WorldChaos<S> always(String promise, Predicate<? super S> holds) {
    return with(new Promise<>(promise, true, holds));
  }

  /** Adds a liveness promise. It must hold after the calm, or within 10 s more. */
  public WorldChaos<S> eventually(String promise, Predicate<? super S> holds) {
    return with(new Promise<>(promise, false, holds));
  }

  private WorldChaos<S> with(Promise<S> promise) {
    List<Promise<S>> all = Stream.concat(promises.stream(), Stream.of(promise)).toList();
    return new WorldChaos<>(setUp, all, length, targets, mishaps);
  }

  /**
   * Plays the seeds from 1 to {@code seeds}, at most 100,000. The same seeds give the same runs. An
   * exception of the set-up is thrown on.
   *
   * <p>With the {@code -Dunderstudy.seed} that a report prints, it plays only that shrunk run. With a
   * number alone it plays that seed, shrinks it, and plays the shrunk run last.
   */
  public Findings search(int seeds) {
    if (seeds < 1 || seeds > MAX_SEEDS) {
      throw new IllegalArgumentException(
          "cannot search " + seeds + " seeds: give 1 to " + MAX_SEEDS);
    }
    String chosen = System.getProperty(SEED);
    return chosen == null ? search(LongStream.rangeClosed(1, seeds), null) : replay(chosen);
  }

  private Findings replay(String code) {
    String[] parts = code.split("_", -1);
    long seed;
    List<Outage> outages;
    try {
      seed = Long.parseLong(parts[0]);
      outages = Stream.of(parts)
          .skip(1)
          .filter(it -> !it.isEmpty())
          .map(Outage::parse)
          .toList();
      outages.forEach(outage -> Objects.checkIndex(outage.target(), targets.size()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IllegalArgumentException(
          "-D" + SEED + " is '" + code + "': give a whole number, or"
              + " what a report of this search prints after 'replay:'",
          malformed);
    }
    Findings findings = search(LongStream.of(seed), parts.length > 1 ? outages : null);
    var unused = findings.report(); // plays the shrunk run
    return findings;
  }

  /** Plays these outages, or else draws those of each seed. */
  private Findings search(LongStream seeds, List<Outage> given) {
    Tally tally = new Tally(targets);
    List<Failed> failed = new ArrayList<>();
    AtomicReference<WorldRun<S>> shown = new AtomicReference<>();
    long[] all = seeds.toArray();
    for (long seed : all) {
      List<Outage> outages = given == null ? draw(seed, tally) : given;
      WorldRun<S> run = given == null ? play(seed, outages) : playInFull(seed, outages);
      shown.set(given == null ? null : run);
      tally.add(run);
      if (run.violation != null) {
        failed.add(new Failed(seed, outages, run.violation));
      }
    }
    List<String> warnings = tally.warnings();
    return Findings.of(
        all.length,
        promises.stream().map(Promise::words).toList(),
        Stream.concat(bounds(tally), warnings.stream()).toList(),
        failed.stream().map(Failed::violation).toList(),
        () -> {
          Failed first =
              Collections.min(failed, Comparator.comparingInt(it -> it.outages().size()));
          return describe(
              first.seed(),
              shown.updateAndGet(run -> run == null ? shrink(first, warnings) : run),
              warnings);
        },
        () -> shown.get().layer.log.story() + "\nreplay: -D" + SEED + "="
            + shown.get().code());
  }

  /** Half of the faults follow a step, and half of them are short. */
  private List<Outage> draw(long seed, Tally tally) {
    RandomStream random = new RandomStream(seed, "outages");
    List<Outage> outages = new ArrayList<>();
    WorldRun<S> rehearsal = null; // until a fault needs it
    for (int left = targets.isEmpty() ? 0 : 1 + random.nextInt(MAX_FAULTS); left > 0; left--) {
      int target = random.nextInt(targets.size());
      int kind = Outage.CLOCK;
      long count = random.nextLong(length.toMillis());
      long longest = (length.toMillis() - count) / (random.nextBoolean() ? 1 : 20);
      if (random.nextBoolean()) {
        rehearsal = rehearsal == null ? WorldRun.rehearse(this, seed) : rehearsal;
        tally.addWarnings(rehearsal);
        Map<List<String>, Integer> steps =
            rehearsal.steps.get(targets.get(target).node());
        if (!steps.isEmpty()) {
          List<String> words = Step.draw(List.copyOf(steps.keySet()), random);
          kind = words.hashCode();
          count = 1L + random.nextInt(steps.get(words));
        }
      }
      outages.add(new Outage(
          random.pick(mishaps), target, kind, count, 1 + random.nextLong(Math.max(1, longest))));
    }
    return outages;
  }

  /** True if a fault can end a process. */
  boolean restarts() {
    return !List.of(Mishap.PAUSE, Mishap.PARTITION).containsAll(mishaps);
  }

  private WorldRun<S> play(long seed, List<Outage> outages) {
    return WorldRun.play(this, seed, outages, world -> {});
  }

  private WorldRun<S> playInFull(long seed, List<Outage> outages) {
    return WorldRun.play(
        this, seed, outages, world -> ((Drawing) world.http()).layer.log.keepMore());
  }

  private WorldRun<S> shrink(Failed failed, List<String> warnings) {
    Predicate<List<Outage>> fails = outages -> {
      Violation again = play(failed.seed(), outages).violation;
      return again != null && again.isLike(failed.violation());
    };
    List<Outage> few =
        new Shrinker<Outage>(Outage::shorter, fails, MAX_SHRINKING_RUNS).shrink(failed.outages());
    WorldRun<S> run = playInFull(failed.seed(), few);
    if (run.violation == null) {
      throw notRepeatable(failed, few, warnings);
    }
    return run;
  }

  private Broken describe(long seed, WorldRun<S> run, List<String> warnings) {
    List<String> story = new ArrayList<>(warnings);
    story.add("Seed " + seed + (run.faults.isEmpty() ? " needs no fault." : ", shrunk:"));
    story.addAll(run.faults);
    if (run.violation.invariant().startsWith(Violation.CRASHED + " ")) {
      Throwable root = Stream.iterate(run.thrown, Objects::nonNull, Throwable::getCause)
          .reduce((outer, inner) -> inner)
          .orElseThrow();
      Stream.of(root.getStackTrace()).limit(3).forEach(frame -> story.add("  thrown at " + frame));
    }
    ClusterView noNodes = new ClusterView(run.violation.at(), List.of(), List.of());
    return new Broken(run.violation, story, run.layer.log.trace(), noNodes, run.thrown);
  }

  private Stream<String> bounds(Tally tally) {
    String faults = targets.isEmpty() ? "no faults" : "1 to " + MAX_FAULTS + " faults " + mishaps;
    return Stream.of(
        "Each had " + faults + " within " + length.toMillis() + " ms, then as much calm.",
        tally.counts(),
        "To search further, add faults(...), or set during(...) to several times your longest timeout.");
  }

  private IllegalStateException notRepeatable(
      Failed failed, List<Outage> outages, List<String> warnings) {
    List<StepLog> runs = new ArrayList<>();
    WorldRun.play(this, failed.seed(), outages, world -> runs.add(new StepLog(world)));
    WorldRun<S> last =
        WorldRun.play(this, failed.seed(), outages, world -> runs.add(new StepLog(world)));
    return new IllegalStateException("seed " + failed.seed() + " broke the promise \""
        + failed.violation().words() + "\" once, but not when it was played again. Its faults: "
        + last.faults + ". Two more runs were compared. " + runs.get(0).comparedTo(runs.get(1))
        + "\n" + String.join("\n", warnings));
  }

  @Override
  public String toString() {
    return "a search that has not run yet: call search(100)";
  }
}
