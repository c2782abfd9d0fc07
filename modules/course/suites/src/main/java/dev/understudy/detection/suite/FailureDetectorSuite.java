package dev.understudy.detection.suite;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Cluster;
import dev.understudy.coach.Trial;
import dev.understudy.detection.FailureDetector;
import dev.understudy.zoo.detection.chaos.DetectionSubject;
import dev.understudy.zoo.detection.chaos.Judged;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a failure detector that learns the rhythm of the heartbeats. Byzantium listens to the
 * heartbeats of athens and uses the detector on trial.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class FailureDetectorSuite {
  private static final String IN_TIME = "F1 a crashed process is suspected in time";
  private static final String ALLOWED = "F3 an allowed silence is not suspicious";
  private static final String USUAL = "F3 a usual silence is not suspicious";
  private static final String PHI =
      "F1 phi measures the silence beyond mean and pause, in standard deviations";
  private static final String LEAST = "F3 a deviation below 100 ms counts as 100 ms";
  private static final String LEARNED = "F1 every interval is learned, unless it ends in suspicion";
  private static final String WINDOW = "F1 the newest 1000 intervals count, and no others";

  private static final int FEW = 2;
  private static final int MANY = 30;

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration LOOK = Duration.ofMillis(200);

  /**
   * A new detector with a threshold of phi 8.
   *
   * @param expected the expected interval, until others were seen
   * @param acceptablePause a silence that is not suspicious
   */
  protected abstract FailureDetector detector(Duration expected, Duration acceptablePause);

  /** Athens and byzantium in one story. */
  private final class Stage {
    final Cluster cluster;
    final Drummer athens = new Drummer("byzantium");
    final Listener byzantium;
    boolean isSuspected;

    Stage(Cluster cluster, Duration expected) {
      this.cluster = cluster;
      byzantium = new Listener(new Judged(detector(expected, PAUSE), PAUSE));
      cluster.start(() -> byzantium, "byzantium");
      cluster.start(() -> athens, "athens");
    }

    /** Lets time pass, and asks byzantium again and again. */
    Stage run(Duration length) {
      Duration end = cluster.now().plus(length);
      while (cluster.now().compareTo(end) < 0) {
        Duration left = end.minus(cluster.now());
        cluster.runFor(left.compareTo(LOOK) < 0 ? left : LOOK);
        isSuspected = cluster.await(byzantium.ask());
      }
      return this;
    }

    Stage drum(Duration shortest, Duration longest, Duration length) {
      cluster.await(athens.drum(shortest, longest));
      return run(length);
    }

    Stage silence(Duration length) {
      cluster.await(athens.fallSilent());
      return run(length);
    }

    void expectSuspicionWithin(Duration limit, String after) {
      silence(limit);
      unless(
          isSuspected,
          IN_TIME,
          () -> after + ", athens has been silent for " + limit.toMillis()
              + " ms and is not suspected");
    }
  }

  @Test
  @Order(11)
  @Tag("suspects")
  @DisplayName("A process that falls silent is suspected, and one that was never heard is not")
  void suspects() {
    Trial.withSeeds(
        FEW,
        cluster -> new Stage(cluster, SECOND)
            .run(SECOND.multipliedBy(10))
            .drum(SECOND, SECOND, SECOND.multipliedBy(60))
            .expectSuspicionWithin(SECOND.multipliedBy(6), "after a heartbeat every second"));
  }

  @Test
  @Order(12)
  @Tag("suspects")
  @DisplayName("The next heartbeat withdraws the suspicion, however long the silence was")
  void withdraws() {
    Trial.withSeeds(
        FEW,
        cluster -> new Stage(cluster, SECOND)
            .drum(SECOND, SECOND, SECOND.multipliedBy(20))
            .silence(SECOND.multipliedBy(30))
            .drum(SECOND, SECOND, SECOND.multipliedBy(5))
            .expectSuspicionWithin(SECOND.multipliedBy(7), "after an outage of 30 s"));
  }

  @Test
  @Order(13)
  @Tag("suspects")
  @DisplayName("A garbage collection of 3 s is allowed, and a heartbeat may be a little late")
  void pauses() {
    Trial.withSeeds(FEW, cluster -> {
      Stage stage = new Stage(cluster, SECOND)
          .drum(SECOND, SECOND, SECOND.multipliedBy(1200).plusMillis(50))
          .silence(SECOND.multipliedBy(4).plusMillis(250));
      unless(
          !stage.isSuspected,
          ALLOWED,
          "a heartbeat came every second, 3 s more are allowed, and after 4.3 s athens is suspected");
      stage.drum(SECOND, SECOND, SECOND);
      for (int i = 0; i < 10; i++) {
        cluster.pause("athens", PAUSE);
        stage.run(PAUSE);
        unless(!stage.isSuspected, ALLOWED, "athens paused for 3 s and is suspected");
        stage.run(SECOND.multipliedBy(2));
      }
    });
  }

  @Test
  @Order(14)
  @Tag("suspects")
  @DisplayName("After the first heartbeat, the two guesses decide when phi reaches 8")
  void firstHeartbeat() {
    Trial.withSeeds(1, cluster -> {
      new Heartbeats(this, 1000, 3000, 0).expectSuspicionFrom(5306, PHI);
      new Heartbeats(this, 1000, 0, 700).expectSuspicionFrom(2306, PHI);
      new Heartbeats(this, 400000, 500, 90000).expectSuspicionFrom(923099, PHI);
    });
  }

  @Test
  @Order(21)
  @Tag("learns")
  @DisplayName("Quick heartbeats are learned: a silence becomes suspicious sooner than expected")
  void learnsQuickRhythm() {
    Duration quick = Duration.ofMillis(200);
    Trial.withSeeds(
        FEW,
        cluster -> new Stage(cluster, SECOND.multipliedBy(5))
            .drum(quick, quick, SECOND.multipliedBy(300))
            .expectSuspicionWithin(
                SECOND.multipliedBy(5), "after 1500 heartbeats, one every 200 ms"));
  }

  @Test
  @Order(22)
  @Tag("learns")
  @DisplayName("Irregular heartbeats are learned: what is usual for them is not suspicious")
  void learnsIrregularRhythm() {
    Trial.withSeeds(FEW, cluster -> {
      Stage stage = new Stage(cluster, SECOND.multipliedBy(4))
          .drum(SECOND, SECOND.multipliedBy(7), SECOND.multipliedBy(1200))
          .silence(SECOND.multipliedBy(9));
      unless(
          !stage.isSuspected,
          USUAL,
          "heartbeats came every 1 to 7 s, 3 s more are allowed, and after 9 s athens is suspected");
      stage.expectSuspicionWithin(SECOND.multipliedBy(20), "after a heartbeat every 1 to 7 s");
    });
  }

  @Test
  @Order(23)
  @Tag("learns")
  @DisplayName("The length of an outage is not learned")
  void forgetsOutages() {
    Trial.withSeeds(
        FEW,
        cluster -> new Stage(cluster, SECOND)
            .drum(SECOND, SECOND, SECOND.multipliedBy(60))
            .silence(SECOND.multipliedBy(600))
            .drum(SECOND, SECOND, SECOND.multipliedBy(20))
            .expectSuspicionWithin(SECOND.multipliedBy(6), "after an outage of 10 min"));
  }

  @Test
  @Order(24)
  @Tag("learns")
  @DisplayName("A rhythm of long ago is forgotten")
  void forgetsOldRhythm() {
    Trial.withSeeds(
        FEW,
        cluster -> new Stage(cluster, SECOND.multipliedBy(4))
            .drum(SECOND, SECOND.multipliedBy(7), SECOND.multipliedBy(3600))
            .drum(SECOND, SECOND, SECOND.multipliedBy(1100))
            .expectSuspicionWithin(
                SECOND.multipliedBy(6), "after 1100 heartbeats, one every second"));
  }

  @Test
  @Order(25)
  @Tag("learns")
  @DisplayName("The suspicion begins where the mean and the deviation of the intervals put it")
  void meanAndDeviation() {
    Trial.withSeeds(1, cluster -> {
      new Heartbeats(this, 1000, 3000, 0)
          .after(400, 1900, 650, 650, 2750)
          .expectSuspicionFrom(8309, PHI);
      new Heartbeats(this, 5000, 0, 0).regular(200, 5000).expectSuspicionFrom(5650, PHI);
    });
  }

  @Test
  @Order(26)
  @Tag("learns")
  @DisplayName("Very regular heartbeats are judged with the least deviation")
  void leastDeviation() {
    Trial.withSeeds(1, cluster -> {
      new Heartbeats(this, 1000, 3000, 0).regular(30, 1000).expectSuspicionFrom(4523, LEAST);
      new Heartbeats(this, 40, 0, 0).regular(1000, 40).expectSuspicionFrom(563, LEAST);
    });
  }

  @Test
  @Order(27)
  @Tag("learns")
  @DisplayName("A pause and a burst are learned, and an outage is not, even if nobody asked")
  void whatIsLearned() {
    Trial.withSeeds(1, cluster -> {
      new Heartbeats(this, 1000, 3000, 0).after(5250, 0, 0, 30).expectSuspicionFrom(13957, LEARNED);
      new Heartbeats(this, 1000, 3000, 0).after(5350).expectSuspicionFrom(5306, LEARNED);
      new Heartbeats(this, 1000, 3000, 0)
          .after(2500, 60000, 60000, 300)
          .expectSuspicionFrom(8498, LEARNED);
    });
  }

  @Test
  @Order(28)
  @Tag("learns")
  @DisplayName("An interval is forgotten when 1000 newer ones are known")
  void window() {
    Trial.withSeeds(1, cluster -> {
      new Heartbeats(this, 1000, 60000, 0)
          .after(50000)
          .regular(999, 1000)
          .expectSuspicionFrom(69143, WINDOW);
      new Heartbeats(this, 1000, 60000, 0)
          .after(50000)
          .regular(1000, 1000)
          .expectSuspicionFrom(61523, WINDOW);
      new Heartbeats(this, 1000, 60000, 0)
          .regular(998, 1000)
          .after(50000, 20000, 9000)
          .expectSuspicionFrom(69852, WINDOW);
      new Heartbeats(this, 1000, 60000, 0)
          .after(50000)
          .regular(999, 1000)
          .after(600000)
          .expectSuspicionFrom(69143, WINDOW);
      new Heartbeats(this, 1000, 3000, 0)
          .regular(1000, 2000)
          .regular(600, 500)
          .expectSuspicionFrom(7940, WINDOW);
    });
  }

  @Test
  @Order(31)
  @Tag("survives-chaos")
  @DisplayName("Whatever breaks, the promises hold; afterwards who is gone is suspected")
  void chaos() {
    Trial.underChaos(
        MANY,
        new DetectionSubject(
            "failure-detector", () -> detector(DetectionSubject.INTERVAL, DetectionSubject.PAUSE)));
  }
}
