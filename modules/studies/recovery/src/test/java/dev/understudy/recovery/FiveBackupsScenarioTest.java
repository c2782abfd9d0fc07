package dev.understudy.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FiveBackupsScenarioTest {
  private Night night;
  private Night verified;

  @BeforeAll
  void play() {
    night = played(FiveBackups::asItWas, 1);
    verified = played(FiveBackups::withVerifiedBackups, 1);
  }

  private static Night played(Function<Cluster, Night> story, long seed) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      return story.apply(cluster);
    }
  }

  private Night.Finding finding(String mechanism) {
    return night.findings().stream()
        .filter(found -> found.mechanism().equals(mechanism))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("A secondary that lags loses the log that it needs, and is wiped to be rebuilt")
  void secondary() {
    Night.Finding found = finding("secondary");
    assertThat(night.secondaryLost())
        .isBetween(Instant.parse("2017-01-31T22:55:00Z"), Instant.parse("2017-01-31T23:05:00Z"));
    assertThat(found.cause()).contains("lagged until the primary had deleted wal-");
    assertThat(found.found()).contains("data directory is empty");
    assertThat(found.drillSaid())
        .as("until that night it was a good copy, but that is not a backup")
        .contains("restored");
  }

  @Test
  @DisplayName("A tool of the wrong version dumps nothing, and nobody gets the mails about this")
  void dump() {
    Night.Finding found = finding("daily dump");
    assertThat(found.found()).isEqualTo("the bucket is empty");
    assertThat(found.cause())
        .contains("the tool has version 9.2, but the database 9.6")
        .contains("22 mails about this were rejected");
    assertThat(found.drillSaid())
        .as("three weeks before")
        .isEqualTo("2017-01-10T06:00:00Z: the bucket is empty");
  }

  @Test
  @DisplayName("Mechanisms that were never enabled have copied nothing")
  void neverEnabled() {
    assertThat(finding("disk snapshots").found()).isEqualTo("there is no snapshot of db1");
    assertThat(finding("disk snapshots").cause()).isEqualTo("enabled for nfs1, and never for db1");
    assertThat(finding("log archive").found()).isEqualTo("there is no archive");
    assertThat(finding("log archive").cause()).contains("never set up");
  }

  @Test
  @DisplayName("The database is restored from a copy that was made by hand for another purpose")
  void savedByChance() {
    assertThat(night.savedBy()).isEqualTo("volume snapshot for staging");
    assertThat(finding(night.savedBy()).cause())
        .contains("once by hand")
        .contains("2017-01-31T17:20:00Z");
    assertThat(night.recovered().time())
        .isBetween(Instant.parse("2017-01-31T17:19:00Z"), Instant.parse("2017-01-31T17:20:00Z"));
    assertThat(night.lostTime()).isBetween(Duration.ofMinutes(370), Duration.ofMinutes(372));
    assertThat(night.outage()).isBetween(Duration.ofHours(17), Duration.ofHours(19));
  }

  @Test
  @DisplayName("Exactly the writes after the restored copy are lost")
  void lost() {
    assertThat(night.drill().lostKeys()).isEqualTo(night.expectedLost()).hasSize(370);
    assertThat(verified.drill().lostKeys()).isEqualTo(verified.expectedLost());
  }

  @Test
  @DisplayName(
      "With an archive that is restored every day, a quarter of an hour is lost, not six hours")
  void verified() {
    assertThat(verified.savedBy()).isEqualTo("log archive");
    assertThat(verified.lostTime()).isLessThan(Duration.ofMinutes(17));
    assertThat(verified.drill().lost()).isBetween(1, 16);
    assertThat(verified.outage()).isBetween(Duration.ofHours(1), Duration.ofHours(3));
  }

  @Test
  @DisplayName("An alarm on the age of the last restore is raised after a day, three weeks earlier")
  void alarm() {
    assertThat(verified.alarms())
        .extracting(Alarm::mechanism)
        .containsExactly("daily dump", "disk snapshots");
    assertThat(verified.alarms())
        .extracting(Alarm::at)
        .containsOnly(Instant.parse("2017-01-11T03:00:00Z"));
    assertThat(night.alarms()).isEmpty();
  }

  @Test
  @DisplayName("Another seed gives another run with the same result")
  void anotherSeed() {
    Night other = played(FiveBackups::asItWas, 2);
    assertThat(other.savedBy()).isEqualTo(night.savedBy());
    assertThat(other.drill().lostKeys()).isEqualTo(other.expectedLost());
  }
}
