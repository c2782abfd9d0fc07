package dev.understudy.systems.suite;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.coach.Trial;
import dev.understudy.coach.TrialFailure;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges the design of a cluster by what a season of disasters costs the shops that pay with it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class PaymentClusterSuite {
  private static final int SEASONS = 2;

  /** What was played for each class on trial: all tests ask about the same seasons. */
  private static final ClassValue<Map<Long, Season>> PLAYED = new ClassValue<>() {
    @Override
    protected Map<Long, Season> computeValue(Class<?> trial) {
      return new TreeMap<>();
    }
  };

  /** Starts the nodes. */
  protected abstract void start(Cluster cluster);

  /** A new client, as each shop has one. */
  protected abstract Client client();

  /** Receives the scores of a design that has met all objectives, and its worst incident. */
  protected void tell(String report) {}

  private Town town(Cluster cluster) {
    return new Town(cluster, this::start, this::client);
  }

  private void expect(Objective objective) {
    Trial.withSeeds(SEASONS, cluster -> {
      Season season = season(cluster);
      Objective first = Objective.LOSS.isMet(season) ? objective : Objective.LOSS;
      if (!first.isMet(season)) {
        Report report = new Report(season, first);
        String text = first.promise() + " \u2014 but here it is " + first.found(season) + "\n\n"
            + report.text(cluster.trace().seed());
        throw TrialFailure.showing(text, worst(cluster, report));
      }
    });
  }

  private Season season(Cluster cluster) {
    Map<Long, Season> played = PLAYED.get(getClass());
    long seed = cluster.trace().seed();
    if (!played.containsKey(seed)) {
      played.put(seed, Season.play(cluster, this::town));
    }
    return played.get(seed);
  }

  /** Repeats the worst incident, now with a trace. */
  private Trace worst(Cluster cluster, Report report) {
    Incident again = town(cluster).suffer(report.worst().disaster());
    return Report.told(cluster.trace(), again);
  }

  @Test
  @Order(1)
  @Tag("safe")
  @DisplayName("What a shop was told to be paid stays paid")
  void losesNothing() {
    expect(Objective.LOSS);
  }

  @Test
  @Order(2)
  @Tag("recovers")
  @DisplayName("After each disaster the shops soon take payments again")
  void recovers() {
    expect(Objective.OUTAGE);
  }

  @Test
  @Order(3)
  @Tag("available")
  @DisplayName("All outages of a season together are short, and no leader is replaced without need")
  void isAvailable() {
    expect(Objective.AVAILABILITY);
  }

  @Test
  @Order(4)
  @Tag("fast")
  @DisplayName("While nothing is broken, no customer waits")
  void isFast() {
    expect(Objective.LATENCY);
    Trial.withSeeds(1, cluster -> {
      Report report = new Report(season(cluster), Objective.AVAILABILITY);
      String timeline = worst(cluster, report).events().stream()
          .filter(event -> event instanceof RoleChanged
              || event instanceof FaultBegan
              || event instanceof FaultEnded)
          .map(Trace::line)
          .collect(Collectors.joining("\n"));
      tell(report.text(cluster.trace().seed()) + "\n\n" + timeline);
    });
  }
}
