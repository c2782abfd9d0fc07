package dev.understudy.crdt.suite;

import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.crdt.suite.Replica.Copy;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * Replicas of a value under test. Each one is judged whenever its value changes. Changes at a
 * replica that is down are skipped.
 */
abstract class Replicas<S, E> implements Subject.Play, Replica.Judge<S, E> {
  private static final Duration MOMENT = Duration.ofMillis(10);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final List<String> names;
  private final SortedMap<String, Replica<S, E>> nodes = new TreeMap<>(); // the latest of each name
  private int additions;

  Replicas(Cluster cluster, List<String> names) {
    this.cluster = cluster;
    this.names = names;
  }

  /** Starts the replicas. After a crash a replica has the same value as before. */
  final void start(S initial, BinaryOperator<S> merge) {
    cluster.startEach(
        name -> {
          Replica<S, E> last = nodes.get(name);
          Copy<S, E> copy = last == null ? new Copy<>(initial, Known.nothing()) : last.state();
          nodes.put(name, new Replica<>(copy, merge, this));
          return nodes.get(name);
        },
        names.toArray(String[]::new));
  }

  /** A replica adds an element. */
  final Future<Void> add(String name, String words, E element, UnaryOperator<S> change) {
    int number = additions++;
    return nodes.get(name).change(words, change, known -> known.add(number, element));
  }

  /** A replica removes an element. */
  final Future<Void> remove(String name, String words, E element, UnaryOperator<S> change) {
    return nodes.get(name).change(words, change, known -> known.remove(element));
  }

  /** The name of the node with this number in an act. */
  final String name(int number) {
    return names.get(number % names.size());
  }

  /** Waits for a change and a moment longer, so that diagrams show one change after the other. */
  final void await(Future<Void> change) {
    cluster.await(change);
    cluster.runFor(MOMENT);
  }

  /** One replica merges the value of another, even across a partition. */
  final void pass(String from, String to) {
    await(nodes.get(to).receive(nodes.get(from).state()));
  }

  /** Makes random changes. Between them, replicas merge values of any age, their own ones too. */
  final void mix(BiFunction<String, RandomStream, Future<Void>> change) {
    RandomStream random = new RandomStream(cluster.trace().seed(), "mix");
    List<Copy<S, E>> past = new ArrayList<>();
    cluster.partition(names.toArray(String[]::new));
    for (int step = 0; step < 80; step++) {
      String name = random.pick(names);
      Copy<S, E> latest = nodes.get(random.pick(names)).state();
      past.add(latest);
      await(
          random.chance(0.6)
              ? change.apply(name, random)
              : nodes.get(name).receive(random.chance(0.6) ? latest : random.pick(past)));
    }
    meet();
  }

  /** An equal string that is another object, as every string from a user or a network is. */
  static String copyOf(String text) {
    return String.valueOf(text.toCharArray());
  }

  /** Ends all faults, and waits until every replica has all changes. */
  final void meet() {
    cluster.heal();
    judge(names);
  }

  @Override
  public final void check() {} // each replica is judged in the turn that changes it

  @Override
  public final void judge(List<String> core) {
    new Within(cluster, LIMIT)
        .until(
            () -> core.stream()
                    .map(name -> nodes.get(name).state().known())
                    .distinct()
                    .count()
                == 1,
            "every change reaches every replica");
  }
}
