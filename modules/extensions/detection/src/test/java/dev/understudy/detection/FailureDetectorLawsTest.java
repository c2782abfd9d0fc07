package dev.understudy.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** The promises F1 to F4 for heartbeats of any rhythm. Times are in ms. */
class FailureDetectorLawsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int PAUSE = 3000;

  /**
   * A detector that has heard the heartbeats of some minutes.
   *
   * @param last when the last one came
   * @param bound after so long a silence it suspects the process, by its settings and what it heard
   */
  record Watched(FailureDetector detector, long last, long bound) {
    boolean isSuspectedAfter(long silence) {
      return detector.isSuspected(Duration.ofMillis(last + silence));
    }
  }

  @Provide
  Arbitrary<Watched> watched() {
    Arbitrary<List<Integer>> rhythms = Arbitraries.integers()
        .between(200, 3000)
        .flatMap(shortest -> Arbitraries.integers()
            .between(shortest, shortest + 800)
            .list()
            .ofMinSize(1)
            .ofMaxSize(200));
    return Combinators.combine(rhythms, Arbitraries.of(true, false)).as(this::listen);
  }

  private Watched listen(List<Integer> rhythm, boolean learns) {
    PhiAccrual phi = new PhiAccrual(8, SECOND, Duration.ofMillis(PAUSE));
    FixedTimeout fixed = new FixedTimeout(SECOND.multipliedBy(5));
    FailureDetector detector = learns ? phi : fixed;
    long now = 0;
    detector.heartbeat(Duration.ZERO);
    for (int interval : rhythm) {
      now += interval;
      detector.heartbeat(Duration.ofMillis(now));
    }
    double deviation = Math.max(100, Math.sqrt(phi.variance()));
    return new Watched(detector, now, learns ? (long) (phi.mean() + PAUSE + 6 * deviation) : 5001);
  }

  @Property
  @Label("F1 A crashed process is suspected within the bound that follows from the settings")
  void detects(@ForAll("watched") Watched watched) {
    assertThat(watched.isSuspectedAfter(watched.bound)).isTrue();
  }

  @Property
  @Label("F2 A suspicion does not end while the process is silent")
  void grows(
      @ForAll("watched") Watched watched,
      @ForAll @IntRange(max = 20_000) int silence,
      @ForAll @IntRange(max = 20_000) int more) {
    if (watched.isSuspectedAfter(silence)) {
      assertThat(watched.isSuspectedAfter(silence + more)).isTrue();
    }
    if (watched.detector instanceof PhiAccrual phi) {
      assertThat(phi.phi(Duration.ofMillis(watched.last + silence + more)))
          .isGreaterThanOrEqualTo(phi.phi(Duration.ofMillis(watched.last + silence)));
    }
  }

  @Property
  @Label("F3 A pause that the settings allow for is not suspicious")
  void allowsForPauses(
      @ForAll("watched") Watched watched, @ForAll @IntRange(max = PAUSE) int pause) {
    assertThat(watched.isSuspectedAfter(pause)).isFalse();
  }

  @Property
  @Label("F4 The next heartbeat withdraws a suspicion")
  void withdraws(
      @ForAll("watched") Watched watched, @ForAll @IntRange(max = 10_000_000) int silence) {
    Duration back = Duration.ofMillis(watched.last + silence);
    watched.detector.heartbeat(back);
    assertThat(watched.detector.isSuspected(back)).isFalse();
  }
}
