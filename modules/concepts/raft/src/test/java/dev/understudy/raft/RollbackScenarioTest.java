package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.TypeRules;
import dev.understudy.raft.Shelves.First;
import dev.understudy.raft.Shelves.Second;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"SameNameButDifferent", "UnusedVariable"
}) // releases share names; rules are found by type
class RollbackScenarioTest {
  /** Says that the additions of the second release are meant to go. */
  private static final class Third implements StateMachine<Third.Order, Integer, First.Shelf> {
    sealed interface Order {}

    record Add(int books) implements Order {}

    static final TypeRules TYPES = TypeRules.defaults()
        .dropping(Add.class, "donor")
        .dropping(Order.class, "Lend")
        .dropping(Order.class, "Count")
        .dropping(First.Shelf.class, "donor")
        .dropping(First.Shelf.class, "lent")
        .dropping(First.Shelf.class, "sign");

    private final First first = new First();

    @Override
    public Integer apply(Order order) {
      return first.apply(new First.Add(((Add) order).books()));
    }

    @Override
    public First.Shelf snapshot() {
      return first.snapshot();
    }

    @Override
    public void restore(First.Shelf shelf) {
      first.restore(shelf);
    }
  }

  /** The commands of the first release, which fill a new field. Its result is of another type. */
  private static final class Noting implements StateMachine<First.Add, String, Noting.Shelf> {
    record Shelf(int books, int last) {}

    private Shelf shelf = new Shelf(0, 0);

    @Override
    public String apply(First.Add add) {
      shelf = new Shelf(shelf.books() + add.books(), add.books());
      return "thanks";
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

  /** Says that its snapshot is immutable, and forgets the copy. */
  private static final class Live implements StateMachine<First.Add, Integer, Live.Shelf> {
    record Shelf(Map<String, Integer> counts) {}

    private Map<String, Integer> counts = new TreeMap<>();

    @Override
    public Integer apply(First.Add add) {
      return counts.merge("books", add.books(), Integer::sum);
    }

    @Override
    public boolean isSnapshotImmutable() {
      return true;
    }

    @Override
    public Shelf snapshot() {
      return new Shelf(counts);
    }

    @Override
    public void restore(Shelf state) {
      counts = new TreeMap<>(state.counts());
    }
  }

  @AutoClose
  private Shelves shop = new Shelves(1, 1000, First::new);

  private Future<Long> snapshot(String member) {
    return shop.ended(shop.nodes.get(member).snapshot());
  }

  private void startAgain(Shelves other) {
    shop.close();
    shop = other;
  }

  private void donate() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    assertThat(shop.order(new Second.Add(1, "dora")).result()).isEqualTo(2);
    shop.pass(200);
  }

  @Test
  @DisplayName("A rollback that would lose a value is refused, and names the way out")
  void refused() {
    donate();
    for (String place : List.of("the command", "a snapshot")) {
      assertThatThrownBy(() -> shop.restart("cyrene", First::new))
          .hasMessageContainingAll(
              place, "start the member with the newer release", "dropping(", "donor");
      shop.cluster.crash("cyrene");
      shop.roll(Second::new, List.of("cyrene"));
      assertThat(shop.state("cyrene")).contains("dora");
      assertThat(snapshot("cyrene").succeeded()).isTrue();
    }
  }

  @Test
  @DisplayName(
      "A field that a rule lets go raises no alarm, and is dropped only once every voter runs that release")
  void dropped() {
    donate();
    for (String member : List.of("athens", "byzantium")) {
      shop.roll(Third::new, List.of(member));
      assertThat(shop.warnings(member)).doesNotContain("donor");
      assertThat(snapshot(member).cause())
          .hasMessageContainingAll("would drop", "upgrade every voter");
    }
    shop.lead("athens");
    assertThat(
            shop.cluster.await(RaftBackup.take(shop.client(), Group.CREDENTIAL)).voters())
        .isEqualTo(VOTERS);
    shop.roll(Second::new, List.of("athens"));
    assertThat(shop.state("athens")).contains("dora");
    shop.roll(Third::new, VOTERS);
    assertThat(snapshot("athens").succeeded()).isTrue();
    shop.pass(100);
    assertThat(shop.warnings("athens")).doesNotContain("snapshot");
    assertThatThrownBy(() -> shop.restart("athens", Second::new))
        .hasMessageContainingAll("dropped the values", "Shelf.donor");
  }

  @Test
  @DisplayName("Removing the last voter of the old release ends the wait")
  void lastVoterRemoved() {
    donate();
    shop.roll(Third::new, List.of("athens", "byzantium"));
    assertThat(shop.ended(shop.admin().remove("cyrene")).succeeded()).isTrue();
    shop.pass(500);
    assertThat(snapshot("athens").succeeded()).isTrue();
    assertThat(shop.nodes.get("athens").releases.committed().settled()).hasSize(3);
  }

  @Test
  @DisplayName("A release that was tried and taken back can be tried again")
  void triedAgain() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    shop.roll(First::new, VOTERS);
    VOTERS.forEach(member -> assertThat(snapshot(member).succeeded()).isTrue());
    shop.roll(Second::new, VOTERS);
    assertThat(shop.order(new Second.Lend()).result()).isEqualTo(1);
  }

  @Test
  @DisplayName("After a rollback the log is kept, if its commands may have filled a new field")
  void keptInLog() {
    shop.add(1);
    shop.roll(Noting::new, VOTERS);
    assertThat(shop.add(1).cause())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("was applied, but this client cannot read its result");
    shop.roll(First::new, VOTERS);
    assertThat(snapshot("athens").cause())
        .hasMessageContainingAll("Shelf.last", "TypeRules.dropping");
    shop.roll(Noting::new, VOTERS);
    assertThat(shop.states()).containsExactly("{\"books\":2,\"last\":1}");
  }

  @Test
  @DisplayName("A rollback keeps its log also if the newer release has new commands")
  void keptForNewCommands() {
    shop.add(1);
    shop.roll(Second::new, VOTERS);
    shop.add(1);
    shop.roll(First::new, VOTERS);
    assertThat(shop.nodes.get("athens").captures.takeNow(List.of()).cause())
        .hasMessageContaining("this is a rollback");
  }

  @Test
  @Tag("thorough")
  @DisplayName("What a rollback holds back reaches a new member and a backup")
  void heldBack() {
    for (boolean hasSnapshot : List.of(false, true)) {
      startAgain(new Shelves(1, 1000, First::new));
      shop.add(1);
      VOTERS.stream().filter(any -> hasSnapshot).forEach(this::snapshot);
      shop.roll(Noting::new, VOTERS);
      shop.add(1);
      shop.roll(First::new, VOTERS);
      assertThat(shop.ended(shop.admin().add("delphi")).succeeded()).isTrue();
      RaftBackup backup = shop.cluster.await(RaftBackup.take(shop.client(), Group.CREDENTIAL));
      shop.roll(Noting::new, List.of("delphi"));
      assertThat(shop.state("delphi")).isEqualTo("{\"books\":2,\"last\":1}");
      assertThat(backup.unconfirmed()).isEmpty();
      try (Cluster restored = Cluster.simulated(2)) {
        Noting machine = new Noting();
        Queue<Node> starts = new ArrayDeque<>(List.of(
            new BackupScenarioTest.Writer(backup.journalFor(List.of("oslo"))),
            new RaftServer(machine)));
        restored.start(starts::remove, "oslo");
        restored.runFor(Duration.ofSeconds(1));
        restored.crash("oslo");
        restored.restart("oslo");
        restored.runFor(Duration.ofSeconds(5));
        assertThat(machine.snapshot()).isEqualTo(new Noting.Shelf(2, 1));
      }
    }
  }

  @Test
  @DisplayName("A type that changes without a rule is refused, although no snapshot has it yet")
  void retyped() {
    startAgain(new Shelves(1, 1000, Live::new));
    shop.add(1);
    shop.pass(200);
    assertThatThrownBy(() -> shop.restart("cyrene", First::new))
        .hasMessageContainingAll("Shelf has lost counts", "TypeRules.upgrade");
  }

  @Test
  @DisplayName("A live collection that is declared immutable is written at once, with a warning")
  void liveCollection() {
    startAgain(new Shelves(1, 1000, Live::new));
    shop.add(1);
    assertThat(snapshot("athens").succeeded()).isTrue();
    shop.pass(100);
    assertThat(shop.warnings("athens")).contains("isSnapshotImmutable", "return a copy");
    assertThat(shop.nodes.get("athens").machine.canFreeze()).isFalse();
  }
}
