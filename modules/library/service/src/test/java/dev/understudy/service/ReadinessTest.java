package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Position;
import dev.understudy.sim.World;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReadinessTest {

  @AutoClose
  private final World world = World.fromSeed(1);

  private final Promise<Position> read = Promise.promise();
  private LogStatus log = log(true, 7);
  private final Readiness readiness =
      new Readiness(world.vertx(), read::future, () -> Future.succeededFuture(Optional.of(log)));

  private static LogStatus log(boolean votes, long applied) {
    return new LogStatus(votes, applied, applied, Position.NONE);
  }

  @Test
  @DisplayName("A member that reaches no majority is not ready, whatever it believes")
  void noMajority() {
    assertThat(answer()).contains("no leader");
  }

  @Test
  @DisplayName("A member is ready only when it has applied what the cluster has")
  void behind() {
    read.complete(new Position(1, 9));
    assertThat(answer()).contains("7 of 9");
    world.vertx().setTimer(500, later -> log = log(true, 9));
    assertThat(answer()).isEqualTo("ready");
  }

  @Test
  @DisplayName("A learner is not ready: the cluster could not afford to lose a voter for it")
  void learner() {
    read.complete(new Position(1, 7));
    log = log(false, 7);
    assertThat(answer()).contains("does not vote");
  }

  private String answer() {
    return world.await(readiness.check().map("ready").otherwise(Throwable::getMessage));
  }
}
