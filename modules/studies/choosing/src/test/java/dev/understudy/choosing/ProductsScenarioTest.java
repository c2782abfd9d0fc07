package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.Review.Finding;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Layouts of real products, in the notation of {@link Layouts}. A design <em>waits</em> if some run
 * needs a person, and <em>loses</em> if one exceeds the RPO. A site that keeps the primary and the
 * majority while it is cut off does both: it goes on, and the person gives its writes up.
 */
class ProductsScenarioTest {
  @ParameterizedTest(name = "{0}")
  @Tag("thorough")
  @DisplayName("A real layout survives what its product's documentation says, and no more")
  @CsvSource(delimiter = '|', textBlock = """
      Patroni, 2 and 3 etcd on three sites  | P / S / W           | in-sync majority lease   | site    | met         |
      Patroni, 3 with etcd on each          | P / S / S           | in-sync majority lease   | site    | met         |
      Patroni, 2 and 3 etcd apart           | p W / s W / W       | in-sync majority lease   | site    | met         |
      Patroni, 3 and 5 etcd apart           | p W W / s W W / s W | in-sync majority lease   | site    | met         |
      Patroni, asynchronous                 | p W / s W / W       | async majority lease     | site    | met         |
      Patroni, 3 and one etcd               | p s s W             | quorum majority lease    | machine | waits       | no-majority
      Patroni, one etcd on the primary      | P s                 | in-sync majority lease   | machine | waits loses | no-majority
      Patroni, etcd 2 + 1, a machine        | p W W / s W         | in-sync majority lease   | machine | met         |
      Patroni, etcd 2 + 1, a site           | p W W / s W         | in-sync majority lease   | site    | waits loses | no-majority
      Patroni, etcd 1 + 2, a site           | p W / s W W         | in-sync majority lease   | site    | waits loses | no-majority
      Patroni, strict mode with 2           | P / S / W           | in-sync majority lease 2 | machine | waits       | only-standby
      Patroni, strict mode with 3           | P / S / S           | in-sync majority lease 2 | site    | met         |
      Galera with an arbitrator             | P / S / W           | in-sync majority lease   | site    | met         |
      Galera without one                    | P / S               | in-sync majority lease   | machine | waits       | no-majority
      SQL Server, witness in a third site   | P / S / W           | in-sync majority lease   | site    | met         |
      SQL Server, witness with the mirror   | P / S W             | in-sync majority lease   | site    | waits loses | no-majority
      pg_auto_failover                      | P / S / W           | in-sync monitor lease    | site    | met         |
      pg_auto_failover with two standbys    | P S S W             | in-sync monitor lease    | machine | met         |
      pg_auto_failover, monitor and standby | P / S W             | in-sync monitor lease    | site    | waits loses |
      Sentinel, two boxes                   | P S                 | async majority none      | machine | waits loses | no-majority no-fence
      Sentinel, three boxes                 | P S S               | async majority none      | machine | loses       | no-fence
      Sentinel, min-replicas-to-write       | P S S               | async majority none 2    | machine | met         |
      Sentinel on three clients             | p s W W W           | async majority none      | machine | loses       | no-fence
      Sentinel on both and two clients      | P S W W             | async majority none      | machine | loses       | no-fence
      Sentinel 2 + 1                        | p W W / s W         | async majority none      | site    | waits loses | no-majority no-fence
      Kafka with three controllers          | p s s W W W         | in-sync majority epoch 2 | machine | met         |
      Kafka on 2.5 sites                    | p s W / s s W / W   | in-sync majority epoch 2 | site    | met         |
      Kafka on 2.5 sites, 3 must be in sync | p s W / s s W / W   | in-sync majority epoch 3 | site    | waits       |
      Kafka on 2.5 sites, 3 copies          | p s W / s W / W     | in-sync majority epoch 2 | site    | waits       |
      MongoDB with an arbiter, w majority   | P / S / W           | quorum majority lease    | machine | waits       | only-standby
      MongoDB with an arbiter, w 1          | P / S / W           | async majority lease     | site    | met         |
      MongoDB, a non-voting member abroad   | P / S / S // L      | quorum majority lease    | site    | met         |
      MongoDB, a non-voting third member    | P / S / L           | quorum majority lease    | machine | waits       | no-majority only-standby
      MongoDB, 3 and an arbiter             | P S S W             | quorum majority lease 3  | machine | waits       |
      Data Guard, observer in a third site  | P / S / W           | in-sync monitor lease    | site    | met         |
      Corosync two_node with fencing        | P S                 | in-sync pair stonith     | machine | met         |
      the same, asynchronous                | P S                 | async pair stonith       | machine | met         |
      the same, on two sites                | P / S               | in-sync pair stonith     | site    | waits       |
      Corosync two_node without fencing     | P S                 | in-sync pair none        | machine | loses       | no-fence
      Corosync without two_node             | P S                 | in-sync majority stonith | machine | waits       | no-majority
      four voters, a machine                | P S / S S           | quorum majority lease    | machine | met         |
      four voters, 2 + 2                    | P S / S S           | quorum majority lease    | site    | waits       | no-majority
      """)
  void verdict(
      String product, String sites, String settings, String survive, String verdict, String rules) {
    Design design = Layouts.design(sites, settings, survive);
    Design.Objectives objectives = design.objectives();
    LossDrill drill = new LossDrill(design, 1);
    Cost cost = drill.measure(objectives.survive());
    boolean waits = cost.rto().orElseThrow().compareTo(objectives.rto()) > 0;
    boolean loses = cost.rpo().orElseThrow().compareTo(objectives.rpo()) > 0;
    String seen = ((waits ? "waits " : "") + (loses ? "loses" : "")).strip();
    assertThat(seen.isEmpty() ? "met" : seen).as("%s: %s", product, cost).isEqualTo(verdict);
    assertThat(Review.mistakes(design, Changed.TODAY).stream()
            .map(Finding::rule)
            .collect(Collectors.joining(" ")))
        .isEqualTo(rules == null ? "" : rules);
  }

  @Test
  @DisplayName("A primary goes on without its monitor, but not without its only etcd")
  void monitor() {
    Incident lost = new Incident(Loss.MACHINE, "m2", false);
    Run monitor =
        new LossDrill(Layouts.design("P S W", "in-sync monitor lease", "machine"), 1).play(lost, 1);
    assertThat(monitor.rto().orElseThrow()).isLessThan(Duration.ofSeconds(1));
    Run etcd = new LossDrill(Layouts.design("p s W", "in-sync majority lease", "machine"), 1)
        .play(lost, 1);
    assertThat(etcd.reason()).isEqualTo("the primary cannot renew its lease");
  }

  @Test
  @DisplayName("Writes wait for a dead copy until it is detected, and the run says who dropped it")
  void drops() {
    Design design = Layouts.design("P / S / W", "in-sync majority lease", "site");
    Run run = new LossDrill(design, 1).play(new Incident(Loss.MACHINE, "m1", false), 1);
    Duration silence = design.detection().silence();
    assertThat(run.rto().orElseThrow()).isBetween(silence, silence.plusSeconds(1));
    assertThat(run.text()).contains("m0: drops m1, as the voters agree");
  }

  @Test
  @DisplayName("A learner abroad saves a lost region, without the writes that were on their way")
  void learner() {
    Design design = Layouts.design("P / S / W // L", "in-sync majority lease", "site");
    Run run = new LossDrill(design, 1).play(new Incident(Loss.REGION, "home", false), 1);
    assertThat(run.reason()).isEqualTo("only a learner is left");
    assertThat(run.rto().orElseThrow()).isBetween(design.decision(), Duration.ofMinutes(16));
    assertThat(run.rpo().orElseThrow()).isBetween(Duration.ofMillis(80), Duration.ofMillis(200));
  }

  @ParameterizedTest(name = "{0}, {2}")
  @DisplayName("A run says so if the cut-off part goes on, and its writes are given up")
  @CsvSource(delimiter = '|', textBlock = """
      P S / S     | quorum majority epoch  | a | true
      p W / s W W | in-sync majority lease | b | true
      P W / S     | in-sync monitor lease  | a | true
      P S / S S   | quorum majority lease  | a | false
      """)
  void cutOffMajority(String sites, String settings, String site, boolean goesOn) {
    Run run = new LossDrill(Layouts.design(sites, settings, "site"), 1)
        .play(new Incident(Loss.SITE, site, true), 1);
    assertThat(run.rpo().orElseThrow().isZero()).isEqualTo(!goesOn);
    assertThat(run.reason().contains("lost when a person stops it")).isEqualTo(goesOn);
  }

  @ParameterizedTest(name = "{3}")
  @Tag("thorough")
  @DisplayName("A cure says all that is needed to pass the review")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      P / S     | in-sync majority stonith | site    | at least three of the places | P / S / W | in-sync majority lease
      P S       | in-sync majority stonith | machine | only a machine may be lost   | P S       | in-sync pair stonith
      P / S     | in-sync observer lease   | site    | "decidedBy": "monitor"       | P / S / W | in-sync monitor lease
      P S       | in-sync pair none        | machine | a lease from three voters    | P S W     | in-sync majority lease
      P S S     | async majority none      | machine | "minCopies": 2               | P S S     | async majority none 2
      P S W     | in-sync majority lease 2 | machine | without "minCopies"          | P S W     | in-sync majority lease
      P S W     | semi-sync majority lease | machine | quorum with three copies     | P S S     | quorum majority lease
      P W // S  | in-sync majority lease   | machine | write async                  | P W // S  | async majority lease
      """)
  void cures(
      String sites,
      String settings,
      String survive,
      String cure,
      String then,
      String thenSettings) {
    assertThat(Review.mistakes(Layouts.design(sites, settings, survive), Changed.TODAY))
        .anyMatch(finding -> finding.cure().contains(cure));
    assertThat(Review.of(Layouts.design(then, thenSettings, survive), Changed.TODAY)
            .findings())
        .isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A missed objective is blamed only on the runs that miss it")
  void blames() {
    Design unfenced = Layouts.design("P S", "in-sync pair none", "machine");
    assertThat(Review.of(unfenced, Changed.TODAY).findings())
        .filteredOn(finding -> finding.rule().equals("misses-objectives"))
        .singleElement()
        .extracting(Finding::consequence)
        .asString()
        .contains("two primaries")
        .doesNotContain("; or ");
  }

  @ParameterizedTest(name = "every {0}, timeout {1}, {2} misses")
  @Tag("thorough")
  @DisplayName("The default timeout of etcd is not hasty, however it is written")
  @CsvSource({"100ms, 100ms, 9", "100ms, 100ms, 10", "100ms, 1s, 1"})
  void etcd(String every, String timeout, int misses) {
    Design design = Changed.design(
        Example.PAYMENTS,
        "\"5s\" -> \"%s\" ; \"2s\" -> \"%s\" ; \"misses\": 3 -> \"misses\": %s"
            .formatted(every, timeout, misses));
    assertThat(Review.mistakes(design, Changed.TODAY)).isEmpty();
    assertThat(new LossDrill(design, 1).measure(Loss.SITE).meets(design.objectives()))
        .isTrue();
  }

  @ParameterizedTest(name = "{1}")
  @DisplayName("The answer names who votes, and what it could not express")
  @CsvSource(delimiter = '|', textBlock = """
      P S W     | sync majority lease    | m0 m1 m2 | Every copy votes here   | "replication": "in-sync"
      p s W W W | in-sync majority lease | m2 m3 m4 | without a vote: m0, m1. | failsafe mode
      P S S     | quorum majority lease  | m0 m1 m2 | needs 2 of 3            | never promoted
      P S W     | in-sync monitor lease  | m2       | Only the monitor, m2,   | a dropped copy
      P S       | async pair stonith     | m0 m1    | Either may decide alone | fence each other
      """)
  void says(String sites, String settings, String voters, String voting, String notExpressed) {
    Review review = new Review(Layouts.design(sites, settings, "machine"), List.of(), List.of());
    assertThat(String.join(" ", review.voters())).isEqualTo(voters);
    assertThat(review.report(run -> "").replaceAll("\\s+", " ")).contains(voting, notExpressed);
  }

  @ParameterizedTest(name = "{2}")
  @DisplayName("A design that contradicts itself is told what to write")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      p s     | async majority none   | line 4: no member votes: add each machine that only votes as a witness
      P S w   | async majority none   | line 4: a witness does nothing but vote
      P S     | in-sync monitor lease | line 4: a monitor decides: list it as the only member with the role witness
      P S W   | in-sync monitor none  | line 6: a monitor fences by a lease: write "fence": "lease"
      P S W   | in-sync pair stonith  | line 4: a pair is a primary and one standby
      P s W   | in-sync pair stonith  | line 4: a pair is a primary and one standby
      P S     | in-sync pair lease    | line 6: the 'fence' of a pair has to be stonith or none
      P S W L | async majority none 3 | line 5: 'minCopies' counts the primary and its standbys, and has to be from 1 to 2
      """)
  void refuses(String sites, String settings, String message) {
    assertThatThrownBy(() -> Layouts.design(sites, settings, "machine"))
        .isInstanceOf(WrongDesignException.class)
        .hasMessageStartingWith(message);
  }
}
