package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.LastEvents;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulationFailure;
import dev.understudy.zoo.replica.AcknowledgesAlone;
import dev.understudy.zoo.replica.AdmitsWhoIsBehind;
import dev.understudy.zoo.replica.CommitsEarlierEpochs;
import dev.understudy.zoo.replica.KeepsTheSetToItself;
import dev.understudy.zoo.replica.PromotesOutOfSync;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicationBrokenTwinTest {
  enum SyncTwin {
    ADMITS_WHO_IS_BEHIND(AdmitsWhoIsBehind::new, Operator::new),
    KEEPS_THE_SET_TO_ITSELF(KeepsTheSetToItself::new, Operator::new),
    PROMOTES_OUT_OF_SYNC(() -> new Replica(Mode.SYNC), PromotesOutOfSync::new);

    private final Supplier<Replica> replica;
    private final Supplier<Operator> operator;

    SyncTwin(Supplier<Replica> replica, Supplier<Operator> operator) {
      this.replica = replica;
      this.operator = operator;
    }
  }

  @ParameterizedTest
  @EnumSource(SyncTwin.class)
  @DisplayName("R1 A mistake about the in-sync set loses what its last member acknowledged")
  void alone(SyncTwin twin) {
    assertThat(LongStream.rangeClosed(1, 150))
        .anyMatch(seed -> losesWithTheLastInSync(seed, twin.replica, twin.operator.get()));
  }

  @Tag("thorough")
  @Test
  @DisplayName("R1 Without such a mistake nothing is lost when the last in-sync member crashes")
  void noneLostAlone() {
    assertThat(LongStream.rangeClosed(1, 60))
        .noneMatch(
            seed -> losesWithTheLastInSync(seed, () -> new Replica(Mode.SYNC), new Operator()));
  }

  /**
   * First cyrene is removed from the in-sync set. Then byzantium does not answer while cyrene
   * returns, so for a moment only athens is in sync. It crashes at about that time, sometimes again
   * just after its restart, and the two others could be promoted.
   */
  private static boolean losesWithTheLastInSync(
      long seed, Supplier<Replica> replica, Operator operator) {
    RandomStream random = new RandomStream(seed, "story");
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.keep(Keep.HASH);
      cluster.start(replica, "athens", "byzantium", "cyrene");
      cluster.network().latency("athens", "cyrene", ofMillis(5), ofMillis(25));
      cluster.join("operator", operator);
      Client alice = cluster.client("alice");
      cluster.await(alice.put("toy", "here"));
      cluster.isolate("cyrene");
      cluster.await(operator.promoteAfter(Duration.ZERO));
      cluster.await(alice.put("toy", "still here"));
      cluster.heal();
      cluster.isolate("byzantium");
      cluster.await(operator.promoteAfter(Duration.ZERO));
      Client bob = cluster.client("bob");
      List<Future<Outcome<String>>> writes =
          IntStream.range(0, 40).mapToObj(i -> bob.put("toy/" + i, "here")).toList();
      cluster.runFor(random.nextDuration(Duration.ZERO, ofMillis(60)));
      cluster.crash("athens");
      if (random.chance(0.5)) {
        cluster.restart("athens");
        cluster.runFor(random.nextDuration(ofMillis(5), ofMillis(60)));
        cluster.crash("athens");
      }
      cluster.heal();
      Future<String> promoted = operator.promoteAfter(Duration.ZERO);
      cluster.runFor(Duration.ofSeconds(2));
      cluster.restart("athens");
      String leader = cluster.await(promoted);
      cluster.await(writes.get(39));
      Map<String, String> content = cluster.state(leader, Replica.State.class).content();
      return IntStream.range(0, 40)
          .filter(i -> writes.get(i).result().isOk())
          .anyMatch(i -> !content.containsKey("toy/" + i));
    } catch (SimulationFailure failure) {
      assertThat(failure).hasMessageContaining("R1");
      return true;
    }
  }

  @Test
  @DisplayName(
      "The error for a broken invariant contains its text, the seed, the time and the last events")
  void failureText() {
    Scenario lost = new Scenario("lost", "A leader that acknowledges alone", cluster -> {
      cluster.start(AcknowledgesAlone::new, "athens", "byzantium", "cyrene");
      Operator operator = cluster.join("operator", new Operator());
      Client alice = cluster.client("alice");
      cluster.partition("athens alice", "byzantium cyrene operator");
      cluster.await(alice.put("toy", "here"));
      cluster.await(operator.promoteAfter(Duration.ofMillis(100)));
      cluster.heal();
      try {
        cluster.runFor(Duration.ofSeconds(1));
      } catch (SimulationFailure failure) {
        assertThat(failure.getSuppressed()[0])
            .isInstanceOf(LastEvents.class)
            .hasMessageContaining("byzantium");
        throw failure;
      }
      return new Scenario.Verdict(true, "nothing");
    });
    assertThat(lost.run(7).verdict().seen())
        .contains("R1 an acknowledged write is never lost")
        .contains(
            "athens would have to delete entry 2, although its log is committed up to entry 2")
        .contains("[seed 7, virtual time ");
  }

  /** Sends one entry per message, so an entry can arrive without the next one. */
  private static final class EntryByEntry extends Replica {
    EntryByEntry() {
      super(Mode.QUORUM);
    }

    @Override
    protected int mostEntriesPerAppend() {
      return 1;
    }
  }

  @Test
  @DisplayName("Z1 A leader that commits an entry of an earlier epoch by counting its copies may"
      + " lose it (Raft, figure 8)")
  void figureEight() {
    assertThat(LongStream.rangeClosed(1, 100))
        .anyMatch(seed -> losesInFigureEight(seed, CommitsEarlierEpochs::new))
        .noneMatch(seed -> losesInFigureEight(seed, EntryByEntry::new));
  }

  /**
   * Only athens has an entry of epoch 1, and only byzantium one of epoch 2. Athens leads again and
   * replicates its entry to cyrene. Both crash when athens has committed it, and byzantium returns.
   */
  private static boolean losesInFigureEight(long seed, Supplier<Replica> replica) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.start(replica, "athens", "byzantium", "cyrene");
      Operator operator = cluster.join("operator", new Operator());
      Client alice = cluster.client("alice");
      cluster.partition("athens alice", "byzantium cyrene operator");
      cluster.cut("byzantium", "cyrene");
      alice.put("toy", "here");
      assertThat(cluster.await(operator.promoteAfter(Duration.ofMillis(20))))
          .isEqualTo("byzantium");
      cluster.runFor(Duration.ofMillis(20));
      cluster.crash("byzantium");
      cluster.heal();
      assertThat(cluster.await(operator.promoteAfter(Duration.ofMillis(20)))).isEqualTo("athens");
      while (cluster.state("athens", Replica.State.class).committed() < 2) {
        cluster.runFor(Duration.ofNanos(100_000));
      }
      cluster.crash("athens");
      cluster.crash("cyrene");
      cluster.restart("byzantium");
      cluster.restart("cyrene");
      String leader = cluster.await(operator.promoteAfter(Duration.ofMillis(20)));
      cluster.runFor(Duration.ofSeconds(1));
      return !cluster.state(leader, Replica.State.class).content().containsKey("toy");
    }
  }
}
