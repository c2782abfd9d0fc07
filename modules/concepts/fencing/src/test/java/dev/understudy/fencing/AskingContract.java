package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All fences are asked in the same way, in every world. */
abstract class AskingContract {
  static final Duration DELAY = Duration.ofMillis(50);
  static final Stop STOP = new Stop("athens", 2);
  private static final Duration LIMIT = Duration.ofSeconds(50);

  private static final class Failover extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Stopped.class);
    }

    Future<Stopped> order(String fence, Stop stop, Duration timeout) {
      return ask(fence, stop, timeout, Stopped.class);
    }
  }

  @AutoClose
  Cluster cluster;

  private final Failover failover = new Failover();
  private final List<String> off = new CopyOnWriteArrayList<>();

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster()
        .attach(FencedStorage::new, "storage")
        .attach(() -> new PowerSwitch(DELAY, off::add), "power")
        .attach(() -> PowerSwitch.oncePerOrder(DELAY, off::add), "once")
        .attach(() -> new LeaseServer(DELAY), "lease");
    cluster.join("failover", failover);
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage", "lease", "power"})
  void differentOrdersAtOnceAreAllAnswered(String fence) {
    cluster.join("sender", new Puppet(Fence.class)).tell(fence, STOP);
    List<Future<Stopped>> answers = List.of(
        failover.order(fence, STOP, LIMIT),
        failover.order(fence, new Stop("cyrene", 2), LIMIT),
        failover.order(fence, new Stop("athens", 3), LIMIT));
    assertThat(answers.stream().map(answer -> cluster.await(answer).epoch()))
        .containsExactly(2L, 2L, 3L);
    cluster.runUntil(
        () -> cluster.state("sender", Puppet.State.class).received().contains(new Stopped(2)),
        LIMIT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage", "lease", "power"})
  void aRepetitionAfterATimeoutIsAnswered(String fence) {
    cluster.await(failover.order(fence, STOP, Duration.ofMillis(1)).otherwiseEmpty());
    assertThat(cluster.await(failover.order(fence, STOP, LIMIT))).isEqualTo(new Stopped(2));
  }

  @Test
  void aSwitchCutsThePowerAgainBecauseTheMachineMayBeBack() {
    cluster.await(failover.order("power", STOP, LIMIT));
    cluster.await(failover.order("power", STOP, LIMIT));
    assertThat(off).containsExactly("athens", "athens");
  }

  @Test
  void oncePerOrderCutsItAgainOnlyForAnotherOrder() {
    cluster.await(failover.order("once", STOP, LIMIT));
    cluster.await(failover.order("once", STOP, LIMIT));
    assertThat(off).containsExactly("athens");
    cluster.await(failover.order("once", new Stop("athens", 3), LIMIT));
    assertThat(off).containsExactly("athens", "athens");
  }
}
