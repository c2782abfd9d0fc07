package dev.understudy.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A theatre on blueprints. Most of its commands change nothing, which makes a loss hard to find. */
class DesignChaosTest {
  record Book(int seat) {
    static Book draw(RandomGenerator random) {
      return new Book(random.nextInt(-6, 3));
    }
  }

  static class Theatre implements StateMachine<Book, Integer, List<Integer>> {
    List<Integer> taken = new ArrayList<>();

    @Override
    public Integer apply(Book book) {
      if (taken.contains(book.seat())) {
        throw new IllegalStateException("taken");
      } else if (!isReadOnly(book)) {
        taken.add(book.seat());
      }
      return taken.size();
    }

    @Override
    public boolean isReadOnly(Book book) {
      return book.seat() < 0;
    }

    @Override
    public List<Integer> snapshot() {
      return taken;
    }

    @Override
    public void restore(List<Integer> state) {
      taken = new ArrayList<>(state);
    }
  }

  private static Blueprint design(Mode mode, boolean isRaft, long millis, FenceKind fence) {
    Duration timeout = Duration.ofMillis(millis);
    return Blueprint.of(mode, () -> isRaft ? new RaftNode(timeout) : new BullyNode(timeout))
        .fencedBy(fence);
  }

  private static MachineChaos<Book, Integer, List<Integer>> theatre() {
    return MachineChaos.of(Theatre::new, Book::draw);
  }

  @ParameterizedTest
  @CsvSource({"QUORUM, false, STONITH", "QUORUM, true, LEASE", "SYNC, false, EPOCH"})
  @DisplayName("With QUORUM or SYNC nothing is forgotten")
  void keeps(Mode mode, boolean isRaft, FenceKind fence) {
    theatre()
        .on(design(mode, isRaft, 300, fence))
        .run(Integer.getInteger("understudy.chaos.seeds", 5));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"false, 300, EPOCH", "false, 1000, STONITH"})
  @DisplayName("With ASYNC a short story blames the design")
  void forgets(boolean isRaft, long millis, FenceKind fence) {
    Throwable failure = catchThrowable(
        () -> theatre().on(design(Mode.ASYNC, isRaft, millis, fence)).run(50));
    assertThat(failure)
        .hasMessageContainingAll(
            "SM14", "was acknowledged at", "and then forgotten", "ASYNC replication of Theatre");
    assertThat(failure.getMessage().lines()).hasSizeLessThan(10);
  }

  @Test
  @Tag("thorough")
  @DisplayName("So it does however slow the election is")
  void forgetsSlowly() {
    forgets(true, 3000, FenceKind.LEASE);
  }

  @Test
  @DisplayName(
      "A replaced leader that answers a read from its old state is blamed on the design too")
  void staleAnswer() {
    Blueprint async = design(Mode.ASYNC, false, 300, FenceKind.EPOCH).replicating(Theatre::new);
    var onRaft = new MachineSubject<>(Theatre::new, Book::draw, Map.of(), Map.of(), null);
    try (Cluster cluster = Cluster.simulated(1)) {
      Subject.Play play = new DesignSubject<>(onRaft, Theatre::new, Map.of(), async, Pace.USUAL)
          .start(cluster, List.of("a", "b", "c"), new Sometimes());
      cluster.runFor(Duration.ofSeconds(2));
      cluster.partition("c", "a b alice storage");
      play.act(new DesignSubject.Submit("{\"seat\":1}"));
      cluster.runFor(Duration.ofSeconds(5));
      cluster.partition("c alice", "a b storage");
      play.act(new DesignSubject.Submit("{\"seat\":-1}"));
      cluster.runFor(Duration.ofSeconds(5));
      cluster.heal();
      assertThatThrownBy(() -> play.judge(List.of("a", "b", "c")))
          .hasMessageContainingAll("SM15", "got 0", "instead of 1", "design is to blame");
    }
  }

  @Test
  @DisplayName("A mistake of the machine is still blamed on the machine")
  void machineToBlame() {
    class Forgetful extends Theatre {
      @Override
      public void restore(List<Integer> state) {}
    }
    Blueprint quorum = design(Mode.QUORUM, false, 300, FenceKind.EPOCH);
    assertThatThrownBy(
            () -> MachineChaos.of(Forgetful::new, Book::draw).on(quorum).run(5))
        .hasMessageContaining("SM5")
        .hasMessageNotContaining("design is to blame");
    assertThatThrownBy(() -> theatre().always("empty", List::isEmpty).on(quorum).run(5))
        .hasMessageContaining("empty");
  }

  @Tag("thorough")
  @Test
  @DisplayName("A design whose failover is out of reach passes only if that check is waived")
  void noFailover() {
    Blueprint slow = Blueprint.of(Mode.ASYNC, () -> new BullyNode(Duration.ofMinutes(11)));
    assertThatThrownBy(() -> theatre().on(slow).run(3))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("unknown", ".waiving(MachineChaos.Check.FAILOVER)");
    theatre().on(slow).waiving(MachineChaos.Check.FAILOVER).run(3);
    theatre().on(Blueprint.oneServer()).run(3);
  }

  @Test
  @DisplayName("However few seeds are asked for, some run has a failover")
  void furtherSeeds() {
    List<Integer> answered = new ArrayList<>();
    theatre().answers("counts", told -> answered.add(told.size())).run(1);
    int withFailover = answered.size();
    answered.clear();
    theatre()
        .answers("counts", told -> answered.add(told.size()))
        .waiving(MachineChaos.Check.FAILOVER)
        .run(1);
    assertThat(answered).hasSizeLessThan(withFailover);
  }

  @Test
  @DisplayName("A design has no releases")
  void noUpgrades() {
    Blueprint quorum = design(Mode.QUORUM, false, 300, FenceKind.EPOCH);
    assertThatThrownBy(() -> theatre().on(quorum).upgradingTo(Theatre::new, Book::draw))
        .hasMessageContaining("RaftServer");
    assertThatThrownBy(() -> theatre().upgradingTo(Theatre::new, Book::draw).on(quorum))
        .hasMessageContaining("RaftServer");
  }
}
