package dev.understudy.experiments.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.DrillReport;
import dev.understudy.checker.DrillRun;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.failover.drill.DrillJudge;
import dev.understudy.failover.drill.Losses;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.Victim;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicationDrillTest {
  private static final int SEEDS = Integer.getInteger("understudy.drill.seeds", 2);

  private static Stream<Arguments> drills() {
    return Stream.of(Mode.values())
        .flatMap(mode -> Stream.of(Failure.values())
            .flatMap(failure ->
                Stream.of(Victim.values()).map(victim -> Arguments.of(mode, failure, victim))));
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("drills")
  @DisplayName("Whichever replica fails in whichever way, the mode keeps its promise, and the"
      + " cluster recovers")
  void promisesHold(Mode mode, Failure failure, Victim victim) {
    DrillReport report = runs(new ReplicationDrill(mode, failure, victim), 1, SEEDS);
    assertThat(report.violations()).isEmpty();
    assertThat(report.notRecovered()).isZero();
    assertThat(report.runs()).hasSize(SEEDS).allMatch(run -> run.acknowledged() > 20);
    boolean mayLose = mode == Mode.ASYNC
        || mode == Mode.SEMI_SYNC && failure == Failure.PARTITION; // it goes on alone, and says so
    if (!mayLose || victim == Victim.FOLLOWER) {
      assertThat(report.lost()).isZero();
      assertThat(report.rpoMillis().max()).hasValue(0);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("R3 An asynchronous leader that fails loses acknowledged writes, and an isolated"
      + " one loses the most")
  void asyncLoses() {
    DrillReport crash = runs(new ReplicationDrill(Mode.ASYNC, Failure.CRASH), 1, 6);
    DrillReport partition = runs(new ReplicationDrill(Mode.ASYNC, Failure.PARTITION), 1, 6);
    assertThat(crash.runsWithLoss()).isBetween(1L, 5L);
    assertThat(crash.rpoMillis().max().getAsDouble()).isBetween(1.0, 100.0);
    assertThat(partition.runsWithLoss()).isBetween(1L, 5L);
    assertThat(partition.rpoMillis().max().getAsDouble()).isGreaterThan(1000);
    assertThat(partition.lost()).isGreaterThan(10 * crash.lost());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "RTO is about the three seconds that the operator needs; the loss of a follower costs nothing")
  void recoveryTime() {
    var leader = runs(new ReplicationDrill(Mode.QUORUM, Failure.CRASH), 1, 3).rtoMillis();
    assertThat(leader.values()).hasSize(3).allMatch(millis -> millis > 1800 && millis < 15_000);
    var follower = runs(new ReplicationDrill(Mode.QUORUM, Failure.CRASH, Victim.FOLLOWER), 1, 5)
        .rtoMillis();
    assertThat(follower.max().getAsDouble()).isLessThan(300);
  }

  private static final class Asleep extends Operator {
    @Override
    public Future<String> promoteAfter(Duration reaction) {
      return Future.succeededFuture("nobody");
    }
  }

  @Test
  @DisplayName("A cluster that never recovers is reported as such, and has no RTO")
  void neverRecovers() {
    var drill = new ReplicationDrill(
        Mode.QUORUM, Failure.CRASH, Victim.LEADER, () -> new Replica(Mode.QUORUM), Asleep::new);
    DrillRun run = drill.play(1).run(); // in which the leader is not restarted
    assertThat(run.isRecovered()).isFalse();
    assertThat(run.rto()).isEmpty();
    assertThat(run.violations()).containsExactly("seed 1: L the cluster did not recover");
    assertThat(run.acknowledged()).isPositive();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Losses that are normal for asynchronous replication are a broken promise for a quorum")
  void asyncIsNoQuorum() {
    DrillReport report = runs(
        new ReplicationDrill(
            Mode.QUORUM,
            Failure.CRASH,
            Victim.LEADER,
            () -> new Replica(Mode.ASYNC),
            Operator::new),
        3,
        2);
    List<DrillRun> lossy = report.runs().stream().filter(run -> run.lost() > 0).toList();
    assertThat(lossy)
        .isNotEmpty()
        .allSatisfy(run -> assertThat(run.violations().toString())
            .contains(
                "R1 " + run.lost() + " of " + run.acknowledged() + " acknowledged writes are gone")
            .contains("is not linearizable"));
  }

  @Test
  @DisplayName("R3 A loss that the replicas' records do not explain is a broken promise, and so"
      + " is a smaller loss")
  void unexplainedLoss() {
    ReplicationDrill drill = new ReplicationDrill(Mode.ASYNC, Failure.PARTITION);
    DrillRun lossy = LongStream.rangeClosed(3, 20)
        .mapToObj(seed -> drill.play(seed).run())
        .filter(run -> run.lost() > 1)
        .findFirst()
        .orElseThrow();
    Trace trace = drill.play(lossy.seed()).trace();
    assertThat(DrillJudge.judgedByLoss(lossy, trace).violations()).isEmpty();
    assertThat(DrillJudge.judge(Mode.SEMI_SYNC, trace).violations())
        .as("semi-sync must report that it continues alone")
        .anyMatch(broken -> broken.contains("R1 what was acknowledged with a follower is gone"));
    List<String> lost = lossy.lostKeys();
    List<String> more = new ArrayList<>(lost);
    more.add("toy");
    for (List<String> wrong : List.of(more, lost.subList(1, lost.size()), List.<String>of())) {
      DrillRun other = new DrillRun(
          lossy.seed(),
          lossy.acknowledged(),
          wrong,
          lossy.setAside(),
          lossy.rpo(),
          lossy.rto(),
          lossy.simulated(),
          List.of());
      assertThat(DrillJudge.judgedByLoss(other, trace).violations())
          .singleElement()
          .asString()
          .startsWith("seed " + lossy.seed() + ": R3 clients lost " + wrong);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The log that is rebuilt from a trace equals that of the replica, also after it was truncated")
  void logFromTrace() {
    boolean isCut = false;
    for (long seed = 3; seed <= 5; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        new ReplicationDrill(Mode.ASYNC, Failure.PARTITION).new Stage(cluster, seed).play();
        Trace trace = cluster.trace();
        isCut |= trace.text().contains("cuts its entries");
        for (String member : cluster.members()) {
          assertThat(Losses.log(trace, member))
              .as(member + ", seed " + seed)
              .isEqualTo(cluster.state(member, Replica.State.class).log());
        }
      }
    }
    assertThat(isCut).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Failure.class)
  @DisplayName("M1 The same seed gives the same run, another one does not")
  void deterministic(Failure failure) {
    ReplicationDrill drill = new ReplicationDrill(Mode.QUORUM, failure);
    long hash = drill.play(5).trace().hash();
    assertThat(drill.play(5).trace().hash()).isEqualTo(hash);
    assertThat(drill.play(6).trace().hash()).isNotEqualTo(hash);
  }

  private static DrillReport runs(ReplicationDrill drill, long firstSeed, int count) {
    return new DrillReport(LongStream.range(firstSeed, firstSeed + count)
        .mapToObj(seed -> drill.play(seed).run())
        .toList());
  }
}
