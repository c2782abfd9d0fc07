package dev.understudy.sockets.internal.traffic;

import dev.understudy.sim.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that a node has done in a task, such as "sent to db: POST /orders/17".
 *
 * @param peer the other end of the connection, or null if there is none
 */
public record NodeStep(String node, Verb verb, String peer, Event event) {
  /** What the node did with the event. */
  public enum Verb {
    SENT,
    RECEIVED,
    RAN
  }

  /**
   * What it shares with its repetitions. The peer counts by its place among the nodes, so that names
   * do not matter. It comes last, so that many clients do not drown one database.
   */
  public List<String> kind(List<String> nodes) {
    List<String> kind = new ArrayList<>(List.of(verb.name()));
    kind.addAll(event.kind());
    kind.add("peer");
    kind.add(Integer.toString(peer == null ? -1 : nodes.indexOf(peer)));
    return kind;
  }

  public String words() {
    String start = switch (verb) {
      case SENT -> peer == null ? "sent to " : "sent to " + peer + ": ";
      case RECEIVED -> peer == null ? "received on " : "received from " + peer + ": ";
      case RAN -> "ran ";
    };
    return start + event.words();
  }

  /**
   * Draws a kind word by word. So neither a frequent kind drowns the others, nor a path that has
   * a new name in each request.
   */
  public static List<String> draw(List<List<String>> kinds, RandomStream random) {
    List<List<String>> rest = kinds;
    for (int length = 1; rest.size() > 1; length++) {
      int known = length;
      List<String> start =
          random.pick(rest.stream().map(kind -> start(kind, known)).distinct().toList());
      rest = rest.stream().filter(kind -> start(kind, known).equals(start)).toList();
    }
    return rest.get(0);
  }

  private static List<String> start(List<String> kind, int length) {
    return kind.subList(0, Math.min(length, kind.size()));
  }
}
