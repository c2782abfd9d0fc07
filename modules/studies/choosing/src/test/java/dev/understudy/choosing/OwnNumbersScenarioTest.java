package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.choosing.Run.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Delays, a fallback, and standbys that cannot be elected. The detection takes 17 s. */
class OwnNumbersScenarioTest {
  private static final Incident LOST = new Incident(Loss.MACHINE, "m0", false);
  private static final Incident CUT = new Incident(Loss.MACHINE, "m0", true);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "P / H / W    | async majority lease     | PERSON",
        "P / H / H    | quorum majority epoch    | PERSON",
        "P H // S     | async majority lease     | FAILOVER",
        "P H // S     | quorum majority lease    | FAILOVER",
        "P H H // S W | semi-sync majority epoch | FAILOVER",
        "P H W W // S | in-sync majority lease   | FAILOVER"
      })
  @DisplayName("No failover promotes a standby that cannot be elected, even if it is the nearest")
  void notElectable(String sites, String settings, Rescue rescue) {
    Design design = Layouts.design(sites, settings, "machine");
    for (int seed = 1; seed <= 3; seed++) {
      Run run = new LossDrill(design, 1).play(LOST, seed);
      assertThat(run.rescue()).as(run.text()).contains(rescue);
      if (rescue == Rescue.PERSON) {
        assertThat(run.reason()).isEqualTo("no standby that is left can be elected");
      } else {
        String candidate = new Layout(design).candidates().get(0).machine();
        assertThat(run.steps().stream().map(Step::what).filter(it -> it.contains("is the primary")))
            .isNotEmpty()
            .allMatch(it -> it.startsWith(candidate));
      }
      assertThat(settings.startsWith("async") || run.rpo().orElseThrow().isZero())
          .isTrue();
    }
  }

  @Test
  @DisplayName("A person can promote a distant standby that cannot be elected, if no other is left")
  void byHand() {
    Design design = Layouts.design("P H / W / H", "quorum majority lease", "machine")
        .withDelays(Delays.parse("a:b=3ms,a:c=190ms,b:c=200ms"));
    assertThat(new LossDrill(design, 1).play(LOST, 1).rto().orElseThrow())
        .isGreaterThan(design.decision());
  }

  @ParameterizedTest
  @CsvSource({"10, true", "30, false"})
  @DisplayName("A cut-off primary loses writes only if it falls back before its lease ends")
  void fallbackAndLease(int seconds, boolean loses) {
    Design design = Layouts.design("P / S / S", "semi-sync majority lease", "machine")
        .withFallbackAfter(Optional.of(Duration.ofSeconds(seconds)));
    assertThat(new LossDrill(design, 1).play(CUT, 1).rpo().orElseThrow().isZero())
        .isEqualTo(!loses);
  }

  @Test
  @DisplayName("Without its only standby, a primary waits for its fallback, or else for a person")
  void onlyStandby() {
    Design design = Layouts.design("P / S / W", "semi-sync majority epoch", "machine");
    Incident lost = new Incident(Loss.MACHINE, "m1", false);
    Design late = design.withFallbackAfter(Optional.of(Duration.ofSeconds(10)));
    assertThat(new LossDrill(late, 1).play(lost, 1).rto().orElseThrow())
        .isCloseTo(Duration.ofSeconds(10), Duration.ofMillis(300));
    assertThat(new LossDrill(design.withFallbackAfter(Optional.empty()), 1)
            .play(lost, 1)
            .rescue())
        .contains(Rescue.PERSON);
  }

  @ParameterizedTest
  @CsvSource({"async majority lease, 170", "quorum majority lease, 0", "in-sync majority lease, 0"})
  @DisplayName("A failover works across the longest delays, and async loses the shortest of them")
  void longDelays(String settings, int lostMillis) {
    Design design = Layouts.design("P / S / S", settings, "site")
        .withDelays(Delays.parse("a:b=200ms,a:c=170ms,b:c=200ms"));
    Run run = new LossDrill(design, 1).play(LOST, 1);
    assertThat(run.rescue()).as(run.text()).contains(Rescue.FAILOVER);
    assertThat(run.rpo().orElseThrow().toMillis())
        .isBetween((long) lostMillis, lostMillis * 11L / 10);
  }

  @Test
  @DisplayName("A file has the same delays and fallback, and is refused if they do not fit")
  void file() {
    String delays = "\"quorum\" -> \"semi-sync\", \"fallbackAfter\": \"never\", \"delays\": {"
        + "\"piraeus:patras\": \"3ms\", \"piraeus:volos\": \"4ms\"%s }";
    Design design =
        Changed.design(Example.PAYMENTS, delays.formatted(", \"volos:patras\": \"5ms\""));
    assertThat(design.delays().between("patras", "volos")).contains(Duration.ofMillis(5));
    assertThat(design.named("copy").fallbackAfter()).isEmpty();
    assertThatThrownBy(() -> Changed.design(Example.PAYMENTS, delays.formatted("")))
        .isInstanceOf(WrongDesignException.class)
        .hasMessageContaining("patras:volos is missing");
    assertThatThrownBy(() ->
            Changed.design(Example.PAYMENTS, "\"primary\" -> \"primary\", \"electable\": false"))
        .hasMessageContaining("'electable' is for a standby");
  }
}
