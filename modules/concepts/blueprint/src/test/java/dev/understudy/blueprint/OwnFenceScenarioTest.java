package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.display.Display;
import dev.understudy.display.Live;
import dev.understudy.fencing.EpochFence;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.FenceMethod;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fence of the user's goes wherever ours do. */
class OwnFenceScenarioTest {
  static final Blueprint OPEN = new Combination("quorum", "bully", "none").blueprint();
  static final Blueprint FENCED = OPEN.withFence(new Firewall("firewall"));

  /** Names the silent members, and confirms each order after a delay. */
  private record Slow(String node, Duration delay, Consumer<Stop> heard) implements FenceMethod {
    @Override
    public List<String> suspects(List<String> silent) {
      return silent;
    }

    @Override
    public Node newNode(Cluster cluster) {
      return new Node() {
        @Override
        protected Handlers handlers() {
          return Handlers.of().on(Stop.class, (_, stop) -> {
            heard.accept(stop);
            replyWhen(vertx.timer(delay.toMillis()).map(new Stopped(stop.epoch())));
          });
        }
      };
    }
  }

  @Test
  @DisplayName("In a drill, the user's fence keeps a leader that is cut off from the storage")
  void drill() {
    assertThat(overwrittenInDrill(OPEN)).isPositive();
    assertThat(overwrittenInDrill(FENCED)).isZero();
  }

  /** STONITH under another name. */
  private record Hypervisor(String node) implements FenceMethod {
    @Override
    public List<String> suspects(List<String> silent) {
      return silent;
    }

    @Override
    public Node newNode(Cluster cluster) {
      return PowerSwitch.oncePerOrder(
          Duration.ZERO, name -> cluster.reboot(name, Duration.ofMillis(500)));
    }
  }

  @Test
  @DisplayName("A paused leader that the user's fence has rebooted is no longer deaf")
  void rebooted() {
    try (Cluster cluster = Cluster.simulated(1)) {
      var drill = BlueprintDrill.of(OPEN.withFence(new Hypervisor("hypervisor")), Failure.PAUSE)
          .withFaultTime(Duration.ofSeconds(4));
      assertThat(drill.play(cluster).rto()).isLessThan(Duration.ofSeconds(2));
    }
  }

  private static int overwrittenInDrill(Blueprint design) {
    try (Cluster cluster = Cluster.simulated(1)) {
      var drill = BlueprintDrill.of(design, Failure.PARTITION).withFaultTime(Duration.ofSeconds(2));
      BlueprintDrill.Cost cost = drill.play(cluster);
      assertThat(cost.answered()).isNotEmpty();
      return cost.overwritten();
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The search judges it, and also fails its node")
  void search() {
    assertThat(Guarantee.SAFE_STORAGE.search(OPEN, 6).failures()).isPositive();
    assertThat(Guarantee.SAFE_STORAGE.search(FENCED, 6).failures()).isZero();
    assertThat(Guarantee.FAILOVER_WITH_FENCES_DOWN.search(OPEN, 1).failures()).isZero();
    assertThat(Guarantee.FAILOVER_WITH_FENCES_DOWN.search(FENCED, 1).failures()).isOne();
  }

  @Test
  @DisplayName("The live picture shows it, the storage that it guards, and the link that it cuts")
  void picture() {
    try (Cluster cluster = FENCED.start(Cluster.simulated(1), "a", "b", "c")) {
      Live live = Display.live(cluster, "A firewall");
      cluster.cutOff(cluster.awaitLeader());
      cluster.awaitLeaderOtherThan("c");
      assertThat(live.text())
          .contains(
              "firewall: stops old leaders", "storage: checks no epochs", "cut: c -> storage");
    }
  }

  @Test
  @DisplayName(
      "A takeover names its suspects, and waits for a fence that is slower than all of ours")
  void slow() {
    List<Stop> orders = new ArrayList<>();
    Slow slow = new Slow("slow", Duration.ofSeconds(5), orders::add);
    try (Stage stage = new Stage(Stage.design(Mode.QUORUM).withFence(slow), 1)) {
      stage.cluster.crash("c");
      stage.elect("a");
      stage.pass(3000);
      assertThat(stage.cluster.leaders()).isEmpty();
      stage.pass(1000);
      assertThat(stage.cluster.leaders()).containsExactly("a");
      assertThat(orders).containsExactly(new Stop("c", stage.epochOf("a").number()));
    }
  }

  @Test
  @DisplayName("It adds to our fences, and its node needs a name of its own")
  void names() {
    Blueprint both = FENCED.fencedBy(FenceKind.LEASE);
    assertThat(both).hasToString("QUORUM replication, fenced by [LEASE, firewall]");
    assertThat(both.attachedNodes()).containsExactlyInAnyOrder("storage", "lock", "firewall");
    assertThatThrownBy(() -> FENCED.withFence(new Firewall("firewall")))
        .hasMessageContaining("cannot have the node 'firewall'");
    assertThatThrownBy(() -> OPEN.withFence(new EpochFence(FencedStorage::new)))
        .hasMessageContaining("with fencedBy");
    assertThatThrownBy(() -> FENCED.start(Cluster.simulated(1), "a", "firewall"))
        .hasMessageContaining("which are the fences");
    assertThatThrownBy(FENCED::newMember).hasMessageContaining("needs the nodes of its fences");
  }
}
