package dev.understudy.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.chaos.Sometimes;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import dev.understudy.testkit.MachineChaos.Answer;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seats are sold on designs of all kinds, and the test judges what the buyers were told. */
class AnswersChaosTest {
  private static final String ONCE = "no seat is sold twice";
  private static final Duration QUICK = Duration.ofMillis(300);

  record Buy(int seat) {}

  static class Seats implements StateMachine<Buy, Boolean, Set<Integer>> {
    Set<Integer> sold = new TreeSet<>();

    @Override
    public Boolean apply(Buy buy) {
      if (buy.seat() < 0) {
        throw new IllegalArgumentException("no such seat");
      }
      return sold.add(buy.seat());
    }

    @Override
    public Set<Integer> snapshot() {
      return sold;
    }

    @Override
    public void restore(Set<Integer> state) {
      sold = new TreeSet<>(state);
    }
  }

  static class Overbooking extends Seats {
    @Override
    public Boolean apply(Buy buy) {
      return super.apply(buy) || buy.seat() % 2 == 0;
    }
  }

  private static boolean isEachSoldOnce(List<Answer<Buy, Boolean>> answers) {
    List<Buy> sold = answers.stream()
        .filter(answer -> answer.outcome().equals(Outcome.ok(true)))
        .map(Answer::command)
        .toList();
    return Set.copyOf(sold).size() == sold.size();
  }

  private static MachineChaos<Buy, Boolean, Set<Integer>> selling(Supplier<Seats> machines) {
    return MachineChaos.of(machines, random -> new Buy(random.nextInt(20)))
        .answers(ONCE, AnswersChaosTest::isEachSoldOnce);
  }

  private static Blueprint raft(Mode mode, Duration timeout) {
    return Blueprint.of(mode, () -> new RaftNode(timeout)).fencedBy(FenceKind.EPOCH);
  }

  @Test
  @DisplayName(
      "ASYNC sells a seat twice, and that is reported before a command that is only forgotten")
  void asyncSellsTwice() {
    assertThatThrownBy(() -> selling(Seats::new).on(raft(Mode.ASYNC, QUICK)).run(20))
        .hasMessageStartingWith(ONCE)
        .hasMessageContainingAll("got ok(true), then Buy", "design is to blame");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A forgotten command still fails the test if no promise notices it")
  void forgottenAllTheSame() {
    assertThatThrownBy(() -> MachineChaos.of(Seats::new, random -> new Buy(random.nextInt(20)))
            .answers("anything goes", answers -> true)
            .on(raft(Mode.ASYNC, QUICK))
            .run(6))
        .hasMessageStartingWith("SM14");
  }

  @Test
  @DisplayName("A machine that sells twice by itself is caught everywhere, and no design is blamed")
  void machineSellsTwice() {
    for (var chaos :
        List.of(selling(Overbooking::new), selling(Overbooking::new).on(Blueprint.oneServer()))) {
      assertThatThrownBy(() -> chaos.run(3))
          .hasMessageStartingWith(ONCE)
          .hasMessageNotContaining("design is to blame");
    }
  }

  @Test
  @DisplayName("A promise can tell a refusal from an unknown outcome")
  void outcomes() {
    List<Answer<Buy, Boolean>> seen = new ArrayList<>();
    var answers = new Answers<Buy, Boolean>(
        Map.of("any", told -> seen.add(told.get(told.size() - 1))), new Sometimes());
    try (Cluster cluster =
        Blueprint.oneServer().replicating(Seats::new).start(Cluster.simulated(1), "a")) {
      var client = RaftClient.of(Seats.class, cluster.client("ann"));
      for (Buy buy : List.of(new Buy(-1), new Buy(1))) {
        Future<Boolean> answer = client.submit(buy);
        cluster.runUntil(answer::isComplete);
        answers.add(buy, answer, "");
        cluster.powerOff("a");
      }
    }
    assertThat(seen.get(0).outcome()).isInstanceOf(Outcome.Fail.class);
    assertThat(seen.get(1).outcome()).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  @DisplayName("One server runs with one member, and keeps what it has answered")
  void oneServer() {
    selling(Seats::new).on(Blueprint.oneServer()).run(5);
  }

  @Test
  @DisplayName("With an election or a lease of many seconds, even one seed gets answers")
  void longTimeouts() {
    selling(Seats::new).on(raft(Mode.QUORUM, Duration.ofSeconds(12))).run(1);
    Blueprint leased = Blueprint.of(Mode.QUORUM, () -> new BullyNode(QUICK))
        .fencedBy(FenceKind.LEASE)
        .withLease(Duration.ofSeconds(15));
    selling(Seats::new).on(leased).run(1);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Runs with a long timeout still go on after a failover, where ASYNC sells twice")
  void longTimeoutsFindIt() {
    Blueprint slow = Blueprint.of(Mode.ASYNC, () -> new BullyNode(Duration.ofSeconds(6)));
    assertThatThrownBy(() -> selling(Seats::new).on(slow).run(20)).hasMessageStartingWith(ONCE);
  }

  @Test
  @DisplayName("The runs of a design with the default times are not stretched")
  void usualPace() {
    Blueprint fenced = raft(Mode.QUORUM, QUICK).fencedBy(FenceKind.values());
    assertThat(Pace.of(fenced, List.of("a", "b", "c"), true).factor()).isOne();
  }

  @Test
  @DisplayName("Only a machine's own refusals are blamed on the commands")
  void provesNothing() {
    var refused = MachineChaos.of(Seats::new, random -> new Buy(-1));
    assertThatThrownBy(() -> refused.run(1)).hasMessageContaining("draw other commands");
    assertThatThrownBy(() -> refused.on(Blueprint.oneServer()).run(1))
        .hasMessageContaining("draw other commands");
    assertThatThrownBy(() -> Answers.checkAnyApplied(Map.of("no answer", 3L, "not sent", 1L)))
        .hasMessageContainingAll("has answered no command", "'no answer'");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A design that elects nobody, or cannot start, says so instead of telling a story")
  void unusableDesigns() {
    Blueprint tooSlow = raft(Mode.QUORUM, Duration.ofHours(1));
    assertThatThrownBy(() -> selling(Seats::new).on(tooSlow).run(1))
        .hasMessageContainingAll("no leader after 10 minutes", "shorter timeouts");
    Blueprint unused = raft(Mode.QUORUM, QUICK).withLeaseServer(length -> new BullyNode(length));
    assertThatThrownBy(() -> selling(Seats::new).on(unused).run(1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("add FenceKind.LEASE");
  }
}
