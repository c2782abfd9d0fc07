package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What all handles have in common. */
class HandleScenarioTest extends WithCluster {
  record HighScore(int points) {
    HighScore merge(HighScore other) {
      return points >= other.points ? this : other;
    }
  }

  @Test
  @DisplayName(
      "A handle, its listener and its wait outlast a restart; meanwhile calls fail and say why")
  void restart() {
    outlastsRestart(cluster);
  }

  static void outlastsRestart(Cluster cluster) {
    cluster.start(SharedCounter::member, "athens", "cyrene");
    var athens = SharedCounter.at(cluster, "athens");
    List<Long> heard = new CopyOnWriteArrayList<>();
    assertThat(cluster.await(athens.increment(2))).isEqualTo(2);
    athens.onChange(heard::add);
    var full = athens.when(count -> count >= 3);
    cluster.runUntil(() -> !heard.isEmpty());
    cluster.crash("athens");
    var askedWhileDown = athens.when(count -> count >= 3);
    assertThatThrownBy(() -> cluster.await(athens.increment()))
        .hasMessageContaining("'athens' is down, so this call has no effect");
    assertThatThrownBy(() -> cluster.await(athens.get())).hasMessageContaining("'athens' is down");
    cluster.restart("athens");
    assertThat(cluster.await(athens.get())).isEqualTo(2);
    cluster.await(SharedCounter.at(cluster, "cyrene").increment());
    assertThat(cluster.await(full)).isEqualTo(3);
    assertThat(cluster.await(askedWhileDown)).isEqualTo(3);
    assertThat(cluster.await(athens.increment(-2))).isEqualTo(1);
    cluster.runUntil(() -> heard.contains(1L));
    assertThat(heard).containsExactly(2L, 3L, 1L);
  }

  @Test
  @DisplayName("A call that a crash interrupts says that its outcome is unknown")
  void interrupted() {
    cluster.start(SharedCounter::member, "athens");
    var call = SharedCounter.at(cluster, "athens").increment();
    cluster.crash("athens");
    assertThat(call.cause()).hasMessageContaining("may or may not have taken effect");
  }

  @Test
  @DisplayName("A wait that is over leaves no listener behind")
  void noLeak() {
    var node = new CrdtNode<>(PnCounter.ZERO);
    cluster.start(() -> node, "athens");
    cluster.await(SharedCounter.at(cluster, "athens").when(count -> count == 0));
    assertThat(node.listeners.size()).isZero();
  }

  @Test
  @DisplayName(
      "A wait fails if its condition throws, or if the cluster closes, even while the member is down")
  void failedWaits() {
    cluster.start(SharedCounter::member, "athens");
    var counter = SharedCounter.at(cluster, "athens");
    var broken = counter.when(count -> 1 / count > 0);
    var endless = counter.when(count -> count > 0);
    cluster.runFor(Duration.ofMillis(10));
    assertThat(broken.cause()).isInstanceOf(ArithmeticException.class);
    cluster.crash("athens");
    cluster.close();
    assertThat(endless.cause()).hasMessageContaining("ended for good");
    assertThat(counter.when(count -> count > 0).cause()).hasMessageContaining("ended for good");
  }

  @Test
  @DisplayName(
      "A handle of the wrong kind says what the member holds, and how to start the right one")
  void wrongKind() {
    cluster.start(SharedCounter::member, "athens").outsider("alice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedSet.at(cluster, "athens", String.class))
        .withMessageContainingAll("'athens'", "PnCounter", "SharedSet::member");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedCounter.at(cluster, "alice"))
        .withMessageContainingAll("'alice' is a", "SharedCounter::member");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedCounter.at(cluster, "sparta"))
        .withMessageContaining("no 'sparta' here");
  }

  @Test
  @DisplayName("An increment that would overflow the sum changes nothing")
  void overflow() {
    cluster.start(SharedCounter::member, "athens", "cyrene");
    var cyrene = SharedCounter.at(cluster, "cyrene");
    cluster.await(SharedCounter.at(cluster, "athens").increment(Long.MAX_VALUE));
    cluster.await(cyrene.when(count -> count > 0));
    assertThatThrownBy(() -> cluster.await(cyrene.increment()))
        .hasStackTraceContaining("Arithmetic");
    assertThat(cluster.await(cyrene.get())).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("A record with its own merge converges, and its listener hears only changes")
  void ownMerge() {
    cluster.start(() -> new MergingNode<>(new HighScore(0), HighScore::merge), "athens", "cyrene");
    var athens = SharedValue.at(cluster, "athens", HighScore.class);
    var cyrene = SharedValue.at(cluster, "cyrene", HighScore.class);
    List<HighScore> heard = new ArrayList<>();
    cluster.partition("athens", "cyrene");
    cluster.await(cyrene.merge(new HighScore(20)));
    cyrene.onChange(heard::add);
    cluster.await(athens.update((best, _) -> new HighScore(best.points() + 70)));
    assertThat(cluster.await(cyrene.merge(new HighScore(5)))).isEqualTo(new HighScore(20));
    cluster.heal();
    cluster.await(cyrene.when(best -> best.points() == 70));
    assertThat(heard).containsExactly(new HighScore(20), new HighScore(70));
    assertThat(cluster.await(athens.get())).isEqualTo(new HighScore(70));
  }
}
