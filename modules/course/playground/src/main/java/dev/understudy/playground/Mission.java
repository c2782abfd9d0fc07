package dev.understudy.playground;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * A weakness to exploit. The missions are listed in {@code missions.json}, in the order of the course.
 *
 * @param nodes the number of members
 * @param seed one with which the same node leads in the game and in its repair
 * @param forbidden the kinds of moves that would miss the point
 * @param clues the first two steps of the hint: where to look, and the idea
 * @param hint its last step: instructions, which the tests read and follow
 * @param solution the moves of the hint, at times that win with that seed
 * @param repair the game against which those moves fail
 * @param moral why they fail there, and what that costs
 */
record Mission(
    String name,
    String title,
    String task,
    String game,
    int nodes,
    int seed,
    List<String> forbidden,
    List<String> clues,
    String hint,
    String solution,
    String repair,
    String moral) {
  static final List<Mission> ALL = read();

  static Optional<Mission> named(String name) {
    return ALL.stream().filter(mission -> mission.name.equals(name)).findFirst();
  }

  Goal goal() {
    return switch (name) {
      case "stale-backup" -> Goal.tenLost();
      case "stalled-writes" -> Goal.stalled();
      case "false-alarm" -> Goal.falseAlarm();
      case "stuck-failover" -> Goal.stuck();
      case "wrong-parts" -> Goal.lostAndOverwritten();
      default -> Goal.ANY;
    };
  }

  /** Refuses a link with another game or a forbidden move. */
  void checkRules(Link link) {
    if (!List.of(game, repair).contains(link.setup().game())) {
      throw new IllegalArgumentException(
          name + " is played in the games " + game + " and " + repair);
    }
    for (Move move : link.moves()) {
      if (forbidden.contains(move.kind().word())) {
        throw new IllegalArgumentException("in " + name + " you may not " + move.words());
      }
    }
  }

  private static List<Mission> read() {
    try (InputStream json = Mission.class.getResourceAsStream("missions.json")) {
      return List.of(new ObjectMapper().readValue(json, Mission[].class));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
