package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.SemiSync;
import dev.understudy.zoo.replica.chaos.ReplicaSubject;
import dev.understudy.zoo.replica.chaos.ShortLogged;
import dev.understudy.zoo.replica.chaos.Sweep;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicationChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 40);

  /**
   * Within 200 seeds from here, everything that each mode hopes for happens; lost writes are the
   * rarest.
   */
  private static final long FIRST_SEED = 251;

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(Mode.class)
  @DisplayName("M3 Under all faults that the mode covers, none of its promises is broken, and"
      + " afterwards a majority works again")
  void promisesHold(Mode mode) {
    assertThat(Sweep.problems(new ReplicaSubject(mode), FIRST_SEED, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(names = {"QUORUM", "SYNC"})
  @Tag("exhaustive")
  @DisplayName("M3 The same holds if a leader syncs while its followers do")
  void withParallelSync(Mode mode) {
    ReplicaSubject subject = new ReplicaSubject(
        "replication-parallel-sync",
        mode,
        () -> new ShortLogged(mode, SemiSync.DEFAULT).withParallelSync(),
        Operator::new);
    assertThat(Sweep.problems(subject, FIRST_SEED, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUORUM", "SYNC"})
  @Tag("thorough")
  @DisplayName("M3 The same holds if such a leader gets a new epoch itself after a restart")
  void withSuccession(Mode mode) {
    ReplicaSubject subject = new ReplicaSubject(
        "replication-succession",
        mode,
        () -> new ShortLogged(mode, SemiSync.DEFAULT).withParallelSyncAndSuccession(),
        Operator::new);
    assertThat(Sweep.problems(subject, FIRST_SEED, SEEDS)).isEmpty();
  }
}
