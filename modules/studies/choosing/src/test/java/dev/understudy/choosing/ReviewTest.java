package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Rescue;
import dev.understudy.choosing.Review.Finding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReviewTest {
  @ParameterizedTest(name = "{0}")
  @DisplayName("One mistake in a sound design is found, and nothing else")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
          one-place          | SHOP     | "patras", "role" -> "piraeus", "role"
          no-majority        | PAYMENTS | "patras", "role" -> "piraeus", "role"
          no-majority        | PAYMENTS | "volos", "role" -> "patras", "role"
          no-majority        | PAYMENTS | "piraeus": "greece" -> "piraeus": "italy" ; "survive": "site" -> "survive": "region" ; quorum -> async ; "rpo": "0" -> "rpo": "1m"
          one-observer       | PAYMENTS | majority -> observer
          no-fence           | SHOP     | "decisionBy -> "automaticFailover": { "decidedBy": "majority", "fence": "none" }, "decisionBy ; "standby" } -> "standby" }, { "name": "delphi", "site": "dublin", "role": "witness" }
          hasty-detection    | PAYMENTS | "every": "5s", "timeout": "2s" -> "every": "200ms", "timeout": "200ms"
          hasty-detection    | PAYMENTS | "every": "5s", "timeout": "2s", "misses": 3 -> "every": "1s", "timeout": "1s", "misses": 1
          slow-detection     | PAYMENTS | "misses": 3 -> "misses": 20
          acknowledged-alone | PAYMENTS | quorum -> semi-sync
          only-standby       | SHOP     | async -> sync
          ocean              | PAYMENTS | "patras": "greece", "volos": "greece" -> "patras": "italy", "volos": "italy"
          backup-at-home     | SHOP     | "dublin", "restored" -> "piraeus", "restored"
          rare-backup        | PAYMENTS | "every": "1m" -> "every": "24h"
          never-restored     | SHOP     | "restored": "2026-06-23" -> "restored": "2026-03-01"
          never-restored     | SHOP     | "restored": "2026-06-23" -> "restored": "2062-06-23"
          never-drilled      | PAYMENTS | "lastDrill": "2026-06-23" -> "lastDrill": "never"
          """)
  void findsTheMistake(String rule, Example example, String change) {
    Design changed = Changed.design(example, change);
    assertThat(Review.mistakes(changed, Changed.TODAY))
        .extracting(Finding::rule)
        .containsExactly(rule);
    assertThat(Review.mistakes(Changed.design(example), Changed.TODAY)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("The reference designs have no findings")
  @CsvSource({"PAYMENTS", "SHOP", "ANALYTICS"})
  void references(Example example) {
    assertThat(Review.of(Changed.design(example), Changed.TODAY).findings()).isEmpty();
  }

  @Test
  @DisplayName("Waiting for another region is no mistake if a lost region may lose no write")
  void threeRegions() {
    Design design = Changed.design(
        Example.PAYMENTS,
        "\"patras\": \"greece\", \"volos\": \"greece\" -> \"patras\": \"italy\", \"volos\": \"spain\""
            + " ; \"survive\": \"site\" -> \"survive\": \"region\"");
    assertThat(Review.of(design, Changed.TODAY).findings()).isEmpty();
  }

  @Test
  @DisplayName("What has never been tried is reported as never")
  void never() {
    assertThat(Review.mistakes(Changed.design(Example.FIRST_DRAFT), Changed.TODAY))
        .extracting(Finding::problem)
        .contains("a backup was never restored", "no failover was ever tried");
  }

  @Test
  @DisplayName("What cannot be simulated is not measured, and never met")
  void notMeasured() {
    Design hasty = Changed.design(
        Example.PAYMENTS, "\"2s\" -> \"100ms\" ; \"volos\": \"greece\" -> \"volos\": \"italy\"");
    Review review = Review.of(hasty, Changed.TODAY);
    assertThat(review.findings()).extracting(Finding::rule).containsExactly("not-measured");
    assertThat(review.costs()).noneMatch(cost -> cost.meets(hasty.objectives()));
    assertThat(review.table().text()).contains("not measured").doesNotContain("met", "nobody");
  }

  @Test
  @DisplayName("A standby is needless if the objectives hold without it")
  void needless() {
    Design patient = Changed.design(
        Example.SHOP, "\"rto\": \"5m\", \"rpo\": \"5m\" -> \"rto\": \"4h\", \"rpo\": \"1h\"");
    assertThat(Review.of(patient, Changed.TODAY).findings())
        .extracting(Finding::rule)
        .containsExactly("needless-standby");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A person who takes ten minutes to decide misses an RTO of five")
  void missed() {
    Design slow = Changed.design(Example.SHOP, "\"3m\" -> \"10m\"");
    assertThat(Review.of(slow, Changed.TODAY).findings())
        .extracting(Finding::problem)
        .containsExactly(
            "the loss of the machine misses the objectives",
            "the loss of the site misses the objectives");
  }

  @Test
  @DisplayName("A day in the future is not called old, and a time of 0 needs no quotes")
  void futureAndZero() {
    Design design = Changed.design(
        Example.PAYMENTS,
        "\"lastDrill\": \"2026 -> \"lastDrill\": \"2062 ; \"rpo\": \"0\" -> \"rpo\": 0");
    assertThat(design.objectives().rpo()).isZero();
    assertThat(Review.mistakes(design, Changed.TODAY))
        .extracting(Finding::problem)
        .singleElement()
        .asString()
        .contains("in the future");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A reason that several losses share is in one finding and one worst run")
  void sharedReason() {
    Design design = Changed.design(
        Example.FIRST_DRAFT,
        "\"survive\": \"site\" -> \"survive\": \"region\" ; \"greece\" -> \"greece\", \"rome\": \"italy\""
            + " ; piraeus\", \"role\": \"standby -> rome\", \"role\": \"standby");
    String report = Review.of(design, Changed.TODAY).report(run -> "").replaceAll("\\s+", " ");
    assertThat(report.split("while the cut-off part acknowledges", -1)).hasSize(3);
    assertThat(report).contains("as when machine athens is cut off");
  }

  @Test
  @DisplayName("A standby that has to wait for the old primary is no rescue")
  void alone() {
    String changes = "\"decisionBy -> \"automaticFailover\":"
        + " { \"decidedBy\": \"majority\", \"fence\": \"lease\" }, \"decisionBy ; \"standby\" } ->"
        + " \"standby\" }, { \"name\": \"delphi\", \"site\": \"dublin\", \"role\": \"witness\" }";
    Design pair = Changed.design(Example.SHOP, changes);
    assertThat(new LossDrill(pair, 1).measure(Loss.MACHINE).rescue()).isEqualTo(Rescue.FAILOVER);
    Design waiting = Changed.design(Example.SHOP, changes + " ; async -> sync");
    assertThat(new LossDrill(waiting, 1).measure(Loss.MACHINE).rescue()).isEqualTo(Rescue.PERSON);
  }

  private static Duration restoreOf2000GiB(String rate) {
    String json = Example.ANALYTICS
        .json(Changed.TODAY)
        .replaceFirst("\"gigabytes\": \\d+", "\"gigabytes\": 2000")
        .replace("\"restored\"", rate + "\"restored\"");
    Design design = Design.read(json.getBytes(StandardCharsets.UTF_8));
    return new LossDrill(design, 1)
        .measure(Loss.MACHINE)
        .rto()
        .orElseThrow()
        .minus(design.decision());
  }

  @Test
  @DisplayName("A backup is restored at the rate that the file gives, or at 64 MiB/s")
  void readRate() {
    assertThat(restoreOf2000GiB("\"readRate\": 64, ")).isEqualTo(restoreOf2000GiB(""));
    Duration readTwice = Duration.ofSeconds(2 * 2000 * 1024 / 500);
    assertThat(restoreOf2000GiB("\"readRate\": 500, "))
        .isBetween(readTwice, readTwice.multipliedBy(115).dividedBy(100));
    assertThatThrownBy(() -> restoreOf2000GiB("\"readRate\": 0, "))
        .hasMessageContainingAll("readRate", "from 1 to");
  }
}
