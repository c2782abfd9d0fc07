package dev.understudy.choosing;

import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What one incident did to a design.
 *
 * @param rescue what brought the service back; empty if the primary kept serving
 * @param reason why a person was needed; "" if none was
 * @param rto the longest time without service for the clients outside the incident; empty if service
 *     never returns
 * @param rpo the length of the period whose acknowledged writes are lost; empty if all are
 */
public record Run(
    Incident incident,
    long seed,
    Optional<Rescue> rescue,
    String reason,
    Optional<Duration> rto,
    Optional<Duration> rpo,
    List<Step> steps) {
  /** Something that happened this long after the incident. */
  public record Step(Duration after, String what) {}

  public Run {
    steps = List.copyOf(steps);
  }

  /** The incident, and why it needed a person. */
  public String words() {
    return incident.words() + (reason.isEmpty() ? "" : ": " + reason);
  }

  /** The cost of this run alone. A primary that kept serving counts as a failover. */
  public Cost cost() {
    return new Cost(
        incident.loss(), rescue.orElse(Rescue.FAILOVER), rto, rpo, List.of(this), Optional.empty());
  }

  /** The steps and the figures, for a terminal. */
  public String text() {
    return table().text() + "\n\nAt worst: RTO " + Review.rtoText(cost()) + ", RPO "
        + Review.rpoText(cost());
  }

  /** The steps in order. */
  public Table table() {
    return Display.table(
        List.of("after", "what happens"),
        steps.stream()
            .map(step -> Display.row(Review.text(step.after()), step.what()))
            .toList());
  }
}
