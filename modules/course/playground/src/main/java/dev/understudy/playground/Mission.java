package dev.understudy.playground;

import dev.understudy.launch.internal.PlainJson;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.games.Game;
import dev.understudy.zoo.games.Harm;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A weakness to exploit. The missions are listed in {@code missions.json}, in the order of the course.
 *
 * @param promise the one that the task is to break, as the page names it if another design keeps it
 * @param nodes the number of members
 * @param seed one with which the same node leads in the game and in its repair
 * @param forbidden the kinds of moves that would miss the point
 * @param clues the first two steps of the hint: where to look, and the idea
 * @param hint its last step: instructions, which the tests read and follow
 * @param solution the moves of the hint, at times that win with that seed
 * @param repair the game against which those moves fail
 * @param moral why they fail there, and what that costs
 * @param isWonByRepair true if the task goes on until the player has found a design that holds
 */
record Mission(
    String name,
    String title,
    String task,
    String promise,
    String game,
    int nodes,
    int seed,
    List<String> forbidden,
    List<String> clues,
    String hint,
    String solution,
    String repair,
    String moral,
    boolean isWonByRepair) {
  static final List<Mission> ALL = read();

  static Optional<Mission> named(String name) {
    return ALL.stream().filter(mission -> mission.name.equals(name)).findFirst();
  }

  /** What breaks the mission's promise in this game: its own, or another design. */
  Goal goal(String design) {
    boolean isOwn = design.equals(game);
    return switch (name) {
      case "unsynced-write", "lost-disk" ->
        isOwn ? Goal.backWithoutWrite() : Goal.of(Harm.LOST_WRITE);
      case "lost-write", "fast-clock" -> Goal.of(Harm.LOST_WRITE);
      case "two-coordinators", "double-vote" -> Goal.of(Harm.TWO_LEADERS);
      case "split-brain", "defeat-lease" -> Goal.of(Harm.OVERWRITE);
      case "lost-item" -> Goal.lostItem();
      case "stale-backup" -> Goal.tenLost();
      case "stalled-writes" -> Goal.stalled();
      case "false-alarm" -> Goal.falseAlarm();
      case "stale-leader" -> Goal.staleLeader();
      case "stuck-failover" -> Goal.stuck();
      case "wrong-parts" -> isOwn ? Goal.lostAndOverwritten() : Goal.ANY;
      default -> throw new IllegalStateException("the mission " + name + " has no goal");
    };
  }

  /** Refuses a link with a forbidden move, or with a game that the page cannot switch to. */
  void checkRules(Link link, Game played) {
    List<String> concepts =
        Stream.of(game, repair).map(it -> Lessons.game(it).label().concept()).toList();
    if (!concepts.contains(played.label().concept())) {
      throw new IllegalArgumentException(
          name + " is played in the games " + game + " and " + repair + ", or their other designs");
    }
    for (Move move : link.moves()) {
      if (forbidden.contains(move.kind().word())) {
        throw new IllegalArgumentException("in " + name + " you may not " + move.words());
      }
    }
  }

  private static List<Mission> read() {
    try (InputStream json = Mission.class.getResourceAsStream("missions.json")) {
      return List.of(PlainJson.MAPPER.readValue(json, Mission[].class));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
