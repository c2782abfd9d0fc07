package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.Version;
import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the drill against the table in PROMISES.md, which another instrument has made. */
class BlueprintDrillScenarioTest {
  private static final List<String> FEW = List.of(
      "async, bully, none",
      "quorum, bully, STONITH",
      "sync, Raft, lease",
      "active-active, wall clock",
      "active-active, siblings");

  /** If a design can break one of these promises, a single crash or partition breaks it. */
  private static final List<Guarantee> SHOWN = List.of(
      Guarantee.DURABILITY,
      Guarantee.LINEARIZABILITY,
      Guarantee.FAILOVER,
      Guarantee.FAILOVER_IN_A_PARTITION);

  static Stream<Arguments> few() {
    return PromisesChaosTest.designs()
        .filter(design -> FEW.contains((String) design.get()[0]));
  }

  @Tag("thorough")
  @ParameterizedTest(name = "{0}")
  @MethodSource("few")
  @DisplayName("The drill breaks no promise of the table, and shows the plain ones that it denies")
  void table(String name, Blueprint design) throws IOException {
    compare(name, design, 3, 1, List.of(Failure.CRASH, Failure.PARTITION));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.understudy.blueprint.PromisesChaosTest#designs")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("So it does for every design and failure, with three and four members")
  void wholeTable(String name, Blueprint design) throws IOException {
    compare(name, design, 3, 1, List.of(Failure.values()));
    compare(name, design, 4, 2, List.of(Failure.values()));
  }

  private static void compare(
      String name, Blueprint design, int members, long seed, List<Failure> failures)
      throws IOException {
    Map<Guarantee, Boolean> kept = new EnumMap<>(Guarantee.class);
    for (Failure failure : failures) {
      Cost cost = play(BlueprintDrill.of(design, failure).withMembers(members), seed);
      judge(failure, cost).forEach((it, holds) -> kept.merge(it, holds, Boolean::logicalAnd));
    }
    Map<Guarantee, String> row = PromisesChaosTest.row(name, design);
    kept.forEach((guarantee, holds) -> {
      String cell = row.get(guarantee);
      if (cell.equals("**yes**")) {
        assertThat(holds).as("%s keeps %s", name, guarantee).isTrue();
      } else if (cell.startsWith("no: ") && SHOWN.contains(guarantee)) {
        assertThat(holds).as("%s keeps %s", name, guarantee).isFalse();
      }
    });
  }

  private static Map<Guarantee, Boolean> judge(Failure failure, Cost cost) {
    Map<Guarantee, Boolean> kept = new EnumMap<>(Guarantee.class);
    kept.put(Guarantee.DURABILITY, cost.lost() == 0);
    kept.put(Guarantee.LINEARIZABILITY, cost.history() instanceof Verdict.Linearizable);
    kept.put(Guarantee.SAFE_STORAGE, cost.overwritten() == 0);
    kept.put(Guarantee.CONVERGENCE, cost.hasConverged());
    if (failure == Failure.CRASH) {
      kept.put(Guarantee.FAILOVER, !cost.answered().isEmpty());
    } else if (failure == Failure.PARTITION) {
      kept.put(Guarantee.FAILOVER_IN_A_PARTITION, !cost.answered().isEmpty());
      kept.put(Guarantee.SERVICE_ON_BOTH_SIDES, cost.answered().size() == 2);
    }
    return kept;
  }

  @Test
  @DisplayName("A split brain lasts from the takeover to the repair, and its writes are no service")
  void splitBrain() {
    Blueprint cheapest = new Combination("async", "bully", "none").blueprint();
    Cost cost = play(brief(cheapest, Failure.PARTITION), 1);
    assertThat(cost.answered()).containsExactly("near", "far");
    assertThat(cost.rpo().toMillis()).isBetween(3000L, 3500L);
    assertThat(cost.rto().toMillis()).isBetween(500L, 1500L);
    assertThat(cost.twoLeaders().toMillis()).isBetween(2000L, 2700L);
    assertThat(cost.overwritten()).isPositive();
    Cost paused = play(brief(cheapest, Failure.PAUSE), 1);
    assertThat(paused.twoLeaders().toMillis()).isLessThan(500);
    assertThat(paused.overwritten()).isPositive();
    assertThat(play(brief(cheapest, Failure.CRASH), 1).twoLeaders().toMillis()).isLessThan(100);
  }

  @Test
  @DisplayName("The lag uncovers a commit rule that waits for no follower")
  void ownRule() {
    Blueprint hasty =
        new Combination("quorum", "Raft", "none").blueprint().withCommitRule((own, others) -> own);
    assertThat(play(brief(hasty, Failure.CRASH), 1).lost()).isPositive();
  }

  @Tag("thorough")
  @Test
  @DisplayName("A rule for conflicts that depends on the order of arrival does not converge")
  void divergence() {
    Blueprint design = Blueprint.activeActive(new InOrderOfArrival());
    assertThat(play(brief(design, Failure.PARTITION), 1).hasConverged()).isFalse();
  }

  @Test
  @DisplayName("A design in which nobody leads gets no figures")
  void noLeader() {
    Blueprint idle = Blueprint.of(Mode.QUORUM, Follower::new);
    assertThatThrownBy(() -> play(brief(idle, Failure.CRASH), 1))
        .isInstanceOf(InvariantBroken.class)
        .hasMessageContaining("before any failure");
  }

  private static BlueprintDrill brief(Blueprint design, Failure failure) {
    return BlueprintDrill.of(design, failure).withFaultTime(Duration.ofSeconds(3));
  }

  private static Cost play(BlueprintDrill drill, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.keep(Keep.NOTHING);
      return drill.play(cluster);
    }
  }

  /** Reads a key that was written several times as the replicas that wrote it. */
  private static final class InOrderOfArrival implements ConflictStrategy {
    @Override
    public List<Version> keep(List<Version> versions) {
      return versions;
    }

    @Override
    public List<String> read(List<Version> versions) {
      return versions.size() < 2
          ? ConflictStrategy.super.read(versions)
          : List.of(versions.stream().map(it -> it.dot().replica()).toList().toString());
    }
  }

  private static final class Follower extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      traceRole("follower", 0);
    }
  }
}
