package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.games.Game;
import dev.understudy.zoo.games.Match;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Plays one run with the moves that the page offers, and lets a test look into its cluster. */
final class RandomPlayer implements AutoCloseable {
  private final Game game;
  private final RandomStream random;
  private final String setup;
  private final LiveRun run;
  private final List<String> forbidden;
  private final List<String> moves = new ArrayList<>();
  private Cluster cluster;
  private Match match;
  private long nowMicros;

  RandomPlayer(Game game, Goal goal, int seed) {
    this(game, goal, "game=%s&seed=%s".formatted(game.name(), seed), List.of(), seed);
  }

  /** Plays a mission in one of its designs. The seed decides only the moves. */
  RandomPlayer(Mission mission, String design, int seed) {
    this(
        Lessons.game(design),
        mission.goal(design),
        "mission=%s&game=%s&nodes=%s&seed=%s"
            .formatted(mission.name(), design, mission.nodes(), mission.seed()),
        mission.forbidden(),
        seed);
  }

  private RandomPlayer(Game game, Goal goal, String setup, List<String> forbidden, int seed) {
    this.game = game;
    this.setup = setup;
    this.forbidden = forbidden;
    random = new RandomStream(seed, game.name());
    run = new LiveRun(new Watched(), goal, Link.parse(setup).setup());
  }

  Cluster cluster() {
    return cluster;
  }

  String link() {
    return setup + "&at=" + now() + "&moves=" + timedMoves();
  }

  String timedMoves() {
    return String.join(",", moves);
  }

  private String now() {
    return BigDecimal.valueOf(nowMicros, 3).toPlainString();
  }

  /** The scene that the page would draw now. It must not report an exception. */
  Scene scene() {
    run.playTo(Link.parse(link()));
    Scene scene = run.scene();
    assertThat(scene.verdict() != null && scene.verdict().isError())
        .as("%s: %s", link(), scene.verdict())
        .isFalse();
    return scene;
  }

  void waitFor(int millis) {
    nowMicros += millis * 1000L;
    run.playTo(Link.parse(link()));
  }

  /** A mouse hits no whole millisecond. */
  private void waitAbout(int millis) {
    nowMicros += random.nextInt(1000);
    waitFor(millis);
  }

  /** Makes those of these moves that are due by a moment, and goes on to that moment. */
  void replay(String timedMoves, double untilMillis) {
    nowMicros = Math.round(untilMillis * 1000);
    Stream.of(timedMoves.split(",", -1))
        .filter(move -> !move.isEmpty() && Millis.of(Move.parse(move).at()) <= untilMillis)
        .forEach(moves::add);
    waitFor(0);
  }

  /** Follows a solution, but is late, forgets a move now and then, and makes others in between. */
  void improvise(String solution) {
    long beforeMillis = 0;
    for (String move : solution.split(",", -1)) {
      long dueMillis = Move.parse(move).at().toMillis();
      waitAbout((int) (dueMillis - beforeMillis) + random.nextInt(20));
      beforeMillis = dueMillis;
      if (random.nextInt(8) > 0) {
        make(move.substring(move.indexOf(':') + 1));
      }
      while (random.nextInt(2 + moves.size() / 2) == 0) {
        waitAbout(random.nextInt(500));
        make(draw(scene()));
      }
    }
  }

  void make(String move) {
    moves.add(now() + ":" + move);
  }

  /** The moves so far, without their times. */
  List<String> moves() {
    return moves.stream().map(move -> move.substring(move.indexOf(':') + 1)).toList();
  }

  /** Makes up to this many moves. A third are made on a paused page, and a third in quick succession. */
  void play(int count, boolean stopsAtLoss) {
    waitAbout(100 + random.nextInt(900));
    for (int made = 0; made < count; made++) {
      make(draw(scene()));
      int pause = random.pick(List.of(0, random.nextInt(40), random.nextInt(500)));
      for (int left = pause; left > 0; left -= stopsAtLoss ? 10 : pause) {
        waitAbout(stopsAtLoss ? Math.min(left, 9) : pause);
        if (stopsAtLoss && !match.ledger().lost().isEmpty()) {
          return;
        }
      }
    }
  }

  private String draw(Scene scene) {
    Scene.Actor machine =
        random.pick(scene.actors().stream().filter(it -> it.view() != null).toList());
    String name = machine.name();
    Scene.Actor any = random.pick(scene.actors());
    String other = random
        .pick(scene.actors().stream().filter(it -> !it.equals(any)).toList())
        .name();
    String link = any.name() + ":" + other;
    List<String> offers = new ArrayList<>(List.of(
        random.pick(List.of("wipe:", "pause:", "resume:")) + name,
        random.pick(List.of("ahead:", "behind:", "slow:", "clock:")) + name,
        random.pick(List.of("isolate:", "reconnect:")) + any.name(),
        random.pick(List.of("cut:", "oneway:", "mend:", "partition:")) + link,
        random.pick(List.of("drop:" + link + ":1", "heal", "wipe:" + name))));
    for (int i = 0; i < 2; i++) {
      offers.add((machine.faults().contains("crash") ? "restart:" : "crash:") + name);
    }
    if (!scene.writer().isEmpty()) {
      offers.add(random.pick(List.of("write", "manual", "automatic", "automatic")));
    }
    if (!any.timers().isEmpty()) {
      String timer = random.pick(List.copyOf(any.timers().keySet()));
      offers.add("timeout:" + any.name() + ":" + timer.replaceAll("[^A-Za-z0-9]+", "-"));
    }
    Stream.iterate(0, button -> button < game.buttons().size(), button -> button + 1)
        .forEach(button -> offers.add("act:" + button));
    offers.removeIf(offer -> forbidden.stream().anyMatch(offer::startsWith));
    return random.pick(offers);
  }

  @Override
  public void close() {
    cluster.close();
  }

  /** The game, which also hands over its cluster. */
  private final class Watched implements Game {
    @Override
    public String name() {
      return game.name();
    }

    @Override
    public Label label() {
      return game.label();
    }

    @Override
    public List<Integer> sizes() {
      return game.sizes();
    }

    @Override
    public List<Record> buttons() {
      return game.buttons();
    }

    @Override
    public void setUp(Cluster started, List<String> nodes, Match begun) {
      cluster = started;
      match = begun;
      game.setUp(started, nodes, begun);
    }
  }
}
