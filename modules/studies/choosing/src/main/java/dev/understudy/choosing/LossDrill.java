package dev.understudy.choosing;

import dev.understudy.choosing.Design.Loss;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures what a loss costs a {@link Design}, in virtual time. It builds the design from the nodes
 * of the lessons. Then it destroys each machine, site or region in turn, and also cuts each off
 * while clients write on both sides.
 */
public final class LossDrill {
  /** What serves the clients after a loss. */
  public enum Rescue {
    /** A standby that is promoted automatically. */
    FAILOVER("a standby, promoted automatically"),
    /** The best remaining copy, which may be the primary, after a person has stepped in. */
    PERSON("a copy, after a person steps in"),
    /** A new machine, from a backup. */
    BACKUP("a restored backup"),
    /** There is nothing left. */
    NOBODY("nobody");

    private final String words;

    Rescue(String words) {
      this.words = words;
    }

    /** In words, for a table. */
    public String words() {
      return words;
    }
  }

  /**
   * The worst of all runs.
   *
   * @param rescue that of the run with the longest outage
   * @param rto the longest time without service after the loss; empty if service never returns
   * @param rpo the length of the period whose writes are lost; empty if everything is lost
   * @param worstRuns the run with this RTO, and then the one with this RPO if that is another
   * @param notMeasured why nothing was simulated; RTO and RPO are empty then
   */
  public record Cost(
      Loss loss,
      Rescue rescue,
      Optional<Duration> rto,
      Optional<Duration> rpo,
      List<Run> worstRuns,
      Optional<String> notMeasured) {
    /** True if it is within the objectives. */
    public boolean meets(Design.Objectives objectives) {
      return rto.isPresent()
          && rpo.isPresent()
          && rto.get().compareTo(objectives.rto()) <= 0
          && rpo.get().compareTo(objectives.rpo()) <= 0;
    }
  }

  private final Layout layout;
  private final WorstCase worstCase;
  private final int runs;

  /** Creates a drill that plays each incident with seed 1, and the worst with the seeds up to {@code runs}. */
  public LossDrill(Design design, int runs) {
    layout = new Layout(design);
    worstCase = new WorstCase(layout);
    this.runs = runs;
  }

  /** Everything that the drill plays. A place without machines interrupts nothing and is left out. */
  public List<Incident> incidents() {
    return Arrays.stream(Loss.values())
        .flatMap(loss -> layout.incidents(loss).stream())
        .toList();
  }

  /**
   * Plays one of the {@link #incidents}. The same seed gives the same run.
   *
   * @throws IllegalArgumentException if it is none of them, or the design cannot be simulated
   */
  public Run play(Incident incident, long seed) {
    if (layout.obstacle().isPresent()) {
      throw new IllegalArgumentException("not measured: " + layout.obstacle().get());
    }
    if (!incidents().contains(incident)) {
      throw new IllegalArgumentException(
          incident.word() + " hits no machine: take one of incidents()");
    }
    return worstCase.of(Rehearsal.play(layout, incident, seed));
  }

  /** Measures the worst loss of this size. */
  public Cost measure(Loss loss) {
    return measure(loss, incident -> {});
  }

  Cost measure(Loss loss, Consumer<Incident> onPlayed) {
    if (layout.obstacle().isPresent()) {
      return new Cost(
          loss, Rescue.NOBODY, Optional.empty(), Optional.empty(), List.of(), layout.obstacle());
    }
    List<Run> all = new ArrayList<>();
    for (Incident incident : layout.incidents(loss)) {
      all.add(play(incident, 1));
      onPlayed.accept(incident);
    }
    for (Run run : worstOf(all)) {
      for (int seed = 2; seed <= runs; seed++) {
        all.add(play(run.incident(), seed));
      }
    }
    List<Run> worst = worstOf(all);
    Run slowest = worst.get(0);
    Run lossiest = worst.get(worst.size() - 1);
    return new Cost(
        loss, slowest.cost().rescue(), slowest.rto(), lossiest.rpo(), worst, Optional.empty());
  }

  private static List<Run> worstOf(List<Run> all) {
    Run slowest = Collections.max(all, by(Run::rto).thenComparing(by(Run::rpo)));
    Run lossiest = Collections.max(all, by(Run::rpo).thenComparing(by(Run::rto)));
    return Stream.of(slowest, lossiest).distinct().toList();
  }

  private static Comparator<Run> by(Function<Run, Optional<Duration>> figure) {
    return Comparator.comparing(run -> figure.apply(run).orElse(ChronoUnit.FOREVER.getDuration()));
  }
}
