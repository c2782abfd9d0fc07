package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Chaos;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.store.StoreDemand;
import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the table in PROMISES.md, and tries each of its cells. */
class PromisesChaosTest {
  private static final String ALL = "dev.understudy.blueprint.Combination#all";
  private static final String BROKEN = "no: ";

  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.Combination#four")
  @DisplayName("Four designs keep their promises with three and with five members")
  void few(Combination design) throws IOException {
    assertKept(design.blueprint(), unbroken(design), 2);
  }

  @ParameterizedTest
  @MethodSource(ALL)
  @DisplayName("Each design keeps its promises, and each stored run breaks what the table says")
  void table(Combination design) throws IOException {
    assertKept(design.blueprint(), unbroken(design), 6);
    row(design).forEach((guarantee, cell) -> {
      if (cell.startsWith(BROKEN)) {
        int run = Integer.parseInt(cell.substring(BROKEN.length()));
        assertThat(guarantee.replay(design.blueprint(), run).summary())
            .isEqualTo("1 of 1 runs broke the promise: " + guarantee.promise + ".");
      }
    });
  }

  @ParameterizedTest
  @MethodSource(ALL)
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("What the table leaves unbroken holds in 100 runs")
  void many(Combination design) throws IOException {
    assertKept(design.blueprint(), unbroken(design), 100);
  }

  @ParameterizedTest
  @EnumSource(names = {"SEMI_SYNC", "QUORUM", "SYNC"})
  @Tag("thorough")
  @DisplayName("Safety does not rest on the election: it may even throw dice")
  void anyElection(Mode mode) {
    assertKept(
        Blueprint.of(mode, Dice::new).fencedBy(FenceKind.EPOCH),
        List.of(
            Guarantee.DURABILITY, Guarantee.LINEARIZABILITY, Guarantee.SAFE_STORAGE_WITH_DELAYS),
        10);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Both elections pass the search for stores, but only Raft replaces a deaf leader")
  void deafLeader() {
    Blueprint bully = new Combination("quorum", "bully", "none").blueprint();
    Blueprint raft = new Combination("quorum", "Raft", "none").blueprint();
    StoreDemand demand = StoreDemand.SERVICE_WITH_DEAF_LEADER;
    Chaos.linearizableStore(bully::newMember, 6, "a", "b", "c").assertKept();
    Chaos.linearizableStore(raft::newMember, demand, 6, "a", "b", "c").assertKept();
    assertThat(
            Chaos.linearizableStore(bully::newMember, demand, 6, "a", "b", "c").summary())
        .contains("broke the promise: " + StoreLevel.LIVENESS);
  }

  @Test
  @DisplayName("A broken promise is told with its fault, and a search needs a run")
  void report() {
    Blueprint design = new Combination("sync", "bully", "none").blueprint();
    assertThat(Guarantee.FAILOVER.replay(design, 1).report())
        .contains("from now on, the leader cyrene is down", "no answer within 10 s");
    assertThatThrownBy(() -> Guarantee.FAILOVER.search(design, 0))
        .hasMessageContaining("give 1 to");
  }

  private static void assertKept(Blueprint blueprint, List<Guarantee> guarantees, int runs) {
    for (boolean hasDelays : List.of(false, true)) {
      List<Guarantee> judged =
          guarantees.stream().filter(it -> it.allowsDelays() == hasDelays).toList();
      for (int run = 1; run <= runs && !judged.isEmpty(); run++) {
        assertThat(Trial.run(blueprint, judged, run).play(Keep.NOTHING).map(Broken::text))
            .as("run %d of %s", run, judged)
            .isEmpty();
      }
    }
  }

  private static List<Guarantee> unbroken(Combination design) throws IOException {
    Map<Guarantee, String> row = row(design);
    return row.keySet().stream().filter(it -> !row.get(it).startsWith(BROKEN)).toList();
  }

  private static Map<Guarantee, String> row(Combination design) throws IOException {
    List<String> cells = Files.readAllLines(Path.of("PROMISES.md")).stream()
        .filter(line -> line.startsWith("| " + design + " |"))
        .flatMap(line -> Stream.of(line.split("\\|")).skip(2).map(String::strip))
        .toList();
    assertThat(cells)
        .hasSize(Guarantee.values().length)
        .allMatch(cell -> cell.matches("\\*\\*yes\\*\\*|none found|" + BROKEN + "\\d+"));
    Map<Guarantee, String> row = new EnumMap<>(Guarantee.class);
    Stream.of(Guarantee.values()).forEachOrdered(column -> row.put(column, cells.get(row.size())));
    return row;
  }

  /** Each member claims to lead whenever it likes. */
  private static final class Dice extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      traceRole(random().nextBoolean() ? "leader" : "follower", 0);
      setTimer("throw", Duration.ofMillis(random().nextInt(1, 1500)), this::onStart);
    }
  }
}
