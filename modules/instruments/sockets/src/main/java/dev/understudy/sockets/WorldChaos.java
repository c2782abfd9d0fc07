package dev.understudy.sockets;

import dev.understudy.chaos.Findings;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.internal.search.SearchPlan;
import dev.understudy.sockets.internal.search.SearchPlan.Promise;
import dev.understudy.sockets.internal.search.SearchPlan.Target;
import dev.understudy.sockets.internal.search.WorldSearch;
import io.vertx.core.Deployable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
 * <p>In the report's table of requests, URIs that differ only in an id share a row. So do more than five
 * routes after one prefix that get a status 4xx, and a success in that row hides them.
 *
 * @param <S> what the set-up returns, and the promises look at
 */
public final class WorldChaos<S> {
  private static final int MAX_SEEDS = 100_000;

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

  private final Function<World, S> setUp;
  private final List<Promise<S>> promises;
  private final Duration length;
  private final List<Target> targets;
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
            targets.stream(), Stream.of(nodes).map(node -> new Target(node, restart, true)))
        .toList();
    return new WorldChaos<>(setUp, promises, length, all, mishaps);
  }

  /**
   * Lets these nodes of {@link #faults} send and receive nothing, as a job on a timer may. Otherwise
   * the verdict is then unknown, because most such searches lack a client.
   */
  public WorldChaos<S> allowingIdle(String... nodes) {
    List<Target> all = targets.stream()
        .map(it ->
            List.of(nodes).contains(it.node()) ? new Target(it.node(), it.verticle(), false) : it)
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
    var plan = new SearchPlan<>(setUp, promises, length, targets, mishaps, Layer::of);
    return WorldSearch.of(plan, seeds);
  }

  @Override
  public String toString() {
    return "a search that has not run yet: call search(100)";
  }
}
