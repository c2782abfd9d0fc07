package dev.understudy.playground;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What the player does at a moment, written as {@code 500:cut:athens:cyrene}. */
record Move(Duration at, Kind kind, List<String> arguments) {
  /** The kinds of moves. Their words have a place for each argument, and nodes come first. */
  enum Kind {
    CRASH(1, "crash %s"),
    WIPE(1, "wipe the disk of %s"),
    RESTART(1, "restart %s"),
    PAUSE(1, "pause %s"),
    RESUME(1, "resume %s"),
    ISOLATE(1, "isolate %s"),
    RECONNECT(1, "reconnect %s"),
    AHEAD(1, "put the clock of %s 1 s ahead"),
    BEHIND(1, "put the clock of %s 1 s back"),
    SLOW(1, "halve the speed of the clock of %s"),
    CLOCK(1, "correct the clock of %s"),
    CUT(2, "cut %s ↔ %s"),
    ONEWAY(2, "cut %s → %s"),
    MEND(2, "mend %s ↔ %s"),
    DROP(2, "drop a message %s → %s (number %s in flight)"),
    TIMEOUT(1, "make %s time out (%s timer)"),
    WRITE(0, "send one write"),
    MANUAL(0, "stop alice"),
    AUTOMATIC(0, "let alice write"),
    PARTITION(0, "partition %s | %s"),
    HEAL(0, "heal everything"),
    ACT(0, "press button %s");

    private final int nodes;
    private final String words;

    Kind(int nodes, String words) {
      this.nodes = nodes;
      this.words = words;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    private long arguments() {
      return words.chars().filter(letter -> letter == '%').count();
    }
  }

  static Move parse(String text) {
    List<String> parts = List.of(text.split(":", -1));
    for (Kind kind : Kind.values()) {
      if (parts.size() == kind.arguments() + 2 && parts.get(1).equals(kind.word())) {
        return new Move(Millis.parse(parts.get(0)), kind, parts.subList(2, parts.size()));
      }
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a move like 500:crash:athens: copy the whole link");
  }

  /** The nodes without which it cannot be made. */
  List<String> nodes() {
    return arguments.subList(0, kind.nodes);
  }

  /** The two sides of a partition, each written as {@code athens_cyrene}. */
  List<List<String>> sides() {
    return arguments.stream().map(side -> List.of(side.split("_"))).toList();
  }

  String words() {
    return kind.words.formatted(arguments.toArray()).replace("_", ", ");
  }
}
