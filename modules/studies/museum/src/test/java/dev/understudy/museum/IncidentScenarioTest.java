package dev.understudy.museum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises of the museum about each incident. */
class IncidentScenarioTest {
  /** These simulate between a minute and several weeks. */
  private static final List<String> LONG = List.of("github-2018", "gitlab-2017");

  static List<Incident> incidents() {
    return Incident.all();
  }

  static List<Incident> shortIncidents() {
    return incidents().stream()
        .filter(incident -> !LONG.contains(incident.name()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("shortIncidents")
  @DisplayName("The damage occurs, and the repair prevents it")
  void isRepaired(Incident incident) {
    assertThat(harms(incident.asItHappened(), 1)).noneMatch(Harm::isNone);
    assertThat(harms(incident.repaired(), 1)).allMatch(Harm::isNone);
  }

  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("incidents")
  @Tag("exhaustive")
  @DisplayName("The damage occurs with every seed, and never in the repaired cluster")
  void isToldTwice(Incident incident) {
    long seeds = LONG.contains(incident.name()) ? 1 : 10;
    assertThat(harms(incident.asItHappened(), seeds)).noneMatch(Harm::isNone);
    assertThat(harms(incident.repaired(), seeds)).allMatch(Harm::isNone);
  }

  private static List<Harm> harms(Telling telling, long seeds) {
    return LongStream.rangeClosed(1, seeds)
        .mapToObj(seed -> telling.run(seed).harm())
        .toList();
  }
}
