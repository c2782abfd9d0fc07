package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Cost;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossDrillTest {
  private static Run play(Example example, String changes, String word) {
    LossDrill drill = new LossDrill(Changed.design(example, changes), 1);
    return drill.play(
        drill.incidents().stream()
            .filter(one -> one.word().equals(word))
            .findFirst()
            .orElseThrow(),
        1);
  }

  @ParameterizedTest(name = "{2}")
  @DisplayName("A run says why it needed a person")
  @CsvSource(delimiter = '|', textBlock = """
      quorum -> sync       | lose:machine:cyrene | too few copies
      epoch -> stonith     | lose:site:piraeus   | the fence is out of reach
      majority -> observer | lose:site:piraeus   | the observer is gone
      quorum -> async      | cut:machine:athens  | two primaries
      "patras", "role" -> "piraeus", "role" | lose:site:piraeus | too few votes
      "majority" -> "observer", "site": "dublin" ; epoch -> lease | lose:region:ireland | its lease
      """)
  void reasons(String changes, String incident, String reason) {
    assertThat(play(Example.PAYMENTS, changes, incident).reason()).contains(reason);
  }

  @ParameterizedTest(name = "{0}")
  @Tag("thorough")
  @DisplayName("The RPO is never below the worst case of arithmetic")
  @CsvSource(delimiter = '|', textBlock = """
      the backup interval | ANALYTICS | 12h -> 24h | lose:machine:athens | 86400000
      that and the cut    | ANALYTICS | 12h -> 24h | cut:machine:athens  | 87490000
      the way abroad      | SHOP      | "patras": "greece" -> "patras": "italy" | lose:site:piraeus | 80
      the way next door   | SHOP      | "patras", "role" -> "piraeus", "role"   | lose:machine:athens | 1
      30 missed pings     | PAYMENTS  | quorum -> async ; epoch -> lease ; "misses": 3 -> "misses": 30 | cut:site:piraeus | 152000
      """)
  void arithmetic(String what, Example example, String changes, String incident, long millis) {
    assertThat(play(example, changes, incident).rpo().orElseThrow().toMillis())
        .as(what)
        .isBetween(millis, millis + 500);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A cost names its worst run, which need not involve the primary and can be repeated")
  void namesTheWorst() {
    LossDrill drill = new LossDrill(
        Changed.design(Example.PAYMENTS, "\"volos\", \"role\" -> \"patras\", \"role\""), 2);
    Cost cost = drill.measure(Loss.SITE);
    Run worst = cost.worstRuns().get(0);
    assertThat(worst.incident().place()).isEqualTo("patras");
    assertThat(worst.rto()).isEqualTo(cost.rto());
    assertThat(drill.play(worst.incident(), worst.seed())).isEqualTo(worst);
  }
}
