package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.replica.LeavesThoseInSync;
import dev.understudy.zoo.replica.SwitchesAtOnce;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A change of the mode loses a promised write if one of its rules is left out. */
class SwitchingBrokenTwinTest extends WithCluster {
  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "SEMI_SYNC"})
  @DisplayName("R1 Writes that only in-sync members have are on a majority before SYNC ends,"
      + " even if the next mode requires less")
  void syncEnds(Mode to) {
    assertThat(losesWhenSyncEnds(() -> new Replica(Mode.SYNC), to)).isFalse();
    assertThat(losesWhenSyncEnds(LeavesThoseInSync::new, to)).isTrue();
  }

  /**
   * Only athens is in sync and acknowledges; cyrene hears of the new configuration, but gets no
   * entry.
   */
  private boolean losesWhenSyncEnds(Supplier<Replica> replica, Mode to) {
    useSeed(1);
    Operator operator = startWithOperator(replica);
    cluster.isolate("cyrene");
    cluster.await(operator.promoteAfter(Duration.ZERO));
    cluster.heal();
    cluster.begin(new Loss(new Traffic("athens", "cyrene", "Append"), 1));
    cluster.isolate("byzantium");
    cluster.await(operator.promoteAfter(Duration.ZERO));
    assertThat(state("athens").configuration().members()).containsExactly("athens");
    assertThat(cluster.await(cluster.client("alice").put("toy", "here")).isOk()).isTrue();
    operator.switchTo(to);
    cluster.runFor(ofSeconds(1));
    cluster.crash("athens");
    cluster.heal();
    Future<String> promoted = operator.promoteAfter(Duration.ZERO);
    cluster.runFor(ofSeconds(2));
    cluster.restart("athens");
    String leader = cluster.await(promoted);
    cluster.runFor(ofSeconds(1));
    return !state(leader).content().containsKey("toy");
  }

  @Test
  @DisplayName("R1 A leader that switches at once, without satisfying both modes, loses what"
      + " only in-sync members had")
  void atOnce() {
    boolean isLost = false;
    for (long seed = 1; seed <= 30; seed++) {
      assertThat(losesInSwitch(seed, () -> new Replica(Mode.SYNC)))
          .as("seed " + seed)
          .isFalse();
      isLost = isLost || losesInSwitch(seed, SwitchesAtOnce::new);
    }
    assertThat(isLost).isTrue();
  }

  /**
   * Only athens is in sync and acknowledges. Cyrene is back, but many messages to it are lost. The
   * operator requests QUORUM, and athens crashes at about that time.
   */
  private boolean losesInSwitch(long seed, Supplier<Replica> replica) {
    RandomStream random = new RandomStream(seed, "story");
    useSeed(seed);
    cluster.keep(Keep.HASH);
    Operator operator = startWithOperator(replica);
    cluster.network().latency("athens", "cyrene", ofMillis(5), ofMillis(25));
    cluster.isolate("cyrene");
    cluster.await(operator.promoteAfter(Duration.ZERO));
    cluster.heal();
    cluster.isolate("byzantium");
    cluster.await(operator.promoteAfter(Duration.ZERO));
    cluster.begin(new Loss(new Traffic("athens", "cyrene", "Append"), 0.7));
    Client bob = cluster.client("bob");
    List<Future<Outcome<String>>> writes =
        IntStream.range(0, 40).mapToObj(i -> bob.put("bob/" + i, "here")).toList();
    cluster.runFor(random.nextDuration(Duration.ZERO, ofMillis(40)));
    operator.switchTo(Mode.QUORUM);
    cluster.runFor(random.nextDuration(Duration.ZERO, ofMillis(60)));
    cluster.crash("athens");
    cluster.heal();
    Future<String> promoted = operator.promoteAfter(Duration.ZERO);
    cluster.runFor(ofSeconds(2));
    cluster.restart("athens");
    String leader = cluster.await(promoted);
    cluster.await(writes.get(39));
    var content = state(leader).content();
    return IntStream.range(0, 40)
        .filter(i -> writes.get(i).result().isOk())
        .anyMatch(i -> !content.containsKey("bob/" + i));
  }

  private Operator startWithOperator(Supplier<Replica> replicas) {
    cluster.start(replicas, "athens", "byzantium", "cyrene");
    return cluster.join("operator", new Operator());
  }

  private Replica.State state(String member) {
    return cluster.state(member, Replica.State.class);
  }
}
