package dev.understudy.detection.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What the lesson says of the settings, measured over 200 hours. */
class ExperimentTest {
  private static final List<Result> RESULTS = Experiment.run(Setting.usual(), 200, 1);

  private static Result of(String setting, int observers) {
    return RESULTS.stream()
        .filter(one -> one.setting().equals(setting) && one.observers() == observers)
        .findFirst()
        .orElseThrow();
  }

  private static double percent(Result result, Trouble trouble) {
    return result.falseAlarms().get(trouble);
  }

  @Test
  @DisplayName("The same seed gives the same results")
  void repeats() {
    assertThat(Experiment.run(Setting.usual(), 8, 3))
        .isEqualTo(Experiment.run(Setting.usual(), 8, 3))
        .isNotEqualTo(Experiment.run(Setting.usual(), 8, 4));
  }

  @Test
  @DisplayName("F1 Each setting detects every crash within its bound")
  void bounds() {
    assertThat(of("10 s, aggressive", 1).slowest()).isLessThanOrEqualTo(10.1);
    assertThat(of("30 s, conservative", 1).slowest()).isLessThanOrEqualTo(30.1);
    assertThat(of("10 s x 3, balanced", 1).slowest()).isLessThanOrEqualTo(32.1);
    assertThat(of("5 s x 3 checks", 1).slowest()).isLessThanOrEqualTo(17.1);
  }

  @Test
  @DisplayName("More observers help against trouble of one connection, and not against a pause")
  void observers() {
    Result alone = of("5 s time-out", 1);
    Result three = of("5 s time-out", 3);
    assertThat(percent(three, Trouble.GLITCH)).isLessThan(percent(alone, Trouble.GLITCH) / 3);
    assertThat(percent(three, Trouble.SWITCH)).isLessThan(percent(alone, Trouble.SWITCH) / 2);
    assertThat(percent(alone, Trouble.PAUSE)).isPositive();
    assertThat(percent(three, Trouble.PAUSE)).isEqualTo(percent(alone, Trouble.PAUSE));
  }

  @Test
  @DisplayName("Under overload phi is wrong half as often as a time-out that detects as fast")
  void phiLearns() {
    Result phi = of("phi 8, pause 3 s", 1);
    Result fixed = of("5 s time-out", 1);
    assertThat(phi.detection()).isLessThanOrEqualTo(fixed.detection());
    assertThat(percent(phi, Trouble.OVERLOAD)).isLessThan(percent(fixed, Trouble.OVERLOAD) / 2);
    assertThat(phi.slowest()).isGreaterThan(fixed.slowest()); // the price, after an overload
  }

  @Test
  @DisplayName("Under overload health checks fail while heartbeats still arrive")
  void checksFailUnderOverload() {
    assertThat(percent(of("5 s x 3 checks", 1), Trouble.OVERLOAD))
        .isGreaterThan(3 * percent(of("10 s, aggressive", 1), Trouble.OVERLOAD));
  }
}
