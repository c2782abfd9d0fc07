package dev.understudy.playground;

import dev.understudy.cluster.NodeView;
import dev.understudy.zoo.games.Ledger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that the page draws of one moment. Times are {@link Millis}.
 *
 * @param previous the time of the last event before this moment
 * @param next the time of the next event
 * @param termWord "term" or "epoch", as the nodes call it
 * @param writes null if no client keeps a ledger
 * @param verdict null until the goal is reached, or an exception ends the run
 * @param harms each promise that the run of a mission has broken, whatever its goal; earliest first
 * @param staleRead the latest one of a design that may give them; "" if there was none
 * @param hash that of the trace so far
 * @param whyNot why the moves have not won the mission yet; "" if there is nothing to say
 * @param writer "automatic" or "manual", as alice writes; "" if she cannot be told to
 */
record Scene(
    double at,
    double previous,
    double next,
    List<Actor> actors,
    List<Wire> wires,
    List<Flight> flights,
    List<Span> spans,
    List<Line> lines,
    String termWord,
    Writes writes,
    Verdict verdict,
    List<Verdict> harms,
    String staleRead,
    boolean isOver,
    String hash,
    String whyNot,
    String writer,
    List<Challenge.Standing> challenges) {
  /**
   * A member, a helper or a client.
   *
   * @param view null for a client
   * @param timers the time left on each
   * @param faults the kinds of the faults that affect it, and "STONITH" if that has caused its crash
   * @param clock how its clock is wrong; "" if it is right
   */
  record Actor(
      String name,
      boolean isMember,
      boolean leads,
      NodeView view,
      String note,
      Map<String, Double> timers,
      List<String> faults,
      String clock) {}

  /** The link between two actors, and in which directions it is cut. */
  record Wire(String from, String to, boolean isCut, boolean isCutBack) {}

  /** A message that has come this part of its way. A blocked one is shown on its way to the cut. */
  record Flight(String from, String to, double part, boolean isBlocked, String type, String text) {}

  /** A time in which a node led, or had a fault of this kind. */
  record Span(String node, String kind, long term, double from, double to) {
    Span until(double end) {
      return new Span(node, kind, term, from, end);
    }
  }

  /** A line of the list of events. */
  record Line(double at, String text, boolean isMove) {}

  /** A {@link Ledger} in the page's units. */
  record Writes(Map<Integer, Double> acknowledged, List<Integer> lost, List<Span> outages) {
    static Writes of(Ledger ledger) {
      Map<Integer, Double> acknowledged = new TreeMap<>();
      ledger.acknowledged().forEach((write, at) -> acknowledged.put(write, Millis.of(at)));
      return new Writes(
          acknowledged,
          ledger.lost(),
          ledger.outages().stream()
              .map(outage ->
                  new Span("", "outage", 0, Millis.of(outage.from()), Millis.of(outage.to())))
              .toList());
    }
  }
}
