package dev.understudy.playground;

import dev.understudy.cluster.OffloadTime;
import dev.understudy.sim.WakeOrder;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A moment of a run, written as
 * {@code game=raft&seed=1&order=seeded&offload=seeded&at=900&moves=500:crash:athens,800:heal}.
 *
 * @param moves those up to this moment, earliest first
 */
record Link(Setup setup, Duration at, List<Move> moves) {
  static final int MOST_BYTES = 16 << 10;
  static final int MOST_MOVES = 200;

  /**
   * What decides a run, apart from its moves.
   *
   * @param mission "" for free play
   * @param nodes the number of members; 0 for the game's usual one
   * @param order seeded if the link names none; a {@link Replay} has its own
   * @param offload seeded if the link names none; a {@link Replay} has its own
   */
  record Setup(
      String game, String mission, long seed, int nodes, WakeOrder order, OffloadTime offload) {}

  static Link parse(String text) {
    Map<String, String> fields = new TreeMap<>();
    for (String field : text.split("&")) {
      String[] parts = URLDecoder.decode(field, StandardCharsets.UTF_8).split("=", 2);
      fields.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    Duration at = Millis.parse(fields.getOrDefault("at", "0"));
    List<Move> moves = Stream.of(fields.getOrDefault("moves", "").split(","))
        .filter(move -> !move.isEmpty())
        .map(Move::parse)
        .filter(move -> move.at().compareTo(at) <= 0)
        .sorted(Comparator.comparing(Move::at))
        .toList();
    if (moves.size() > MOST_MOVES) {
      throw new IllegalArgumentException(
          "a run has at most " + MOST_MOVES + " moves: go back, or start over");
    }
    Setup setup = new Setup(
        fields.getOrDefault("game", ""),
        fields.getOrDefault("mission", ""),
        number(fields.getOrDefault("seed", "1")),
        number(fields.getOrDefault("nodes", "0")),
        WakeOrder.of(fields.getOrDefault("order", WakeOrder.SEEDED.word())),
        OffloadTime.of(fields.getOrDefault("offload", OffloadTime.SEEDED.word())));
    return new Link(setup, at, moves);
  }

  static int number(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw new IllegalArgumentException("'" + text + "' is not a number of up to nine digits");
    }
    return Integer.parseInt(text);
  }

  /** An earlier moment of the same run. */
  Link until(Duration moment) {
    return new Link(
        setup,
        moment,
        moves.stream().filter(move -> move.at().compareTo(moment) <= 0).toList());
  }

  /** True if a run that has reached the earlier link gets here without going back. */
  boolean continues(Link earlier) {
    int made = earlier.moves.size();
    return setup.equals(earlier.setup)
        && at.compareTo(earlier.at) >= 0
        && moves.stream().limit(made).toList().equals(earlier.moves)
        && moves.stream().skip(made).allMatch(move -> move.at().compareTo(earlier.at) >= 0);
  }
}
