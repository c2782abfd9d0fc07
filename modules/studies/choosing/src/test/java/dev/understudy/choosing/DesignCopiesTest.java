package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Backup;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Detection;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.Design.Objectives;
import dev.understudy.choosing.Design.Role;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DesignCopiesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Objectives OBJECTIVES = new Objectives(MINUTE, Duration.ZERO, Loss.SITE);
  private static final Map<String, String> SITES = Map.of("piraeus", "greece", "dublin", "ireland");
  private static final Member ATHENS = new Member("athens", "piraeus", Role.PRIMARY);
  private static final Member CYRENE = new Member("cyrene", "dublin", Role.STANDBY);
  private static final Design ALONE = Design.of("alone", OBJECTIVES, SITES, ATHENS);

  @Test
  @DisplayName("The simplest design is one machine that a person looks after")
  void simplest() {
    assertThat(ALONE.members()).containsExactly(ATHENS);
    assertThat(ALONE.sites().keySet()).containsExactly("dublin", "piraeus");
    assertThat(ALONE.detection().silence()).hasSeconds(17);
    assertThat(ALONE.decision()).hasMinutes(15);
    assertThat(ALONE.automatic()).isEmpty();
    assertThat(ALONE.backups()).isEmpty();
  }

  @Test
  @DisplayName("Each copy changes one part and keeps the others")
  void copies() {
    LocalDate day = LocalDate.parse("2026-06-30");
    Detection slow = new Detection(MINUTE, MINUTE, 2);
    Automatic failover = new Automatic(Decider.MAJORITY, Fencing.LEASE);
    Backup backup = new Backup(MINUTE, "dublin", day, 64);
    Design first = new Design(
        "first",
        OBJECTIVES,
        SITES,
        List.of(ATHENS),
        Mode.ASYNC,
        1,
        ALONE.detection(),
        Optional.empty(),
        Duration.ZERO,
        day,
        List.of(),
        2);

    Design last = first
        .named("last")
        .withMembers(ATHENS, CYRENE)
        .withReplication(Mode.SYNC)
        .withGigabytes(7)
        .withDetection(slow)
        .withFailover(failover)
        .withDecision(MINUTE)
        .withBackups(backup);

    assertThat(last)
        .isEqualTo(new Design(
            "last",
            OBJECTIVES,
            SITES,
            List.of(ATHENS, CYRENE),
            Mode.SYNC,
            7,
            slow,
            Optional.of(failover),
            MINUTE,
            day,
            List.of(backup),
            2));
  }

  @Test
  @DisplayName("A copy that describes no cluster is refused with the reason")
  void refusals() {
    assertThatThrownBy(() -> ALONE.withMembers(CYRENE)).hasMessageContaining("0 primaries");
    assertThatThrownBy(() -> ALONE.withMembers(ATHENS, CYRENE, CYRENE))
        .hasMessageContaining("a name of its own");
    assertThatThrownBy(() -> ALONE.withMembers(ATHENS, new Member("delphi", "rome", Role.WITNESS)))
        .hasMessage("delphi is in the unknown site 'rome': take one of [dublin, piraeus]");
    assertThatThrownBy(() -> ALONE.withBackups(new Backup(MINUTE, "rome", Design.NEVER, 64)))
        .hasMessageContaining("a backup is in the unknown site");
    assertThatThrownBy(() -> ALONE.withGigabytes(0)).hasMessageContaining("gigabytes");
    assertThatThrownBy(() -> ALONE.withDecision(MINUTE.negated())).hasMessageContaining("decision");
  }
}
