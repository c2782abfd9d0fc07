package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.WithCluster;
import dev.understudy.crdt.internal.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it reads the log, which all clusters share")
class MergeCheckTest extends WithCluster {
  record Likes(long count) {}

  record Best(long points, String player) {}

  record Items(List<String> all) {}

  @SuppressWarnings("ArrayRecordComponent") // as learners write it
  record Slots(long[] counts) {}

  private final Logger log = Logger.getLogger(Cluster.class.getName());
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void readLog() {
    log.setFilter(entry -> !warnings.add(entry.getMessage()));
  }

  @AfterEach
  void leaveLog() {
    log.setFilter(null);
  }

  private <S extends Record> List<MergingNode<S>> start(S initial, BinaryOperator<S> merge) {
    Map<String, MergingNode<S>> nodes = new TreeMap<>();
    cluster.startEach(
        name -> nodes.compute(name, (key, old) -> new MergingNode<>(initial, merge)), "a", "b");
    return List.copyOf(nodes.values());
  }

  private <S extends Record> void write(List<MergingNode<S>> nodes, S atA, S atB) {
    cluster.partition("a", "b");
    cluster.await(nodes.get(0).update((value, replica) -> atA));
    cluster.await(nodes.get(1).update((value, replica) -> atB));
    cluster.heal();
    cluster.runFor(Duration.ofMillis(500));
  }

  private void assertOneWarning(String... parts) {
    assertThat(warnings).hasSize(1);
    assertThat(warnings.get(0)).contains(parts).hasSizeLessThan(1000);
  }

  @Test
  @DisplayName("A sum draws one warning in each cluster, with its values")
  void sum() {
    for (int seed = 1; seed <= 2; seed++) {
      useSeed(seed);
      warnings.clear();
      write(
          start(new Likes(0), (a, b) -> new Likes(a.count() + b.count())),
          new Likes(1),
          new Likes(1));
      assertOneWarning("not idempotent: merge(a, a) is Likes[count=2] for a = Likes[count=1]");
    }
  }

  @Test
  @DisplayName("A tie that each node decides for itself is named, also late in a run")
  void tie() {
    var nodes = start(new Best(0, ""), (a, b) -> a.points() >= b.points() ? a : b);
    for (long i = 1; i < 600; i++) {
      Best better = new Best(i, "ann");
      cluster.await(nodes.get(0).update((value, replica) -> better));
    }
    assertThat(warnings).isEmpty();
    write(nodes, new Best(900, "ann"), new Best(900, "bob"));
    cluster.runFor(Duration.ofSeconds(2));
    assertOneWarning("not commutative", "points=900, player=ann", "points=900, player=bob");
  }

  @Test
  @DisplayName("A merge in which the other value always wins is not commutative")
  void otherWins() {
    write(start(new Likes(0), (a, b) -> b), new Likes(1), new Likes(2));
    assertOneWarning("merge(a, b) is Likes[count=1], but merge(b, a) is Likes[count=0]");
  }

  @Test
  @DisplayName("Concatenation is not idempotent, and long values are shortened")
  void concatenation() {
    var nodes = start(
        new Items(List.of()),
        (a, b) -> new Items(Stream.concat(a.all().stream(), b.all().stream()).toList()));
    Items many = new Items(IntStream.range(0, 500).mapToObj(i -> "item" + i).toList());
    cluster.await(nodes.get(0).update((value, replica) -> many));
    assertOneWarning("not idempotent", "Items[all=[item0", "...", "item499, item0");
  }

  @Test
  @DisplayName("Arrays are compared and shown by their contents")
  void arrays() {
    Slots zero = new Slots(new long[2]);
    Slots first = new Slots(new long[] {1, 0});
    Slots second = new Slots(new long[] {0, 1});
    write(start(zero, (a, b) -> slots(a, b, Math::max)), first, second);
    assertThat(warnings).isEmpty();
    useSeed(2);
    write(start(zero, (a, b) -> slots(a, b, Long::sum)), first, second);
    assertOneWarning("Slots[[2, 0]]", "Slots[[1, 0]]");
    assertThat(Values.differ(Set.of(first), Set.of(slots(first, zero, Math::max))))
        .isFalse();
    assertThat(Values.differ(new AtomicInteger(), new AtomicInteger())).isFalse();
  }

  private static Slots slots(Slots a, Slots b, BinaryOperator<Long> merge) {
    long[] merged = new long[2];
    Arrays.setAll(merged, i -> merge.apply(a.counts()[i], b.counts()[i]));
    return new Slots(merged);
  }

  @Test
  @DisplayName("A merge that sorts its deltas, or refuses what it never gets, draws no warning")
  void right() {
    var nodes = start(new Items(List.of()), (a, b) -> {
      Set<String> all = new TreeSet<>(a.all());
      all.addAll(b.all());
      return new Items(List.copyOf(all));
    });
    write(nodes, new Items(List.of("z", "y")), new Items(List.of("x", "x")));
    useSeed(2);
    var picky = start(new Likes(0), (a, b) -> {
      if (a.count() == 7 && b.count() == 0) {
        throw new IllegalStateException("older");
      }
      return b.count() > a.count() ? b : a;
    });
    assertThat(cluster.await(picky.get(0).update((value, replica) -> new Likes(7))))
        .isEqualTo(new Likes(7));
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("The check does not change the run, even if the merge changes its arguments")
  void onCopies() {
    MergingNode<Items> node = new MergingNode<>(new Items(new ArrayList<>()), (a, b) -> {
      a.all().addAll(b.all());
      return a;
    });
    cluster.startEach(name -> node, "a");
    Items delta = new Items(new ArrayList<>(List.of("x")));
    assertThat(cluster.await(node.update((value, replica) -> delta)).all()).containsExactly("x");
    assertOneWarning("not idempotent");
  }

  @Test
  @DisplayName("In a long run the check adds only a fraction to the merges")
  void seldom() {
    AtomicInteger merges = new AtomicInteger();
    var nodes = start(new Likes(0), (a, b) -> {
      merges.incrementAndGet();
      return b.count() > a.count() ? b : a;
    });
    for (int i = 0; i < 3000; i++) {
      cluster.await(nodes.get(0).update((value, replica) -> new Likes(value.count() + 1)));
    }
    assertThat(merges.get()).isLessThan(3 * 2 * 3000);
  }
}
