package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.WithCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SharedSetScenarioTest extends WithCluster {
  record OldItem(String name) {}

  record Item(String name, int count) {}

  record Tagged(Set<String> tags) {}

  record Coded(String name, String code) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Coded coded && code.equals(coded.code);
    }

    @Override
    public int hashCode() {
      return code.hashCode();
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // the mistake that a set refuses
  record Photo(byte[] pixels) {}

  record Counted(int number) {
    static final AtomicInteger MADE = new AtomicInteger(); // by one test only

    Counted {
      MADE.incrementAndGet();
    }
  }

  private static final Item BEAR = new Item("bear", 0);

  @BeforeEach
  void start() {
    cluster.start(SharedSet::member, "athens", "cyrene");
  }

  private <T> SharedSet<T> at(String member, Class<T> type) {
    return SharedSet.at(cluster, member, type);
  }

  private void settle() {
    cluster.runFor(Duration.ofMillis(250));
  }

  @Test
  @DisplayName("An addition wins over a concurrent removal")
  void additionWins() {
    var athens = at("athens", Item.class);
    var cyrene = at("cyrene", Item.class);
    cluster.await(athens.add(BEAR));
    cluster.await(cyrene.when(items -> items.contains(BEAR)));
    cluster.partition("athens", "cyrene");
    cluster.await(athens.add(BEAR));
    cluster.await(cyrene.remove(BEAR));
    assertThat(cluster.await(cyrene.elements())).isEmpty();
    cluster.heal();
    settle();
    assertThat(cluster.await(cyrene.elements())).containsExactly(BEAR);
  }

  @Test
  @DisplayName("An element of an earlier release is the same as today's equal one")
  void earlierRelease() {
    cluster.partition("athens", "cyrene");
    cluster.await(at("athens", OldItem.class).add(new OldItem("bear")));
    var cyrene = at("cyrene", Item.class);
    cluster.await(cyrene.add(BEAR));
    cluster.heal();
    settle();
    assertThat(cluster.state("cyrene", OrSet.class).elements()).hasSize(2);
    assertThat(cluster.await(cyrene.elements())).hasSize(1).containsExactly(BEAR);
    cluster.await(cyrene.remove(BEAR));
    assertThat(cluster.state("cyrene", OrSet.class).elements()).isEmpty();
  }

  @Test
  @DisplayName(
      "Equal elements are one in whatever order their sets were written, under any changes")
  void orderOfSets() {
    List<SharedSet<Tagged>> sets = List.of(at("athens", Tagged.class), at("cyrene", Tagged.class));
    Random random = new Random(1);
    for (int round = 0; round < 15; round++) {
      cluster.partition("athens", "cyrene");
      for (int step = 0; step < 6; step++) {
        var tags = random.ints(4, 0, 3).mapToObj(i -> "t" + i).toList();
        var element = new Tagged(new LinkedHashSet<>(tags));
        var set = sets.get(step % 2);
        boolean adds = random.nextInt(3) > 0;
        cluster.await(adds ? set.add(element) : set.remove(element));
        assertThat(cluster.await(set.elements()).contains(element)).isEqualTo(adds);
      }
      cluster.heal();
      settle();
      var texts = new Texts<>(Tagged.class);
      var expected = cluster.state("athens", OrSet.class).elements().stream()
          .map(text -> texts.decode("", text))
          .distinct()
          .toList();
      for (var set : sets) {
        assertThat(cluster.await(set.elements()))
            .hasSameSizeAs(expected)
            .containsExactlyElementsOf(expected);
      }
    }
  }

  @Test
  @DisplayName("Elements differ if equals says so; one that equals no copy is refused")
  void oddEquals() {
    var prices = at("athens", BigDecimal.class);
    cluster.await(prices.add(new BigDecimal("9.9")));
    cluster.await(prices.add(new BigDecimal("9.90")));
    cluster.await(prices.remove(new BigDecimal("9.9")));
    assertThat(cluster.await(prices.elements())).containsExactly(new BigDecimal("9.90"));
    assertThat(at("athens", Photo.class).add(new Photo(new byte[1])).cause())
        .hasMessageContaining("use a List in place of an array");
  }

  @Test
  @DisplayName(
      "An own equals decides what is replaced, and an element on which it throws blocks no other")
  void ownEquals() {
    var old = at("athens", OldItem.class);
    var coded = at("athens", Coded.class);
    cluster.await(old.add(new OldItem("without a code")));
    cluster.await(coded.add(new Coded("bear", "B")));
    cluster.await(coded.add(new Coded("teddy", "B")));
    cluster.await(old.remove(new OldItem("without a code")));
    assertThat(cluster.await(coded.elements())).map(Coded::name).containsExactly("teddy");
  }

  @Test
  @DisplayName("What a node could not save fails the call, and not the member")
  void unsavable() {
    var names = at("athens", String.class);
    assertThat(names.add(null).cause()).hasMessageContaining("is null");
    assertThat(names.add("\uD83D").cause()).hasMessageContaining("half a surrogate pair");
    assertThat(names.add("x".repeat(1_000_000)).cause()).hasMessageContaining("limit");
    String longest = "x".repeat(999_998);
    cluster.await(names.add(longest));
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(cluster.await(names.elements()).contains(longest)).isTrue();
  }

  @Test
  @DisplayName(
      "An unreadable element from a peer fails reads, but neither its member nor other changes")
  void unreadable() {
    var old = at("athens", OldItem.class);
    List<Set<OldItem>> heard = new ArrayList<>();
    old.onChange(heard::add);
    var waiting = old.when(items -> !items.isEmpty());
    cluster.await(at("cyrene", Item.class).add(BEAR));
    settle();
    assertThat(waiting.cause()).hasMessageContainingAll("bear", "unknown field OldItem.count");
    assertThatThrownBy(() -> cluster.await(old.elements())).hasMessageContaining("OldItem.count");
    assertThatThrownBy(() -> cluster.await(old.remove(new OldItem("bear"))))
        .hasMessageContaining("OldItem.count");
    cluster.await(old.add(new OldItem("ball")));
    cluster.await(at("cyrene", Item.class).remove(BEAR));
    settle();
    assertThat(heard).containsExactly(Set.of(), Set.of(new OldItem("ball")));
  }

  @Test
  @DisplayName("A listener hears no change if an element is added again")
  void noNews() {
    var athens = at("athens", Item.class);
    List<Set<Item>> heard = new ArrayList<>();
    athens.onChange(heard::add);
    settle();
    cluster.await(athens.add(BEAR));
    cluster.await(athens.add(BEAR));
    var ball = new Item("ball", 1);
    var _ = athens.remove(BEAR); // in the same turn, so that the size stays
    cluster.await(athens.add(ball));
    settle();
    assertThat(heard).containsExactly(Set.of(), Set.of(BEAR), Set.of(ball));
  }

  @Test
  @DisplayName("A change decodes only itself, also with listeners and through a new handle")
  void cost() {
    cluster.crash("cyrene");
    var numbers = at("athens", Counted.class);
    List<Boolean> heard = new ArrayList<>();
    numbers.onChange(all -> heard.add(all.contains(new Counted(0))));
    IntStream.range(0, 300).forEach(i -> numbers.add(new Counted(i)));
    settle();
    int before = Counted.MADE.get();
    cluster.await(at("athens", Counted.class).add(new Counted(-1)));
    cluster.await(at("athens", Counted.class).add(new Counted(5)));
    cluster.await(at("athens", Counted.class).remove(new Counted(7)));
    assertThat(cluster.await(numbers.elements()).size()).isEqualTo(300);
    assertThat(Counted.MADE.get() - before).isLessThan(60);
    assertThat(heard).endsWith(true, true);
  }
}
