package dev.understudy.chaos;

import dev.understudy.chaos.internal.Examiner;
import dev.understudy.chaos.store.StoreDemand;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.ToleratedExceptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Searches for a run in which your nodes break your promise, shrinks it and draws it.
 *
 * <pre>{@code
 * Chaos.of(Elector::new, "athens", "byzantium", "cyrene")
 *     .faults(Crash.class, Partition.class)
 *     .always("at most one node leads", cluster -> cluster.leaders().size() <= 1)
 *     .search(100)
 * }</pre>
 *
 * <p>A search is immutable: each method returns a new one. Every run has a new cluster in virtual
 * time, so keep all state in the nodes. An exception in a node counts as a broken promise. One
 * that fails no run, such as an I/O error, is named in the {@link Findings#summary}.
 *
 * <p>A search that finds nothing is no proof. By default all faults begin and end within 1 s, which
 * a node with a longer timeout never notices: see {@link #during}. For a key-value store of equal
 * nodes that needs only a majority, {@link #linearizableStore(Supplier)} is stronger.
 *
 * <p>A search that ends with {@link Findings#assertKept} can be a test of an exercise. The judge then
 * adds its secret seeds, and gives a failure its replay line.
 */
public final class Chaos {
  private static final int MOST_SEEDS = 100_000;
  private static final int MOST_REPETITIONS = 6;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Something that happens between one and {@code mostTimes} times in a run. */
  record Action(String words, int mostTimes, ObjIntConsumer<Cluster> perform) {}

  /** What a promise is about, which decides when it is checked. */
  enum Kind {
    /** Safety, after every turn. */
    ALWAYS,
    /** Liveness, after the faults. */
    EVENTUALLY,
    /** Safety of the whole history, after the faults. */
    HISTORY
  }

  /** A promise, and the code that throws if it is broken. */
  record Check(String promise, Kind kind, Consumer<Cluster> verify) {}

  final Consumer<Cluster> setUp;
  final List<Class<? extends Fault>> kinds;
  final List<Action> actions;
  private final List<Check> checks;
  final Duration length;
  final boolean isSafetyOnly;

  private Chaos(
      Consumer<Cluster> setUp,
      List<Class<? extends Fault>> kinds,
      List<Action> actions,
      List<Check> checks,
      Duration length,
      boolean isSafetyOnly) {
    this.setUp = setUp;
    this.kinds = kinds;
    this.actions = actions;
    this.checks = checks;
    this.length = length;
    this.isSafetyOnly = isSafetyOnly;
  }

  /** A search among members with these names, so far without faults, actions and promises. */
  public static Chaos of(Supplier<? extends Node> factory, String... names) {
    return of(cluster -> cluster.start(factory, names));
  }

  /**
   * A search whose runs begin with this code, which starts the members in an empty cluster, and
   * {@linkplain Cluster#attach attaches} their helpers. Of all faults, only partitions hit a helper.
   */
  public static Chaos of(Consumer<Cluster> setUp) {
    return new Chaos(setUp, List.of(), List.of(), List.of(), Duration.ofSeconds(1), false);
  }

  /**
   * Adds kinds of faults. A run has one to four faults, which hit members and their links. All of
   * them end, so a crashed node restarts.
   */
  @SafeVarargs
  public final Chaos faults(Class<? extends Fault>... more) {
    List<Class<? extends Fault>> all = new ArrayList<>(kinds);
    for (Class<? extends Fault> kind : more) {
      all.add(kind);
    }
    return new Chaos(setUp, all, actions, checks, length, isSafetyOnly);
  }

  /**
   * Adds an action that happens one to six times in a run. It should not wait for its result.
   *
   * @param words describe it in the report; {@code %d} stands for its number
   * @param action gets a number from 1 that no other action of the run gets
   */
  public Chaos action(String words, ObjIntConsumer<Cluster> action) {
    return with(new Action(words, MOST_REPETITIONS, action));
  }

  /** Adds an action that happens once in a run. */
  public Chaos once(String words, Consumer<Cluster> action) {
    return with(new Action(words, 1, (cluster, number) -> action.accept(cluster)));
  }

  /**
   * Sets the time over which faults and actions are spread: 1 ms to 30 minutes, by default 1 s. No
   * fault outlasts it, so give several times the longest timeout of your nodes.
   */
  public Chaos during(Duration span) {
    if (span.toMillis() < 1 || span.compareTo(Duration.ofMinutes(30)) > 0) {
      throw new IllegalArgumentException(
          "a run cannot last " + span.toMillis() + " ms: give 1 ms to 30 minutes");
    }
    return new Chaos(setUp, kinds, actions, checks, span, isSafetyOnly);
  }

  /**
   * Adds a safety promise, which is checked after every turn of every node. It may only read. If it
   * asks for {@link Cluster#leaders}, and the nodes have another word for them, the verdict is unknown.
   */
  public Chaos always(String promise, Predicate<Cluster> holds) {
    return with(new Check(
        promise,
        Kind.ALWAYS,
        cluster -> InvariantBroken.unless(
            holds.test(cluster),
            promise,
            () -> "it does not hold at " + cluster.now().toMillis() + " ms")));
  }

  /** Adds a liveness promise. It must hold 1 s after the faults have ended, or within 10 s more. */
  public Chaos eventually(String promise, Predicate<Cluster> holds) {
    return with(new Check(
        promise,
        Kind.EVENTUALLY,
        cluster -> InvariantBroken.unless(
            cluster.waitFor(() -> holds.test(cluster), PATIENCE),
            promise,
            "it still does not hold " + PATIENCE.toSeconds() + " s after the last fault")));
  }

  /**
   * Adds the clients alice and bob, who put and get the key "toy", and two promises: a last read
   * after the faults is answered, and what the clients saw is linearizable.
   *
   * <p>These two leave a member that does not serve them. So if no run fails, each seed has a second
   * one, in which each member has a reader that stays with it, and reads when another client's write
   * has been acknowledged. If the faults include partitions or isolation, one member of that run is
   * cut off from all other nodes, but not from its reader.
   *
   * <p>If the set-up has joined alice and bob, as in {@code join("alice", new Client("router"))},
   * only the members that they ask get a reader.
   */
  public Chaos keyValueClients() {
    Chaos chaos = new Chaos(
        setUp.andThen(cluster -> KeyValueClients.NAMES.forEach(cluster::client)),
        kinds,
        actions,
        checks,
        length,
        isSafetyOnly);
    String key = KeyValueClients.KEY;
    for (String name : KeyValueClients.NAMES) {
      chaos = chaos
          .action(name + " puts v%d", (cluster, n) -> cluster.client(name).put(key, "v" + n))
          .action(name + " reads", (cluster, n) -> cluster.client(name).get(key));
    }
    return chaos
        .with(new Check(KeyValueClients.ANSWERS, Kind.EVENTUALLY, KeyValueClients::requireAnswer))
        .with(new Check(
            KeyValueClients.LINEARIZABLE, Kind.HISTORY, KeyValueClients::requireLinearizable));
  }

  /**
   * Leaves out the liveness promises, for a design that faults may stop for good: those of {@link
   * #eventually}, and that the store answers after the faults. Silence is always safe, so with
   * {@link #keyValueClients} the store must still answer in one more run, which has no faults.
   */
  public Chaos safetyOnly() {
    return new Chaos(setUp, kinds, actions, checks, length, true);
  }

  /** Plays the seeds from 1 to {@code seeds}, at most 100,000. The same seeds give the same runs. */
  public Findings search(int seeds) {
    checkSeeds(seeds);
    return Findings.examinable(() -> play(seeds), examiner -> playBefore(examiner, seeds));
  }

  /** The promises that its runs check. */
  List<Check> checks() {
    return checks.stream()
        .filter(check -> !isSafetyOnly || check.kind() != Kind.EVENTUALLY)
        .toList();
  }

  boolean hasKeyValueClients() {
    return checks.stream().anyMatch(check -> check.kind() == Kind.HISTORY);
  }

  /** The search that a silent store does not pass, if it would pass this one. */
  private Optional<Chaos> control() {
    return isSafetyOnly && hasKeyValueClients()
        ? Optional.of(of(setUp).keyValueClients())
        : Optional.empty();
  }

  private Findings play(int seeds) {
    ChaosSubject subject = ToleratedExceptions.ignoredIn(() -> new ChaosSubject(this));
    return control()
        .map(calm -> calm.play(1))
        .filter(calm -> calm.failures() > 0)
        .orElseGet(() -> new ToleratedExceptions().during(() -> playPasses(seeds, subject)));
  }

  private void playBefore(Examiner examiner, int seeds) {
    examiner.playStory(1, setUp); // so that a node that does not start fails a run with a name
    control().ifPresent(calm -> calm.playBefore(examiner, 1));
    ChaosSubject subject = ToleratedExceptions.ignoredIn(() -> new ChaosSubject(this));
    subject.passes().forEach(draw -> examiner.playSchedules(seeds, subject, draw));
  }

  private Findings playPasses(int seeds, ChaosSubject subject) {
    Iterator<LongFunction<Schedule>> passes = subject.passes().iterator();
    Findings findings = playSchedules(seeds, subject, passes.next());
    while (findings.failures() == 0 && passes.hasNext()) {
      findings = playSchedules(seeds, subject, passes.next());
    }
    return findings.unknownBecause(subject.doubts());
  }

  private Findings playSchedules(int seeds, ChaosSubject subject, LongFunction<Schedule> draw) {
    List<Failed> failed = failedOf(seeds, seed -> {
      Schedule schedule = draw.apply(seed);
      return ChaosRun.of(subject, schedule)
          .violation()
          .map(broken -> new Failed(seed, broken, schedule.steps().size()));
    });
    return new Findings(
        seeds,
        checks().stream().map(Check::promise).toList(),
        subject.bounds(),
        violations(failed),
        () -> subject.shrink(draw.apply(smallest(failed))));
  }

  /**
   * Plays a story of your own with the seeds from 1 to {@code seeds}. A story has no steps that
   * could be removed, so the findings show the failing run with the fewest events.
   *
   * @param story gets an empty cluster, and returns whether the promise was kept
   */
  public static Findings seeds(int seeds, String promise, Predicate<Cluster> story) {
    checkSeeds(seeds);
    return Findings.examinable(
        () -> new ToleratedExceptions().during(() -> playStories(seeds, promise, story)),
        examiner -> examiner.playStory(
            seeds,
            cluster -> InvariantBroken.unless(story.test(cluster), promise, "it does not hold")));
  }

  private static Findings playStories(int seeds, String promise, Predicate<Cluster> story) {
    List<Failed> failed = failedOf(
        seeds,
        seed -> BrokenRun.ofStory(seed, promise, story)
            .map(run -> new Failed(seed, run.violation(), run.trace().events().size())));
    return new Findings(
        seeds,
        List.of(promise),
        List.of(), // a story sets its own bounds
        violations(failed),
        () -> BrokenRun.ofStory(smallest(failed), promise, story)
            .orElseThrow(BrokenRun::notRepeatable));
  }

  /**
   * Searches a replicated key-value store for wrong answers and for outages, with the faults of
   * {@link StoreLevel} up to {@link StoreLevel#FIVE_NODES}: on one, three and five nodes. The faults
   * are aimed at the node that serves, and a reader stays with each node. It takes about 25 s, and
   * ends with the first run that fails.
   *
   * <p>The store answers each {@link dev.understudy.cluster.ClientMessage.Request} as {@link
   * dev.understudy.storage.KeyValueStore#apply} would, applies a repeated one once, and serves every
   * client within 10 s while a majority is up and connected. A store that rejects an append is
   * searched with puts and gets only. Service during a one-way partition is optional: see {@link
   * StoreDemand}.
   */
  public static Findings linearizableStore(Supplier<? extends Node> factory) {
    return StoreSearch.ofAllLevels(factory, UnaryOperator.identity());
  }

  /**
   * The same with this many runs, at most 100,000, each with all of those faults and these members.
   *
   * @param names three or more
   */
  public static Findings linearizableStore(
      Supplier<? extends Node> factory, int runs, String... names) {
    checkSeeds(runs);
    return StoreSearch.of(factory, UnaryOperator.identity(), runs, List.of(names));
  }

  /** Like {@link #linearizableStore(Supplier)}, and the store must also meet this demand. */
  public static Findings linearizableStore(Supplier<? extends Node> factory, StoreDemand demand) {
    return StoreSearch.ofAllLevels(factory, demand::addTo);
  }

  /** Like {@link #linearizableStore(Supplier, int, String...)}, with this demand in every run. */
  public static Findings linearizableStore(
      Supplier<? extends Node> factory, StoreDemand demand, int runs, String... names) {
    checkSeeds(runs);
    return StoreSearch.of(factory, demand::addTo, runs, List.of(names));
  }

  private record Failed(long seed, Violation violation, int size) {}

  private static List<Violation> violations(List<Failed> failed) {
    return failed.stream().map(Failed::violation).toList();
  }

  private static long smallest(List<Failed> failed) {
    return failed.stream()
        .min(Comparator.comparingInt(Failed::size))
        .orElseThrow()
        .seed();
  }

  private static void checkSeeds(int seeds) {
    if (seeds < 1 || seeds > MOST_SEEDS) {
      throw new IllegalArgumentException(
          "cannot search " + seeds + " seeds: give 1 to " + MOST_SEEDS);
    }
  }

  private static List<Failed> failedOf(int seeds, LongFunction<Optional<Failed>> run) {
    return LongStream.rangeClosed(1, seeds)
        .mapToObj(run)
        .flatMap(Optional::stream)
        .toList();
  }

  private Chaos with(Action action) {
    List<Action> all = Stream.concat(actions.stream(), Stream.of(action)).toList();
    return new Chaos(setUp, kinds, all, checks, length, isSafetyOnly);
  }

  private Chaos with(Check check) {
    List<Check> all = Stream.concat(checks.stream(), Stream.of(check)).toList();
    return new Chaos(setUp, kinds, actions, all, length, isSafetyOnly);
  }

  @Override
  public String toString() {
    return "a search that has not run yet: call search(100)";
  }
}
