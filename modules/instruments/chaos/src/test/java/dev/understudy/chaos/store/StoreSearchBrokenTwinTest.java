package dev.understudy.chaos.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.Chaos;
import dev.understudy.chaos.Findings;
import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.StorylineRun;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.internal.Evidence;
import dev.understudy.chaos.store.Viewstamped.Flaw;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Topic;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSearchBrokenTwinTest {
  /** Answers no client, and sends its peers this many pings in each millisecond. */
  private static final class Chatterer extends Node {
    record Ping() {}

    private final int pings;

    Chatterer(int pings) {
      this.pings = pings;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Request.class, (client, request) -> {})
          .on(Ping.class, (peer, ping) -> {});
    }

    @Override
    protected void onStart() {
      for (int i = 0; i < pings; i++) {
        peers().forEach(peer -> send(peer, new Ping()));
      }
      setTimer("ping", Duration.ofMillis(1), this::onStart);
    }
  }

  @Test
  @DisplayName("A store without a flaw passes, and the summary says within which bounds")
  void soundStorePasses() {
    assertThat(Chaos.linearizableStore(() -> new Viewstamped(Flaw.NONE), 10, "a", "b", "c")
            .summary())
        .contains("All 10 runs kept", StoreLevel.SAFETY, StoreLevel.LIVENESS, "No disk was lost");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ANSWERS_BEFORE_SYNC, ONE_NODE",
    "APPLIES_OLD_REQUESTS, LOSSY_NETWORK",
    "LONGEST_LOG_WINS, PARTITIONS",
    "OBEYS_OLD_PRIMARY, PARTITIONS",
    "RESTART_FORGETS_VIEW, PARTITIONS",
    "RESTART_FORGETS_LEASE, PARTITIONS",
    "SAVES_VIEW_BEFORE_LOG, PARTITIONS",
    "READS_WHEN_IDLE, PARTITIONS",
    "LEASE_FROM_ARRIVAL, PARTITIONS",
    "LEASE_WITHOUT_MARGIN, CLOCKS",
    "LEASE_ON_WALL_CLOCK, CLOCKS",
    "TWO_ARE_A_QUORUM, FIVE_NODES"
  })
  @Tag("thorough")
  @DisplayName("Each flaw fails the level that brings its trouble")
  void flawIsFound(Flaw flaw, StoreLevel level) {
    assertThat(firstFailure(level, () -> new Viewstamped(flaw))).isPresent();
  }

  @ParameterizedTest(name = "timeout {0} ms, no-op {1}, {2} entries in a message, {3}")
  @Tag("thorough")
  @CsvSource({
    "150, false, 9999, PARTITIONS",
    "1000, true, 1, PARTITIONS",
    "150, true, 60, SNAPSHOTS"
  })
  @DisplayName("A Raft leader that commits an entry of an earlier term fails (Figure 8)")
  void figureEightIsFound(int timeoutMillis, boolean hasNoOp, int maxBatch, StoreLevel level) {
    assertThat(firstFailure(level, () -> new TextbookRaft(timeoutMillis, hasNoOp, maxBatch, true))
            .orElseThrow()
            .text())
        .contains("alice puts \"z\"")
        .doesNotContain("new clients");
  }

  @Test
  @DisplayName("The same Raft passes that round if it commits only entries of its own term")
  void figureEightSparesRaft() {
    Rounds rounds = new Rounds(
        StoreLevel.PARTITIONS,
        () -> new TextbookRaft(150, false, 60, false),
        StoreLevel.PARTITIONS.names(),
        false);
    try (Cluster cluster = Cluster.simulated(1)) {
      rounds.play(
          cluster,
          List.of(new Round(Round.Tactic.OVERWRITE, 1, List.of(Round.Extra.PRELUDE))),
          line -> {});
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The events of a repeated request have its saves and messages, whatever the failure says")
  void repetitionIsTold() {
    StorylineRun<?> run = StorylineRun.draw(
        StoreLevel.LOSSY_NETWORK.storyline(() -> new Viewstamped(Flaw.APPLIES_OLD_REQUESTS)), 1, 0);
    Broken broken = run.play(Keep.EVENTS).orElseThrow();
    List<Topic> topics = ((InvariantBroken) broken.thrown().getCause()).topics();
    String command = topics.get(1).name();
    String events = new Evidence(broken.trace(), broken.thrown()).text();

    assertThat(broken.text())
        .contains("an old request of each writer is sent again", "(sent again at ");
    assertThat(events.lines().filter(line -> line.contains(command)))
        .anyMatch(line -> line.contains(" saves "))
        .anyMatch(
            line -> line.matches(".* (athens|byzantium|cyrene) +<- (athens|byzantium|cyrene) .*"));
    assertThat(new Evidence(broken.trace(), new InvariantBroken("other", "words").about(topics))
            .text())
        .isEqualTo(events);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A failure shows its faults, a few answers with their nodes, and the wrong one's arrow")
  void failureIsShort() {
    Findings findings = Chaos.linearizableStore(() -> new Viewstamped(Flaw.LEASE_NEVER_ENDS));

    assertThat(findings.report()).contains(StoreLevel.SAFETY, "What happened:");
    assertThat(findings.report().lines().filter(line -> line.matches(".*; \\w+ says it held .*")))
        .hasSizeBetween(2, 5);
    assertThat(findings.diagram().text()).containsPattern("highlighted: .* -> reader-\\w+ Done");
  }

  @Test
  @DisplayName("Silence is a failure too")
  void silenceFails() {
    assertThat(Chaos.linearizableStore(() -> new Chatterer(0)).report())
        .contains(StoreLevel.LIVENESS, "without any fault", "has no answer");
  }

  @Test
  @DisplayName("6,000 messages a second are too many")
  void chatterFails() {
    assertThat(firstFailure(StoreLevel.FAILOVER, () -> new Chatterer(1))
            .orElseThrow()
            .text())
        .contains("fewer than 5,000 messages a second");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A store without snapshots fails the long run, and the report abbreviates its values")
  void marathonNeedsSnapshots() {
    assertThat(firstFailure(StoreLevel.SNAPSHOTS, () -> new Viewstamped(Flaw.NONE))
            .orElseThrow()
            .text())
        .contains("no message exceeds 1 MiB")
        .hasSizeLessThan(3000);
  }

  @Test
  @DisplayName("Two nodes are refused, because no majority of them survives a crash")
  void twoNodesAreRefused() {
    assertThatThrownBy(() -> Chaos.linearizableStore(() -> new Chatterer(0), 1, "a", "b"))
        .hasMessageContaining("give 3 names or more");
  }

  private static Optional<Broken> firstFailure(StoreLevel level, Supplier<Node> store) {
    Storyline<?> storyline = level.storyline(store);
    return IntStream.range(0, level.runs())
        .mapToObj(number -> StorylineRun.draw(storyline, 1, number).play(Keep.NOTHING))
        .flatMap(Optional::stream)
        .findFirst();
  }
}
