package dev.understudy.detection.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.FixedTimeout;
import dev.understudy.detection.HealthChecker;
import dev.understudy.detection.HealthChecker.Opinion;
import dev.understudy.detection.Server;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Stories about suspicions: right ones, wrong ones, and a wrong question. */
public final class DetectionScenarios {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofMillis(500);
  private static final List<String> OBSERVERS = List.of("byzantium", "cyrene", "delphi");

  private DetectionScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        DesignWeakness.OUTAGE.shownBy(new Scenario(
            "alive-is-not-ready",
            "A server that loads its data is alive: if you restart it each time, it is never ready",
            DetectionScenarios::aliveIsNotReady)),
        new Scenario(
            "one-observer-is-cut-off",
            "One observer behind a broken link is outvoted by the other two",
            DetectionScenarios::oneObserverIsCutOff),
        new Scenario(
            "slow-is-not-dead",
            "A garbage collection looks like a crash until it ends",
            DetectionScenarios::slowIsNotDead));
  }

  /**
   * Starts the server athens, which needs this long to load its data, and three observers:
   * byzantium, cyrene and delphi, which check it every second.
   *
   * @param detectors creates the detector of each observer
   */
  public static void start(
      Cluster cluster, Duration loading, Supplier<? extends FailureDetector> detectors) {
    cluster.start(() -> new Server(loading), "athens");
    cluster.start(
        () -> new HealthChecker("athens", INTERVAL, PATIENCE, detectors.get()),
        OBSERVERS.toArray(String[]::new));
  }

  /** The number of observers that suspect athens now. */
  public static long suspecting(Cluster cluster) {
    return OBSERVERS.stream()
        .filter(name -> cluster.state(name, Opinion.class).isSuspected())
        .count();
  }

  private static FixedTimeout threeMissedChecks() {
    return FixedTimeout.afterMissedChecks(INTERVAL, PATIENCE, 3);
  }

  private static Verdict slowIsNotDead(Cluster cluster) {
    start(cluster, Duration.ZERO, DetectionScenarios::threeMissedChecks);
    cluster.runFor(Duration.ofSeconds(5));
    cluster.pause("athens", Duration.ofSeconds(6));
    cluster.runFor(Duration.ofSeconds(5));
    long during = suspecting(cluster);
    cluster.runFor(Duration.ofSeconds(3));
    long after = suspecting(cluster);
    return new Verdict(
        during == 3 && after == 0,
        "during a pause of 6 s " + during + " of 3 observers suspect athens, 2 s later " + after);
  }

  private static Verdict oneObserverIsCutOff(Cluster cluster) {
    start(cluster, Duration.ZERO, DetectionScenarios::threeMissedChecks);
    cluster.partition("byzantium", "athens cyrene delphi");
    cluster.runFor(Duration.ofSeconds(10));
    long wrong = suspecting(cluster);
    cluster.crash("athens");
    cluster.runFor(Duration.ofSeconds(5));
    long right = suspecting(cluster);
    return new Verdict(
        wrong == 1 && right == 3,
        wrong + " of 3 suspects a healthy athens, " + right + " of 3 a crashed one; 2 are needed");
  }

  /**
   * An operator first restarts a server that is not ready, as if it had failed, and then leaves it
   * alone.
   */
  private static Verdict aliveIsNotReady(Cluster cluster) {
    start(cluster, Duration.ofSeconds(20), DetectionScenarios::threeMissedChecks);
    int restarts = 0;
    while (restarts < 5 && !isReady(cluster)) {
      cluster.runFor(Duration.ofSeconds(10));
      if (!isReady(cluster)) {
        cluster.crash("athens");
        cluster.restart("athens");
        restarts++;
      }
    }
    boolean wasReady = isReady(cluster);
    cluster.runFor(Duration.ofSeconds(22));
    return new Verdict(
        !wasReady && isReady(cluster) && suspecting(cluster) == 0,
        "after " + restarts + " restarts, one every 10 s, athens is not ready; left alone it is,"
            + " 20 s later");
  }

  private static boolean isReady(Cluster cluster) {
    return cluster.state("cyrene", Opinion.class).isReady();
  }
}
