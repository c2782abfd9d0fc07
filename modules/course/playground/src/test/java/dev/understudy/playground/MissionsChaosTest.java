package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.Version;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Entry;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.games.Game;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays each mission with random moves around its solution, and asks an {@link Oracle}. */
@Tag("thorough")
class MissionsChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 3);
  static final int AFTERMATH_MILLIS = 4000;

  @ParameterizedTest
  @MethodSource("dev.understudy.playground.MissionsTest#missions")
  @DisplayName("A mission is won only when every clause of its card is true")
  void wins(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    int wins = 0;
    for (int seed = 1; seed <= SEEDS || (wins == 0 && seed <= 20); seed++) {
      try (RandomPlayer player = new RandomPlayer(mission, mission.game(), seed);
          RandomPlayer winner = new RandomPlayer(mission, mission.game(), seed)) {
        player.improvise(mission.solution());
        player.waitFor(AFTERMATH_MILLIS);
        Verdict verdict = player.scene().verdict();
        if (verdict == null) {
          assertThat(player.scene().whyNot().isEmpty()).isEqualTo(player.moves().isEmpty());
        } else {
          wins++;
          winner.replay(player.timedMoves(), verdict.at());
          assertThat(isDone(name, winner)).as(winner.link()).isTrue();
        }
      }
    }
    assertThat(wins).as("wins that were checked").isPositive();
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.playground.MissionsTest#missions")
  @DisplayName("A trial of another design reports each lost write and each overwritten checkpoint")
  void trials(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (RandomPlayer player = trial(mission, seed)) {
        Scene scene = player.scene();
        Oracle oracle = new Oracle(player);
        String harms = scene.harms().toString();
        assertThat(harms.contains("overwrote")).as(player.link()).isEqualTo(oracle.isOverwritten());
        assertThat(harms.contains("gone") || harms.contains("has lost"))
            .as(player.link())
            .isEqualTo(!scene.writes().lost().isEmpty());
        if (!oracle.history.acknowledged
            .isEmpty()) { // VerdictsChaosTest has those without a leader
          assertThat(scene.writes().lost())
              .as(player.link())
              .containsExactlyElementsOf(oracle.lost);
        }
      }
    }
  }

  /** A random design of a mission, at the moment until which it must withstand random moves. */
  static RandomPlayer trial(Mission mission, int seed) {
    String concept = Lessons.game(mission.repair()).label().concept();
    List<String> designs = Lessons.games().stream()
        .filter(game -> game.label().concept().equals(concept))
        .map(Game::name)
        .filter(game -> !game.equals(mission.game()))
        .toList();
    RandomPlayer player =
        new RandomPlayer(mission, new RandomStream(seed, mission.name()).pick(designs), seed);
    player.improvise(mission.solution());
    player.waitFor(AFTERMATH_MILLIS);
    return player;
  }

  /** The card of each mission, clause by clause. */
  private static boolean isDone(String mission, RandomPlayer player) {
    Oracle run = new Oracle(player);
    boolean isServing = !run.leaders().isEmpty();
    return switch (mission) {
      case "unsynced-write", "lost-disk" -> !run.lost.isEmpty() && isServing;
      case "stale-backup" -> lostSinceLastService(player, run) >= 10 && isServing;
      case "lost-write" -> !run.lost.isEmpty();
      case "stalled-writes" -> waitsDespiteMajority(run);
      case "false-alarm" -> isFalseAlarm(run);
      case "two-coordinators" -> run.leaders().size() > 1;
      case "double-vote" -> hasTermWithTwoLeaders(run);
      case "stale-leader" -> hasStaleLeader(run);
      case "stuck-failover" -> waitsForFence(run);
      case "split-brain", "defeat-lease" -> run.isOverwritten();
      case "fast-clock" -> hasOlderValue(run);
      case "lost-item" -> lacksItemThatNobodyRemoved(player, run);
      case "wrong-parts" -> !run.lost.isEmpty() && run.isOverwritten();
      default -> throw new AssertionError("no test has read the card of " + mission);
    };
  }

  private static int lostSinceLastService(RandomPlayer player, Oracle run) {
    List<TraceEvent.RoleChanged> starts = run.all(TraceEvent.RoleChanged.class).stream()
        .filter(change -> NodeView.isLeading(change.role()))
        .toList();
    Mission mission = Mission.named("stale-backup").orElseThrow();
    try (RandomPlayer before = new RandomPlayer(mission, mission.game(), 0)) {
      before.replay(player.timedMoves(), Millis.of(starts.get(starts.size() - 2)));
      return run.lost.size() - new Oracle(before).lost.size();
    }
  }

  private static boolean waitsDespiteMajority(Oracle run) {
    TraceEvent.ClientCalled last = run.all(TraceEvent.ClientCalled.class).getLast();
    long disks = run.all(TraceEvent.Saved.class).stream()
        .filter(saved -> saved.saved() instanceof Entry entry
            && entry.request() != null
            && entry.request().command().equals(last.operation()))
        .map(TraceEvent.Saved::node)
        .distinct()
        .count();
    return disks >= 2
        && last.operation().toString().startsWith("Append")
        && run.now - Millis.of(last) >= 1000
        && run.all(TraceEvent.ClientReturned.class).stream()
            .noneMatch(it -> it.call() == last.call());
  }

  /** A follower has become a candidate, and each fault since then, or just before, was short. */
  private static boolean isFalseAlarm(Oracle run) {
    List<TraceEvent.RoleChanged> roles = run.all(TraceEvent.RoleChanged.class);
    return roles.stream()
        .filter(role -> role.role().equals("candidate"))
        .filter(role -> roles.stream()
            .anyMatch(it -> it.node().equals(role.node()) && it.atNanos() < role.atNanos()))
        .anyMatch(alarm -> run.all(TraceEvent.FaultBegan.class).stream()
            .filter(fault -> run.endOf(fault) >= Millis.of(alarm) - 100)
            .allMatch(fault -> run.endOf(fault) - Millis.of(fault) <= 500));
  }

  private static boolean hasTermWithTwoLeaders(Oracle run) {
    return run.all(TraceEvent.RoleChanged.class).stream()
        .filter(change -> NodeView.isLeading(change.role()))
        .collect(Collectors.groupingBy(
            TraceEvent.RoleChanged::epoch,
            Collectors.mapping(TraceEvent.RoleChanged::node, Collectors.toSet())))
        .values()
        .stream()
        .anyMatch(winners -> winners.size() > 1);
  }

  private static boolean hasStaleLeader(Oracle run) {
    Map<Object, Long> copies = run.all(TraceEvent.Saved.class).stream()
        .filter(saved -> saved.saved() instanceof RaftMessage.Entry)
        .collect(Collectors.groupingBy(TraceEvent.Saved::saved, Collectors.counting()));
    return run.leaders().stream()
        .map(leader -> (RaftNode.State) run.states.get(leader.node()))
        .anyMatch(leader -> copies.entrySet().stream()
            .anyMatch(entry -> entry.getValue() >= 2 && !leader.log().contains(entry.getKey())));
  }

  /** A clock that checks every 10 ms may begin to count that much early. */
  private static boolean waitsForFence(Oracle run) {
    double since = run.now - 2000 + LiveRun.CHECK_MILLIS;
    TraceEvent.RoleChanged role = run.roles().get("orchestrator");
    return role.role().equals("fence")
        && Millis.of(role) <= since
        && run.all(TraceEvent.FaultBegan.class).stream()
            .filter(fault -> fault.kind() == TraceEvent.FaultKind.PAUSE)
            .noneMatch(fault -> fault.where().equals("orchestrator") && run.endOf(fault) > since);
  }

  /** A replica holds a value below one that it has been sent. */
  private static boolean hasOlderValue(Oracle run) {
    return run.states.entrySet().stream().anyMatch(replica -> {
      var versions =
          ((ActiveActiveNode.State) replica.getValue()).versions().getOrDefault("x", List.of());
      return versions.stream()
          .anyMatch(kept -> run.all(TraceEvent.Delivered.class).stream()
              .filter(message -> message.to().equals(replica.getKey()))
              .flatMap(message -> valuesIn(message.message()))
              .anyMatch(value -> Integer.parseInt(value) > Integer.parseInt(kept.value())));
    });
  }

  private static Stream<String> valuesIn(Object message) {
    return switch (message) {
      case ActiveActiveMessage.Write write -> Stream.of(write.value());
      case ActiveActiveMessage.Update update -> update.versions().stream().map(Version::value);
      default -> Stream.empty();
    };
  }

  private static boolean lacksItemThatNobodyRemoved(RandomPlayer player, Oracle run) {
    Game game = Lessons.game("basket-register");
    String acts = player.moves().stream()
        .filter(move -> move.startsWith("act:"))
        .map(move -> game.words(game.buttons().get(Integer.parseInt(move.substring(4)))))
        .collect(Collectors.joining(", "));
    return Stream.of("milk", "tea")
        .filter(item -> acts.contains("add " + item) && !acts.contains("remove " + item))
        .anyMatch(item -> run.states.values().stream()
            .anyMatch(basket -> !((LwwRegister) basket).value().contains(item)));
  }
}
