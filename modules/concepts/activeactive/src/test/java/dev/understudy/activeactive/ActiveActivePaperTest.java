package dev.understudy.activeactive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Refused;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode.State;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.activeactive.scenario.Shopper.Added;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ActiveActivePaperTest extends WithCluster {
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");
  private static final Duration SOON = Duration.ofMillis(20);
  private static final Duration CONVERGED = Duration.ofSeconds(1);
  private static final Duration MAX_OFFSET = Duration.ofHours(2);

  private Shopper start(ConflictStrategy strategy, Duration maxOffset) {
    cluster.start(() -> new ActiveActiveNode(strategy, maxOffset), NODES.toArray(String[]::new));
    return cluster.join("alice", new Shopper());
  }

  private void partitionNodes() {
    cluster.partition(NODES.toArray(String[]::new)); // clients reach them all
  }

  private List<Version> versions(String node, String key) {
    return cluster.state(node, State.class).versions().getOrDefault(key, List.of());
  }

  private List<String> carts(String node, String key) {
    return versions(node, key).stream().map(Version::value).toList();
  }

  @Test
  @DisplayName("C1 A client carries the time of what it has read to the next node")
  void carriesTime() {
    Shopper alice = start(LastWriterWins.BY_HYBRID_CLOCK, MAX_OFFSET);
    partitionNodes();
    cluster.skew("athens", Duration.ofSeconds(5));
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.await(alice.add("athens", "byzantium", "x", "bread"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    assertThat(carts("athens", "x")).containsExactly("apples bread");
  }

  @Test
  @DisplayName("C1 A write is later than all versions that its node has, even if nobody read them")
  void observesReceivedTimes() {
    Shopper alice = start(LastWriterWins.BY_HYBRID_CLOCK, MAX_OFFSET);
    Puppet bob = cluster.join("bob", new Puppet(ActiveActiveMessage.class));
    cluster.skew("athens", Duration.ofSeconds(5));
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.runFor(CONVERGED);
    cluster.await(bob.tell("byzantium", new Write("x", "bread", Context.NONE)));
    cluster.runFor(CONVERGED);
    assertThat(carts("athens", "x")).containsExactly("bread");
  }

  @Test
  @DisplayName("C2 Times too far ahead are refused and counted until the wall clock is near them")
  void refusesTimesTooFarAhead() {
    Shopper alice = start(LastWriterWins.BY_HYBRID_CLOCK, Duration.ofMillis(500));
    cluster.skew("athens", Duration.ofSeconds(5));
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.runFor(Duration.ofSeconds(4));
    assertThat(versions("cyrene", "x")).isEmpty();
    assertThat(cluster.state("cyrene", State.class).refused()).isPositive();
    cluster.runFor(Duration.ofSeconds(2));
    assertThat(versions("cyrene", "x")).hasSize(1);
  }

  @Test
  @DisplayName("C2 A client cannot carry such a time to another node either")
  void refusesContextTooFarAhead() {
    start(LastWriterWins.BY_HYBRID_CLOCK, Duration.ofMillis(500));
    Puppet bob = cluster.join("bob", new Puppet(ActiveActiveMessage.class));
    Context context = new Context(VersionVector.EMPTY, new HybridTime(Long.MAX_VALUE / 2, 0));
    cluster.await(bob.tell("athens", new Write("x", "bread", context)));
    cluster.runFor(SOON);
    assertThat(bob.state().received()).containsExactly(new Refused());
    assertThat(cluster.state("athens", State.class).refused()).isEqualTo(1);
    assertThat(versions("athens", "x")).isEmpty();
  }

  @Test
  @DisplayName("C3 Times increase although the node restarts and its clock is set back")
  void survivesClockSetBack() {
    Shopper alice = start(LastWriterWins.BY_HYBRID_CLOCK, MAX_OFFSET);
    partitionNodes(); // so that nobody reminds athens of the time
    cluster.await(alice.add("athens", "x", "apples"));
    HybridTime before = versions("athens", "x").get(0).time();
    cluster.crash("athens");
    cluster.begin(new Fault.Step("athens", Duration.ofHours(-1)));
    cluster.restart("athens");
    cluster.await(alice.add("athens", "y", "bread"));
    assertThat(versions("athens", "y").get(0).time()).isGreaterThan(before);
  }

  @Test
  @DisplayName("C4 A version replaces another one if and only if its client had seen that one")
  void vectorsTellCausality() {
    for (long seed = 1; seed <= 20; seed++) {
      SortedMap<Dot, Version> history = new TreeMap<>();
      SortedMap<String, String> items = new TreeMap<>(); // by the cart into which they were put
      useSeed(seed);
      RandomStream random = new RandomStream(seed, "shopping");
      Shopper alice = start(new Siblings(), MAX_OFFSET);
      Shopper bob = cluster.join("bob", new Shopper());
      for (int i = 0; i < 100; i++) {
        Shopper shopper = random.nextBoolean() ? alice : bob;
        shopper.add(random.pick(NODES), random.pick(List.of("x", "y")), "item" + i);
        cluster.runFor(Duration.ofMillis(random.nextInt(10)));
        NODES.forEach(node -> cluster
            .state(node, State.class)
            .versions()
            .values()
            .forEach(versions -> versions.forEach(one -> history.put(one.dot(), one))));
      }
      cluster.runFor(SOON);
      List.of(alice, bob)
          .forEach(
              shopper -> shopper.state().added().forEach(one -> items.put(one.cart(), one.item())));
      assertThat(history).hasSizeGreaterThan(50);
      for (Version later : history.values()) {
        for (Version earlier : history.values()) {
          if (!earlier.equals(later) && earlier.key().equals(later.key())) {
            boolean hasSeen = Shopper.items(later.value()).contains(items.get(earlier.value()));
            assertThat(later.replaces(earlier)).as("%s, %s", earlier, later).isEqualTo(hasSeen);
          }
        }
      }
    }
  }

  @Test
  @DisplayName("C4 A client that has read all siblings replaces them by its next write")
  void resolvesSiblings() {
    Shopper alice = start(new Siblings(), MAX_OFFSET);
    partitionNodes();
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.await(alice.add("byzantium", "x", "bread"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    assertThat(carts("cyrene", "x")).containsExactly("apples", "bread");
    cluster.await(alice.add("cyrene", "x", "cheese"));
    cluster.runFor(CONVERGED);
    assertThat(carts("athens", "x")).containsExactly("apples bread cheese");
  }

  @Test
  @DisplayName("C4 A deletion removes what its client had seen; a concurrent write survives")
  void deletesWhatWasSeen() {
    Shopper alice = start(new Siblings(), MAX_OFFSET);
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.await(alice.add("athens", "y", "apples"));
    cluster.runFor(CONVERGED);
    partitionNodes();
    cluster.await(alice.remove("athens", "x", "apples"));
    cluster.await(alice.remove("athens", "y", "apples"));
    cluster.await(alice.add("byzantium", "y", "bread"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    assertThat(new Siblings().read(versions("cyrene", "x"))).isEmpty();
    assertThat(new Siblings().read(versions("cyrene", "y"))).containsExactly("apples bread");
  }

  /**
   * A write counts as lost if no cart that was written later contains it, and the final cart does
   * not either.
   */
  @Test
  @DisplayName("C6 The nodes count each write that was replaced though concurrent, once")
  void countsLostWrites() {
    long counted = 0;
    for (long seed = 1; seed <= 50; seed++) {
      useSeed(seed);
      RandomStream random = new RandomStream(seed, "shopping");
      Shopper alice = start(LastWriterWins.BY_WALL_CLOCK, MAX_OFFSET);
      cluster.skew("athens", Duration.ofMillis(random.pick(List.of(0, 100, 5000))));
      int items = 0;
      for (int round = 0; round < 5; round++) {
        partitionNodes();
        for (String node : NODES) {
          for (int more = random.nextInt(4); more > 0; more--) {
            cluster.await(alice.add(node, random.pick(List.of("x", "y")), "item" + items++));
          }
        }
        cluster.heal();
        cluster.runFor(CONVERGED);
      }
      List<Added> added = alice.state().added();
      long lost = added.stream()
          .filter(one -> added.stream().noneMatch(other -> hasSeen(other, one)))
          .filter(one -> !carts("athens", one.key()).contains(one.cart()))
          .count();
      long sum = NODES.stream()
          .mapToLong(node -> cluster.state(node, State.class).lost())
          .sum();
      assertThat(sum).as("seed " + seed).isEqualTo(lost);
      counted += sum;
    }
    assertThat(counted).isPositive();
  }

  private static boolean hasSeen(Added later, Added earlier) {
    return !later.equals(earlier) && Shopper.items(later.cart()).contains(earlier.item());
  }

  @Test
  @DisplayName("C8 A node that lost its disk does not reuse the numbers of its writes")
  void survivesLossOfDisk() {
    Shopper alice = start(new Siblings(), MAX_OFFSET);
    cluster.await(alice.add("athens", "x", "apples"));
    cluster.runFor(CONVERGED);
    cluster.crash("athens");
    cluster.loseDisk("athens");
    partitionNodes();
    cluster.restart("athens");
    cluster.await(alice.add("athens", "y", "bread"));
    cluster.heal();
    cluster.runFor(CONVERGED);
    assertThat(carts("cyrene", "y")).containsExactly("bread");
    assertThat(carts("athens", "x")).containsExactly("apples");
  }

  @Test
  @DisplayName("C5 A node that lost its disk ignores an answer to what it asked before")
  void ignoresAnswersToItsFormerSelf() {
    cluster.start(() -> new ActiveActiveNode(new Siblings(), MAX_OFFSET), "athens");
    Puppet byzantium = cluster.join("byzantium", new Puppet(ActiveActiveMessage.class));
    VersionVector before = VersionVector.EMPTY.with(new Dot("byzantium/1", 7));
    VersionVector now = before.with(new Dot("byzantium/1", 8));
    cluster.await(byzantium.tell("athens", new Update(before, new ArrayList<>(), now)));
    cluster.runFor(SOON);
    assertThat(cluster.state("athens", State.class).known()).isEqualTo(VersionVector.EMPTY);
  }

  @Test
  @DisplayName("C5 A version that arrives from two nodes is kept once")
  void ignoresDuplicates() {
    cluster.start(() -> new ActiveActiveNode(new Siblings(), MAX_OFFSET), "athens");
    Puppet others = cluster.join("byzantium", new Puppet(ActiveActiveMessage.class));
    VersionVector none = VersionVector.EMPTY;
    Dot first = new Dot("byzantium/1", 1);
    Dot second = new Dot("cyrene/1", 1);
    Version apples = new Version("x", "apples", first, none, 0, HybridTime.ZERO);
    Version bread = new Version("x", "bread", second, none, 0, HybridTime.ZERO);
    cluster.await(others.tell("athens", new Update(none, List.of(apples), none.with(first))));
    cluster.await(others.tell(
        "athens", new Update(none, List.of(apples, bread), none.with(first).with(second))));
    cluster.runFor(SOON);
    assertThat(carts("athens", "x")).containsExactly("apples", "bread");
  }
}
