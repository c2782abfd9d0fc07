package dev.understudy.failover.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.DrillRun;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.FailoverDrill.Played;
import dev.understudy.replication.Failure;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Victim;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FailoverDrillTest {
  private static Played play(long seed, Plan plan, Failure failure, Victim victim) {
    return new FailoverDrill(new AutomaticFailover(plan), failure, victim).play(seed);
  }

  private static Plan plan(Mode mode, Fencing fencing, Detection detection) {
    return new Plan(mode, fencing, detection, Rerouting.LOAD_BALANCER, Duration.ZERO);
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(Mode.class)
  @DisplayName("Whatever happens to the leader, the mode keeps its promise, and the phases add up")
  void keepsPromises(Mode mode) {
    for (Failure failure : Failure.values()) {
      FailoverDrill drill = new FailoverDrill(
          new AutomaticFailover(new Plan(mode, Fencing.EPOCH)), failure, Victim.LEADER);
      for (int seed = 1; seed <= 3; seed++) {
        Played played = drill.play(seed);
        DrillRun run = played.run();
        assertThat(run.violations()).as(mode + ", " + failure).isEmpty();
        assertThat(played.phases().stream().reduce(Duration.ZERO, Duration::plus))
            .isEqualTo(run.rto().orElseThrow());
        assertThat(drill.hasWaitedForMember(played)).isEqualTo(mode == Mode.SYNC);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Victim.class)
  @Tag("thorough")
  @DisplayName("With sync replication the outage is a wait for the member, and no other phase")
  void syncWaitsForTheMember(Victim victim) {
    Plan plan = new Plan(Mode.SYNC, Fencing.EPOCH);
    Played played = play(1, plan, Failure.CRASH, victim);
    int wait = new AutomaticFailover(plan).phases().indexOf(FailoverDrill.WAIT_FOR_MEMBER);
    assertThat(played.phases().get(wait))
        .isBetween(Duration.ofSeconds(59), played.run().rto().orElseThrow());
  }

  @Test
  @DisplayName("With a time-out of ten seconds the outage is mostly detection")
  void detectionDominates() {
    Plan plan = plan(Mode.QUORUM, Fencing.EPOCH, Detection.TIMEOUT);
    Played played = play(1, plan, Failure.CRASH, Victim.LEADER);
    assertThat(played.run().rto().orElseThrow())
        .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(17));
    assertThat(played.phases().get(0)).isGreaterThan(Duration.ofSeconds(8));
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(Failure.class)
  @DisplayName("Q3 Of two machines the survivor takes over only if a witness votes for it")
  void witness(Failure failure) {
    Duration soon = Duration.ofSeconds(5);
    Plan with = plan(Mode.ASYNC, Fencing.WITNESS, Detection.QUICK);
    assertThat(play(1, with, failure, Victim.LEADER).run().rto().orElseThrow()).isLessThan(soon);
    Plan without = plan(Mode.ASYNC, Fencing.NO_WITNESS, Detection.QUICK);
    assertThat(play(1, without, failure, Victim.LEADER).run().rto().orElseThrow())
        .isGreaterThan(Duration.ofSeconds(60)); // when the first machine is back
  }

  @Test
  @Tag("thorough")
  @DisplayName("A cut-off leader keeps a client until the others have been served by the next one")
  void splitBrain() {
    Plan plan = new Plan(Mode.ASYNC, Fencing.EPOCH);
    DrillRun run = play(1, plan, Failure.PARTITION, Victim.LEADER).run();
    assertThat(run.violations()).isEmpty();
    assertThat(run.lostKeys()).anyMatch(key -> key.startsWith("alice/"));
    assertThat(run.rpo()).isGreaterThan(run.rto().orElseThrow());
  }

  @Test
  @DisplayName("A machine that is switched off after the fault has ended is switched on again")
  void lateSwitch() {
    AutomaticFailover protocol = new AutomaticFailover(new Plan(Mode.SYNC, Fencing.STONITH));
    FailoverDrill drill = new FailoverDrill(protocol, Failure.PAUSE, Victim.LEADER)
        .withFaultTime(Duration.ofMillis(800));
    assertThat(drill.play(1).run().violations()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Without a fence a cut-off leader writes over the checkpoints of the next one")
  void withoutFence() {
    Plan plan = plan(Mode.QUORUM, Fencing.NONE, Detection.QUICK);
    assertThat(play(1, plan, Failure.PARTITION, Victim.LEADER).run().violations())
        .anyMatch(violation -> violation.contains("O1 the shared storage took"));
  }
}
