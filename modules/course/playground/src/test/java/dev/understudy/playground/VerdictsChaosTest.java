package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.NodeView;
import dev.understudy.crdt.LwwRegister;
import dev.understudy.crdt.OrSet;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.games.BasketGame;
import dev.understudy.zoo.games.BlueprintGame;
import dev.understudy.zoo.games.ClockGame;
import dev.understudy.zoo.games.Game;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays random moves, and compares the page's verdicts with the disks and the history. */
class VerdictsChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 1);
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final List<String> TOYS = List.of("bear", "kite", "drum", "rabbit", "train");
  private static final List<String> NEVER_DROP = List.of("siblings", "union", "basket");
  private static final Map<String, ConflictStrategy> RULES = new TreeMap<>(Map.of(
      "wall-clock", LastWriterWins.BY_WALL_CLOCK,
      "hybrid-clock", LastWriterWins.BY_HYBRID_CLOCK,
      "siblings", new ConflictStrategy.Siblings(),
      "union", new ConflictStrategy.Merge(VerdictsChaosTest::union),
      "lossy-merge", new ConflictStrategy.Merge((one, other) -> one)));
  private static final Map<String, Blueprint> LED = new TreeMap<>(Map.of(
      "own-async",
      Blueprint.of(Mode.ASYNC, () -> new BullyNode(TIMEOUT)).fencedBy(FenceKind.LEASE),
      "own-quorum",
      Blueprint.of(Mode.QUORUM, () -> new RaftNode(TIMEOUT))
          .fencedBy(FenceKind.STONITH, FenceKind.EPOCH)));

  static Stream<String> games() {
    return Stream.of(
            Lessons.games().stream().map(Game::name).toList(), LED.keySet(), RULES.keySet())
        .flatMap(Collection::stream);
  }

  /** Of the 24 blueprints, these three have each mode and each election. */
  static Stream<String> sample() {
    List<String> blueprints =
        List.of("async-bully-unfenced", "quorum-raft-lease", "sync-bully-stonith");
    return games().filter(name -> game(name).parts().size() == 1 || blueprints.contains(name));
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("sample")
  @DisplayName("No move throws, and the losses and outages are those of the disks and the history")
  void quick(String name) {
    judge(name, 1, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("games")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("The same holds in every game, with more seeds")
  void thorough(String name) {
    judge(name, 101, Math.max(SEEDS, 10));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"union, act:0", "basket, act:1"})
  @DisplayName("A member that crashes as a write arrives has that write only if its disk has it")
  void crashBeforeFlush(String name, String write) {
    for (int millis = 10; millis <= 70; millis += name.equals("basket") ? 1 : 2) {
      for (String fault : List.of("crash:byzantium", "pause:byzantium")) {
        try (RandomPlayer player = player(name, 1)) {
          player.waitFor(100);
          player.make("crash:cyrene");
          player.make(write);
          player.waitFor(name.equals("basket") ? millis : millis + 50);
          player.make(fault);
          player.make("wipe:athens");
          judgeLeaderless(game(name), player);
        }
      }
    }
  }

  @Test
  @DisplayName("One client's outage goes on while another is served, and outlasts its deadline")
  void severalClients() {
    try (RandomPlayer player = player("union", 1)) {
      player.waitFor(100);
      List.of("crash:athens", "act:0").forEach(player::make);
      player.waitFor(500);
      player.make("act:1");
      player.waitFor(10_400);
      assertThat(player.scene().writes().outages())
          .containsExactly(new Scene.Span("", "outage", 0, 100, 11_000));
      player.make("restart:athens");
      player.waitFor(3000);
      assertThat(player.scene().writes().outages()).singleElement().matches(it -> it.to() < 13_100);
    }
  }

  private static void judge(String name, int firstSeed, int seeds) {
    Game game = game(name);
    boolean isLeaderless =
        RULES.containsKey(name) || game instanceof BasketGame || game instanceof ClockGame;
    int runs = isLeaderless ? 3 * seeds : seeds; // they are short
    for (int seed = firstSeed; seed < firstSeed + runs; seed++) {
      try (RandomPlayer player = player(name, seed)) {
        // A later write to a basket or to the key of the clocks would hide a loss.
        player.play(10 + seed % 20, isLeaderless && !RULES.containsKey(name));
        if (isLeaderless) {
          judgeLeaderless(game, player);
        } else {
          judgeLed(player);
        }
      }
      if (!isLeaderless) {
        try (RandomPlayer player = player(name, seed)) {
          player.play(10 + seed % 20, false);
          player.make("wipe:athens");
          assertThat(player.scene().writes().lost())
              .as(player.link())
              .containsExactlyElementsOf(new Oracle(player).lost);
        }
      }
    }
  }

  private static void judgeLed(RandomPlayer player) {
    checkAgainstHistory(player);
    player.make("heal");
    player.make("write");
    player.waitFor(3000);
    Scene scene = checkAgainstHistory(player);
    List<NodeView> leaders = player.cluster().view().nodes().stream()
        .filter(view -> player.cluster().members().contains(view.name()))
        .filter(view -> player.cluster().leaders().contains(view.name()))
        .toList();
    boolean isServed =
        scene.writes().acknowledged().values().stream().anyMatch(at -> at > scene.at() - 2000);
    if (leaders.size() == 1 && isServed && !scene.isOver()) {
      List<String> log = leaders.get(0).log().stream().map(NodeView.Entry::text).toList();
      assertThat(scene.writes().acknowledged().keySet())
          .as(player.link())
          .allMatch(
              write -> log.contains("x+= " + write) || scene.writes().lost().contains(write));
    }
  }

  private static Scene checkAgainstHistory(RandomPlayer player) {
    Scene scene = player.scene();
    ClientHistory history = checkOutages(player, scene);
    assertThat(scene.writes().lost().stream().map(Object::toString))
        .as(player.link())
        .containsAll(history.missed);
    assertThat(history.missed.isEmpty()
            || scene.isOver()
            || scene.at() % 10 != 0
            || scene.verdict() != null)
        .as(player.link())
        .isTrue();
    return scene;
  }

  private static ClientHistory checkOutages(RandomPlayer player, Scene scene) {
    ClientHistory history = new ClientHistory(player.cluster().trace().events(), scene.at());
    assertThat(scene.writes().acknowledged()).as(player.link()).hasSameSizeAs(history.acknowledged);
    assertThat(IntStream.range(0, (int) scene.at() / 10)
            .mapToDouble(step -> step * 10 + 0.5)
            .boxed())
        .as("%s: %s", player.link(), scene.writes().outages())
        .allMatch(moment -> history.isOutageAt(moment)
            == scene.writes().outages().stream()
                .anyMatch(it -> it.from() <= moment && moment < it.to()));
    return history;
  }

  /**
   * Lets the messages arrive, and takes the page's verdict while members are still down. Then restarts
   * them apart, which shows their disks, and at last lets them converge.
   */
  private static void judgeLeaderless(Game game, RandomPlayer player) {
    List<String> members = player.cluster().members();
    List<String> everyone =
        player.scene().actors().stream().map(Scene.Actor::name).toList();
    Scene.Writes before = player.scene().writes();
    player.make("manual");
    everyone.forEach(node -> player.make("isolate:" + node));
    members.forEach(member -> player.make("resume:" + member));
    player.waitFor(60);
    Scene scene = player.scene();
    String link = player.link();
    List<Integer> judged = scene.writes().acknowledged().keySet().stream()
        .filter(write -> !mayBeRemoved(game, player, write))
        .toList();
    List<Integer> lost = scene.writes().lost().stream().filter(judged::contains).toList();

    members.forEach(member -> player.make("restart:" + member));
    player.waitFor(60);
    assertThat(lost).as("on no disk: %s", link).containsAll(missing(game, player, judged));

    player.make("heal");
    everyone.stream()
        .filter(node -> !members.contains(node))
        .forEach(client -> player.make("isolate:" + client));
    player.waitFor(1000);
    List<Integer> gone = missing(game, player, judged);
    if (!isLossHidden(game, player, before)) {
      assertThat(gone).as("lost, but still there: %s", link).containsAll(lost);
      assertThat(player.scene().writes().lost().stream().filter(judged::contains))
          .as(player.link())
          .containsExactlyElementsOf(gone);
      if (NEVER_DROP.contains(game.name())
          && judged.size() == scene.writes().acknowledged().size()) {
        assertThat(scene.verdict() != null)
            .as("%s: %s", link, scene.verdict())
            .isEqualTo(!gone.isEmpty());
      }
    }
    assertThat(lost.isEmpty() || scene.verdict() != null).as(link).isTrue();

    player.make("heal");
    player.waitFor(3500);
    Scene healthy = player.scene();
    assertThat(healthy.writes().outages())
        .as(player.link())
        .noneMatch(it -> it.to() == healthy.at());
    if (RULES.containsKey(game.name())) {
      checkOutages(player, healthy);
    }
  }

  /** True if a write that was still on its way has put back an item, or replaced the lost value. */
  private static boolean isLossHidden(Game game, RandomPlayer player, Scene.Writes before) {
    if (before.lost().isEmpty() || RULES.containsKey(game.name())) {
      return false;
    }
    int next = before.lost().getFirst() + 1;
    return game instanceof ClockGame
        ? missing(game, player, List.of(next)).isEmpty()
        : player.scene().writes().acknowledged().size() > before.acknowledged().size();
  }

  private static boolean mayBeRemoved(Game game, RandomPlayer player, int write) {
    return game instanceof BasketGame
        && shops(game, player).stream()
            .anyMatch(shop -> !shop.adds()
                && shop.item().equals(shops(game, player).get(write - 1).item()));
  }

  private static List<BasketGame.Shop> shops(Game game, RandomPlayer player) {
    return player.moves().stream()
        .filter(move -> move.startsWith("act:"))
        .map(move -> (BasketGame.Shop) game.buttons().get(Integer.parseInt(move.substring(4))))
        .toList();
  }

  /** Those of the writes that a read shows at no member. */
  private static List<Integer> missing(Game game, RandomPlayer player, List<Integer> writes) {
    Cluster cluster = player.cluster();
    List<String> words = cluster.members().stream()
        .flatMap(member -> values(game, cluster.state(member, Record.class)).stream())
        .flatMap(value -> Stream.of(value.split("\\W")))
        .toList();
    Function<Integer, String> word = game instanceof BasketGame
        ? write -> shops(game, player).get(write - 1).item()
        : write -> TOYS.get((write - 1) % 5) + (write > 5 ? Integer.toString((write + 4) / 5) : "");
    return writes.stream()
        .filter(write -> game instanceof ClockGame
            ? words.stream().allMatch(value -> Integer.parseInt(value) < write)
            : !words.contains(word.apply(write)))
        .toList();
  }

  private static Collection<String> values(Game game, Record state) {
    if (state instanceof ActiveActiveNode.State active) {
      ConflictStrategy rule = RULES.getOrDefault(game.name(), LastWriterWins.BY_WALL_CLOCK);
      return active.versions().values().stream()
          .flatMap(kept -> rule.read(kept).stream())
          .toList();
    }
    return state instanceof OrSet set ? set.elements() : List.of(((LwwRegister) state).value());
  }

  private static RandomPlayer player(String name, int seed) {
    return new RandomPlayer(
        game(name), RULES.containsKey(name) ? Goal.of(design(name)) : Goal.ANY, seed);
  }

  private static Game game(String name) {
    return RULES.containsKey(name) || LED.containsKey(name)
        ? BlueprintGame.of(name, new Game.Label("", "", ""), design(name))
        : Lessons.game(name);
  }

  private static Blueprint design(String name) {
    return RULES.containsKey(name) ? Blueprint.activeActive(RULES.get(name)) : LED.get(name);
  }

  static String union(String one, String other) {
    return Stream.of((one + other).split(","))
        .distinct()
        .sorted()
        .collect(Collectors.joining(",", "", ","));
  }
}
