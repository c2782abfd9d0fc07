package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.BlueprintDrill.Catastrophe;
import dev.understudy.blueprint.BlueprintDrill.Impact;
import dev.understudy.blueprint.BlueprintDrill.Location;
import dev.understudy.blueprint.BlueprintDrill.Remedy;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DrillImpactScenarioTest {
  @Test
  @DisplayName("The RTO grows with the election's timeout, the lease and the power switch's delay")
  void rtoFollowsTheCluster() {
    // The bully algorithm waits twice: for the leader, and for an answer from a higher member.
    assertThat(growth(300, new Combination("quorum", "bully", "none")::blueprint))
        .isBetween(250L, 550L);
    assertThat(growth(1000, design("quorum", "lease")::withLease)).isBetween(140L, 260L);
    Blueprint shooting = design("quorum", "STONITH");
    assertThat(growth(100, delay -> shooting.withPowerSwitch(delay, Duration.ofSeconds(2))))
        .isBetween(140L, 260L);
  }

  @Test
  @DisplayName("Active-active loses writes with a machine, and only that machine's client waits")
  void activeActive() {
    Blueprint design = Blueprint.activeActive(new ConflictStrategy.Siblings());
    Impact impact = measure(BlueprintDrill.of(design, Catastrophe.MACHINE_LOST));
    assertThat(impact.cost().lost()).isPositive();
    assertThat(impact.waits().get("near").toMillis()).isBetween(200L, 300L);
    assertThat(impact.waits().get("far").toMillis()).isLessThan(50);
  }

  @Test
  @DisplayName("A synchronous standby takes over from a lost machine, but burns with its site")
  void standby() {
    Blueprint design = design("semi_sync", "epoch");
    Location[] sites = {Location.HOME, Location.HOME, Location.NEARBY};
    Impact machine = measure(BlueprintDrill.of(design, Catastrophe.MACHINE_LOST).withSites(sites));
    assertThat(machine.remedy()).isEqualTo(Remedy.AUTOMATIC);
    assertThat(machine.cost().lost()).isZero();
    assertThat(machine.cost().twoLeaders()).isZero();
    Impact site = measure(BlueprintDrill.of(design, Catastrophe.SITE_LOST).withSites(sites));
    assertThat(site.remedy()).isEqualTo(Remedy.PROMOTION);
    assertThat(site.cost().rpo().toMillis()).isBetween(150L, 250L);
    assertThat(site.waits()).isEmpty();
    assertThat(site.cost().toString()).contains("RTO until a person acts");
  }

  @Test
  @DisplayName(
      "After a bad delete, the full backup has exactly the writes before it, and the log all")
  void badDelete() {
    Impact impact = measure(BlueprintDrill.of(design("quorum", "none"), Catastrophe.BAD_DELETE));
    assertThat(impact.remedy()).isEqualTo(Remedy.RESTORE);
    assertThat(impact.cost().rpo().toMillis()).isBetween(2900L, 3100L);
    assertThat(impact.cost().keptAt()).isNotEmpty().allMatch(at -> at.toMillis() <= -3000);
    assertThat(impact.lostWithLog()).hasValue(0);
  }

  @Test
  @DisplayName("A drill gives no figures if its failure cannot happen as described")
  void nothingMeasured() {
    Blueprint hoarding = Blueprint.activeActive(versions -> versions);
    assertThatThrownBy(() -> measure(BlueprintDrill.of(hoarding, Catastrophe.BAD_DELETE)))
        .hasMessageContaining("keys are still there");
    Blueprint hasty = new Combination("quorum", "Raft", "none").blueprint(Duration.ofMillis(50));
    BlueprintDrill spread = BlueprintDrill.of(hasty, Catastrophe.SITE_LOST)
        .withSites(Location.HOME, Location.DISTANT, Location.DISTANT);
    assertThatThrownBy(() -> measure(spread)).hasMessageContaining("give a longer timeout");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.understudy.blueprint.PromisesChaosTest#designs")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("Every design can be drilled with every catastrophe, and loses what its mode allows")
  void everyDesign(String name, Blueprint design) {
    boolean hasOneCopy = name.startsWith("async") || name.startsWith("active-active");
    for (Catastrophe catastrophe : Catastrophe.values()) {
      boolean isDelete = catastrophe == Catastrophe.BAD_DELETE;
      BlueprintDrill drill = BlueprintDrill.of(design, catastrophe);
      Impact impact = measure(
          catastrophe == Catastrophe.SITE_LOST ? drill.withSites(Location.values()) : drill);
      assertThat(impact.cost().hasConverged()).isTrue();
      assertThat(impact.cost().lost() > 0)
          .as("%s loses", catastrophe)
          .isEqualTo(isDelete || hasOneCopy);
      assertThat(impact.lostWithLog())
          .isEqualTo(isDelete && design.hasLeader() ? OptionalInt.of(0) : OptionalInt.empty());
      assertThat(impact.cost().needsPerson())
          .as("%s needs a person", catastrophe)
          .isEqualTo(isDelete || name.startsWith("sync"));
    }
  }

  /** By how many milliseconds the RTO grows if this time of a design grows by 200. */
  private static long growth(int millis, Function<Duration, Blueprint> design) {
    return rtoMillis(design.apply(Duration.ofMillis(millis + 200)))
        - rtoMillis(design.apply(Duration.ofMillis(millis)));
  }

  private static long rtoMillis(Blueprint design) {
    return measure(BlueprintDrill.of(design, Catastrophe.MACHINE_LOST))
        .cost()
        .rto()
        .toMillis();
  }

  private static Blueprint design(String mode, String fence) {
    return new Combination(mode, "bully", fence).blueprint();
  }

  /** The time of the failure is shorter than some failovers, which still need no person. */
  private static Impact measure(BlueprintDrill drill) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.keep(Keep.NOTHING);
      return drill.withFaultTime(Duration.ofSeconds(1)).measure(cluster);
    }
  }
}
