package dev.understudy.playground;

import dev.understudy.chaos.Sometimes;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.zoo.games.Game;
import dev.understudy.zoo.games.Harm;
import dev.understudy.zoo.games.Match;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A game in progress. It goes on after a broken promise, to show what follows, but not after a node has thrown. */
final class LiveRun {
  static final Duration LONGEST = Duration.ofSeconds(60);

  /** Checks fall on moves and on multiples of this, so that the verdict does not depend on the page's frames. */
  static final long CHECK_MILLIS = 10;

  private final Game game;
  private final Goal goal;
  private final Cluster cluster;
  private final Match match;
  private final JavaCell cell = new JavaCell();
  private final Player player;
  private final Camera camera;
  private final Map<Challenge, Challenge.Standing> challenges = new LinkedHashMap<>();
  private final Map<Harm, Verdict> harms = new LinkedHashMap<>(); // the first of each kind
  private Link reached;
  private Duration goalMissedAt = Duration.ZERO;
  private Verdict verdict; // null until the goal is reached
  private String staleRead = "";
  private Verdict thrown; // null unless a node has thrown, which ends the run
  private boolean hasWipedDisk;

  LiveRun(Game game, Goal goal, Link.Setup setup) {
    this(game, goal, List.of(), setup);
  }

  LiveRun(Game game, Goal goal, List<Challenge> offered, Link.Setup setup) {
    int size = setup.nodes() == 0 ? game.sizes().get(0) : setup.nodes();
    if (!game.sizes().contains(size)) {
      throw new IllegalArgumentException(
          game.name() + " has no run with " + size + " nodes, only with " + game.sizes());
    }
    this.game = game;
    this.goal = goal;
    offered.forEach(challenge -> challenges.put(challenge, challenge.open()));
    cluster = Cluster.simulated(setup.seed()).wakeOrder(setup.order()).offloadTime(setup.offload());
    match = game.start(cluster, game.names().subList(0, size), new Sometimes());
    player = new Player(cluster, cell);
    camera = new Camera(cluster, Optional.of(match));
    reached = new Link(setup, Duration.ZERO, List.of());
  }

  Link reached() {
    return reached;
  }

  /** Plays on to a link that continues the one it has reached. */
  void playTo(Link link) {
    if (link.at().compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("a run lasts " + LONGEST.toSeconds() + " s at most");
    }
    for (Move move : link.moves().subList(reached.moves().size(), link.moves().size())) {
      runUntil(move.at());
      step(this::check); // the move may hide a harm, or do one that a paused page must show
      if (thrown == null) {
        make(move);
      }
      runUntil(move.at());
      step(this::check);
    }
    runUntil(link.at());
    reached = link;
  }

  Scene scene() {
    boolean isOver = thrown != null || cluster.now().equals(LONGEST);
    List<Verdict> all =
        Stream.concat(harms.values().stream(), Stream.ofNullable(thrown)).toList();
    return camera.scene(
        player.diary(),
        verdict,
        isMission() ? all : List.of(),
        staleRead,
        isOver,
        this::whyNot,
        List.copyOf(challenges.values()));
  }

  /** Says nothing before the first move, after a win, and outside the game of a mission. */
  private String whyNot(List<Scene.Span> spans) {
    return Mission.named(reached.setup().mission())
        .filter(mission -> mission.game().equals(game.name()))
        .filter(mission -> verdict == null && !reached.moves().isEmpty())
        .map(mission -> thrown != null
            ? WhyNot.afterEnd(thrown)
            : new WhyNot(cluster, match, spans, cluster.now().minus(goalMissedAt))
                .of(mission.name()))
        .orElse("");
  }

  private boolean isMission() {
    return !reached.setup().mission().isEmpty();
  }

  /** The run so far as a notebook cell, given the expression that creates its game. */
  String asJava(String gameSource) {
    String last = JavaCell.until(cluster.now());
    if (thrown != null) {
      last = "try { " + last + " } catch (RuntimeException thrown) { System.out.println(thrown); }";
    }
    last += " // cluster.trace().hash() is now " + cluster.trace().hash();
    return cell.text(reached.setup(), gameSource, cluster.members(), last);
  }

  private void make(Move move) {
    hasWipedDisk |= move.kind() == Move.Kind.WIPE;
    cell.add(JavaCell.until(cluster.now()));
    int button = move.kind() == Move.Kind.ACT ? Link.number(move.arguments().get(0)) : -1;
    if (button >= 0 && button < game.buttons().size()) {
      Record act = game.buttons().get(button);
      cell.add("match.act(game.buttons().get(" + button + ")); // " + game.words(act));
      player.note(game.words(act));
      match.act(act);
    } else if (move.kind() == Move.Kind.PAUSE
        && match.pauseBeforeWrite(move.nodes().get(0))) {
      cell.add("match.pauseBeforeWrite(" + JavaCell.source(move.nodes().get(0)) + ");");
      player.note(move.words() + ", just before its next checkpoint leaves");
    } else if (match.hasWriter() && move.kind() == Move.Kind.WRITE) {
      cell.add("match.write();");
      player.note(move.words());
      match.write();
    } else if (match.hasWriter()
        && (move.kind() == Move.Kind.MANUAL || move.kind() == Move.Kind.AUTOMATIC)) {
      cell.add("match.byHand(" + (move.kind() == Move.Kind.MANUAL) + ");");
      player.note(move.words());
      match.byHand(move.kind() == Move.Kind.MANUAL);
    } else {
      player.make(move);
    }
  }

  private void runUntil(Duration moment) {
    step(() -> {
      cluster.runFor(Duration.ZERO); // nodes react to the last move, even if no time passes
      while (nextCheck().compareTo(moment) <= 0) {
        cluster.runFor(nextCheck().minus(cluster.now()));
        check();
      }
      if (cluster.now().compareTo(moment) < 0) {
        cluster.runFor(moment.minus(cluster.now()));
      }
    });
  }

  /** A promise that a node finds broken ends the run, but it is not the goal of a mission. */
  private void step(Runnable step) {
    if (thrown != null) {
      return;
    }
    try {
      step.run();
    } catch (RuntimeException failure) {
      thrown = Verdict.of(failure, cluster.now());
      if (thrown.isError() || (verdict == null && !isMission())) {
        verdict = thrown;
      }
    }
  }

  private Duration nextCheck() {
    return Duration.ofMillis((cluster.now().toMillis() / CHECK_MILLIS + 1) * CHECK_MILLIS);
  }

  private void check() {
    if (isMission()) { // the goal of free play checks every promise itself
      match
          .harms()
          .forEach((harm, broken) ->
              harms.computeIfAbsent(harm, _ -> Verdict.of(broken, cluster.now())));
    }
    checkGoal();
    challenges.replaceAll((challenge, standing) ->
        challenge.judge(cluster, match, hasWipedDisk && !standing.isMet()));
  }

  private void checkGoal() {
    try {
      goal.promise().accept(cluster, match);
      goalMissedAt = cluster.now();
    } catch (InvariantBroken broken) {
      if (goal.allowsStaleReads() && match.ledger().lost().isEmpty()) {
        staleRead = PromiseText.foundIn(broken.getMessage());
      } else if (verdict == null
          && cluster.now().minus(goalMissedAt).compareTo(goal.lasting()) >= 0) {
        verdict = Verdict.of(broken, cluster.now());
      }
    }
  }
}
