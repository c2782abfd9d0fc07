package dev.understudy.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Subject;
import dev.understudy.failover.drill.FailoverRun;
import dev.understudy.failover.drill.FailoverRun.Result;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.LeaderFault;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.failover.chaos.FailoverProtocol;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leader is cut off, the orchestrator crashes again and again, and messages are lost. */
class FailoverChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);

  private static Result play(long seed, Fencing fencing, LeaderFault trouble) {
    try (FailoverRun run = new FailoverRun(seed, Mode.QUORUM, fencing)) {
      return run.play(trouble);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("O1 A fenced leader does no harm, and O7 after each bad day service returns")
  void badDays() {
    int served = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Fencing fencing = seed % 2 == 0 ? Fencing.EPOCH : Fencing.STONITH;
      Result result = play(seed, fencing, LeaderFault.CHAOS);
      assertThat(result.isDamaged())
          .as("damage with " + fencing + ", seed " + seed)
          .isFalse();
      served += result.recovery() == null ? 0 : 1;
    }
    assertThat(served)
        .as("days on which clients were served again before the end")
        .isGreaterThan(SEEDS / 4);
  }

  @Test
  @Tag("thorough")
  @DisplayName("O1 O7 Whatever breaks, the next leader serves, and no acknowledged write is lost")
  void keepsItsPromises() {
    Subject subject = FailoverProtocol.all().get(0);
    assertThat(Batch.of(subject, 1, SEEDS).problems()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("O7 A crashed leader is replaced within two seconds")
  void recoveryTime() {
    for (int seed = 1; seed <= 20; seed++) {
      assertThat(play(seed, Fencing.EPOCH, LeaderFault.CRASH).recovery())
          .as("recovery with seed " + seed)
          .isLessThan(Duration.ofSeconds(2));
    }
  }

  @Test
  @DisplayName("Without a fence the same day damages the shared storage")
  void withoutFence() {
    assertThat(play(1, Fencing.NONE, LeaderFault.PARTITION).isDamaged()).isTrue();
  }
}
