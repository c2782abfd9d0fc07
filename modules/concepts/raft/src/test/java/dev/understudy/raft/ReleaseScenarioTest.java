package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.raft.Shelves.First;
import dev.understudy.raft.Shelves.Second;
import dev.understudy.raft.Shelves.Second.Add;
import dev.understudy.raft.Shelves.Second.Count;
import dev.understudy.raft.Shelves.Second.Lend;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

// Releases share names, and rules are found by their type.
@SuppressWarnings({"SameNameButDifferent", "UnusedVariable"})
class ReleaseScenarioTest {
  /** Unlike the first release, it has no use for a field of the second. */
  private static final class Third implements StateMachine<Third.Order, Integer, Third.Shelf> {
    sealed interface Order {}

    record Add(int books) implements Order {}

    record Shelf(int books, int lent) {}

    static final TypeRules TYPES = TypeRules.defaults()
        .dropping(Add.class, "donor")
        .dropping(Order.class, "Lend")
        .dropping(Order.class, "Count")
        .dropping(Shelf.class, "donor")
        .dropping(Shelf.class, "sign");

    private Shelf shelf = new Shelf(0, 0);

    @Override
    public Integer apply(Order order) {
      shelf = new Shelf(shelf.books() + ((Add) order).books(), shelf.lent());
      return shelf.books();
    }

    @Override
    public Shelf snapshot() {
      return shelf;
    }

    @Override
    public void restore(Shelf state) {
      shelf = state;
    }
  }

  private static final List<String> TWO = List.of("athens", "byzantium");

  @AutoClose
  private Shelves shop = new Shelves(1, 6, First::new);

  private void assertRefused(Second.Order order, String missing) {
    assertThat(shop.order(order).cause())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("because " + missing + " cannot read");
  }

  private void startAgain(Shelves other) {
    shop.close();
    shop = other;
  }

  @Test
  @DisplayName("A new command or field is refused, by any leader, until the last voter reads it")
  void rolling() {
    shop.add(3);
    assertRefused(new Lend(), "athens, byzantium, cyrene");
    shop.roll(Second::new, TWO);
    for (String leader : VOTERS) {
      shop.lead(leader);
      assertRefused(new Lend(), "cyrene");
      assertRefused(new Count(), "cyrene");
      assertRefused(new Add(1, "dora"), "cyrene");
      assertThat(shop.order(new Add(1, null)).succeeded()).isTrue();
      assertThat(shop.add(1).succeeded()).isTrue();
    }
    shop.roll(Second::new, List.of("cyrene"));
    assertThat(shop.order(new Lend()).result()).isEqualTo(1);
    assertThat(shop.order(new Add(1, "dora")).result()).isEqualTo(10);
    assertThat(shop.states()).hasSize(1);
  }

  @Test
  @DisplayName("What a voter has said is known while it is down, also after all have restarted")
  void remembered() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    for (int writes : List.of(1, 20)) { // first from the log, then from a snapshot
      shop.add(writes);
      shop.pass(300);
      VOTERS.stream().filter(shop.cluster::isRunning).forEach(shop.cluster::crash);
      TWO.forEach(shop::restart);
      assertThat(shop.order(new Lend()).cause()).isNull();
    }
  }

  @Test
  @DisplayName("A voter that was down during the release is still missing")
  void downAndOld() {
    shop.add(1);
    VOTERS.forEach(shop.cluster::crash);
    TWO.forEach(member -> shop.restart(member, Second::new));
    assertRefused(new Lend(), "cyrene");
    assertThat(shop.add(1).result()).isEqualTo(2);
  }

  @Test
  @DisplayName("A voter that has never said what it reads holds nothing up until it does")
  void neverHeard() {
    startAgain(new Shelves(1, 6, Second::new));
    shop.cluster.crash("cyrene");
    assertThat(shop.order(new Lend()).result()).isEqualTo(1);
    shop.restart("cyrene", First::new);
    shop.until(() -> shop.warnings("cyrene").contains("waits for its upgrade"));
    shop.pass(200);
    assertRefused(new Lend(), "cyrene");
  }

  @Test
  @DisplayName("A class that never changes adds one entry to the log")
  void unchanged() {
    startAgain(new Shelves(1, 1000, First::new));
    shop.add(1);
    shop.roll(First::new, VOTERS);
    assertThat(shop.nodes.get("athens").log.entries())
        .filteredOn(entry -> RequestKind.of(entry.request()) == RequestKind.RELEASES)
        .hasSize(1);
  }

  @Test
  @DisplayName("A rollback closes the new commands again")
  void rolledBack() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    shop.roll(First::new, List.of("cyrene"));
    assertRefused(new Lend(), "cyrene");
  }

  @Test
  @DisplayName("A member that is rolled back too late waits for its upgrade, and drops no field")
  void rolledBackTooLate() {
    for (int writes : List.of(0, 20)) { // it gets the command, or a snapshot
      for (Second.Order order : List.of(new Lend(), new Add(1, "dora"))) {
        startAgain(new Shelves(1, writes == 0 ? 1000 : 6, First::new));
        shop.add(1);
        shop.roll(Second::new, VOTERS);
        shop.cluster.crash("cyrene");
        shop.order(order);
        shop.add(1 + writes);
        shop.restart("cyrene", First::new);
        shop.pass(1500);
        assertThat(shop.warnings("cyrene")).contains("waits for its upgrade");
        assertThat(shop.nodes.get("cyrene").status().isReady()).isFalse();
        assertThat(shop.add(1).succeeded()).isTrue();
        shop.restart("cyrene", Second::new);
        assertThat(shop.states()).hasSize(1);
      }
    }
  }

  @Test
  @DisplayName("An old learner holds nothing up, and is not promoted before its upgrade")
  void oldLearner() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    shop.order(new Lend());
    Future<Configuration> added = shop.admin().add("delphi");
    shop.pass(2000);
    assertThat(shop.order(new Lend()).result()).isEqualTo(2);
    assertThat(added.isComplete()).isFalse();
    assertThat(shop.warnings("delphi")).contains("waits for its upgrade");
    shop.restart("delphi", Second::new);
    assertThat(shop.ended(added).result().voters()).contains("delphi");
    assertThat(shop.order(new Lend()).result()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12})
  @DisplayName("A new member of a release that the cluster never ran does not drop a field")
  void unknownOldLearner(int commands) {
    try (Shelves young = new Shelves(1, 5, Second::new)) {
      for (int i = 0; i < commands; i++) {
        young.order(new Second.Add(1, "ada"));
      }
      young.cluster.crash("delphi");
      young.cluster.loseDisk("delphi"); // or it would count as a release that removes the field
      young.restart("delphi", Shelves.First::new);
      Future<Configuration> added = young.admin().add("delphi");
      young.pass(2000);
      assertThat(added.isComplete()).isFalse();
      assertThat(young.warnings("delphi")).contains("waits for its upgrade", "donor");
      young.restart("delphi", Second::new);
      assertThat(young.ended(added).result().voters()).contains("delphi");
      assertThat(young.states()).containsExactly(young.state("delphi"));
    }
  }

  @Test
  @DisplayName("A release can also be rolled out by adding its members")
  void newLearner() {
    shop.add(12);
    shop.restart("delphi", Second::new);
    assertThat(shop.ended(shop.admin().add("delphi")).result().voters()).contains("delphi");
    assertThat(shop.state("delphi")).contains("\"books\":12");
  }

  @Test
  @DisplayName(
      "A state that an old voter cannot read stays out of snapshots, so that it catches up")
  void newState() {
    shop.add(10);
    shop.roll(
        () -> {
          Second signed = new Second();
          signed.sign = "open";
          return signed;
        },
        TWO);
    shop.cluster.crash("cyrene");
    shop.add(30);
    assertThat(shop.warnings("athens")).contains("cyrene cannot read", "sign");
    shop.restart("cyrene");
    shop.until(() -> shop.state("cyrene").contains("40"));
    shop.roll(Second::new, List.of("cyrene"));
    shop.until(() -> shop.nodes.get("athens").snapshots.last().index() > 40);
    assertThat(shop.warnings("athens")).doesNotContain("cannot read");
  }

  @Test
  @DisplayName("A field that a release has removed may still be sent; a removed command may not")
  void removed() {
    startAgain(new Shelves(1, 6, Second::new));
    shop.order(new Add(1, "dora"));
    for (String member : VOTERS) {
      shop.roll(Third::new, List.of(member));
      for (int i = 0; i < 7; i++) {
        assertThat(shop.order(new Add(1, "dora")).cause()).isNull();
      }
      assertThat(shop.order(new Lend()).cause()).hasMessageContaining(member);
    }
    assertThat(shop.states()).singleElement().asString().contains("22");
  }

  @Test
  @DisplayName("The refusal of a retry does not hide that the first attempt is applied")
  void retry() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    shop.lead("athens");
    shop.order(new Count());
    shop.cluster.crash("cyrene");
    long loss = shop.cluster.begin(new Fault.Loss(new Traffic("", "", "AppendEntriesReply"), 1));
    long before = shop.nodes.get("byzantium").log.lastIndex();
    Future<Integer> lent = RaftClient.of(Second.class, shop.client()).submit(new Lend());
    shop.until(() -> shop.nodes.get("byzantium").log.lastIndex() > before);
    shop.cluster.crash("athens");
    shop.restart("cyrene", First::new);
    shop.pass(2500); // byzantium leads, learns of the rollback, and gets the retry
    shop.cluster.end(loss);
    shop.restart("athens");
    assertThat(shop.ended(lent).result()).isEqualTo(1);
  }
}
