package dev.understudy.blueprint;

import static dev.understudy.blueprint.ActiveActiveScenarioTest.SETTLE;
import static dev.understudy.blueprint.ActiveActiveScenarioTest.replace;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.ActiveTickets.Ticket;
import dev.understudy.blueprint.internal.MemoryLimit;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.storage.SimulatedDisk;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActiveLimitsScenarioTest {
  @ParameterizedTest
  @Tag("thorough")
  @MethodSource("dev.understudy.blueprint.ActiveActiveScenarioTest#strategies")
  @DisplayName("A full member refuses what adds data, and serves reads, overwrites and deletes")
  void full(ConflictStrategy conflicts) {
    String value = "x".repeat((int) (MemoryLimit.SIMULATED_BYTES / 2 / 40));
    try (Cluster cluster = Blueprint.activeActive(conflicts).start(Cluster.simulated(1), "a")) {
      cluster.keep(Recorder.Keep.NOTHING);
      Client alice = cluster.client("alice");
      for (int key = 0; key < 40; key++) {
        assertThat(cluster.await(alice.put("key" + key, value)).isOk()).isTrue();
      }

      assertThat(cluster.await(alice.put("toy", "bear")).toString())
          .startsWith("fail(")
          .contains("a has reached its limit of 80 MiB", "delete", "-Xmx");
      assertThat(cluster.await(alice.append("key0", "y")).isOk()).isFalse();
      assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok(null));
      assertThat(cluster.await(replace(alice, "key0", value.replace('x', 'y'))).isOk())
          .isTrue();
      assertThat(cluster.await(replace(alice, "toy", null)).isOk()).isTrue();
      assertThat(cluster.await(replace(alice, "key1", null)).isOk()).isTrue();
      assertThat(cluster.await(alice.put("toy", "bear")).isOk()).isTrue();
    }
  }

  @Test
  @DisplayName("A restored member that has compacted its log restarts with its later writes")
  void restoredAndCompacted() {
    Blueprint design = Blueprint.activeActive(LastWriterWins.BY_HYBRID_CLOCK);
    BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    try (Cluster cluster = design.start(Cluster.simulated(1), "a")) {
      cluster.await(cluster.client("alice").put("toy", "bear"));
      BlueprintBackups.of("shop", vault, BlueprintBackups.clockOf(cluster)).full(cluster);
    }
    try (Cluster cluster =
        design.restoring(Restore.from(vault)).start(Cluster.simulated(2), "a", "b")) {
      Client alice = cluster.client("alice");
      cluster.await(alice.delete("toy"));
      for (int i = 0; i < 40; i++) {
        cluster.await(alice.put("filler", "x".repeat(200_000)));
      }
      assertThat(cluster.diskBytes("a")).isLessThan(6_000_000);
      cluster.crash("a");
      cluster.crash("b");
      cluster.loseDisk("b");
      cluster.restart("a");
      cluster.restart("b");
      cluster.runFor(SETTLE);

      assertThat(cluster.read(ActiveReplica.class, it -> it.data().keySet()).values())
          .hasSize(2)
          .allSatisfy(keys -> assertThat(keys).containsExactly("filler"));
    }
  }

  @Test
  @DisplayName("A member forgets the oldest tickets, and long answers push out no unused one")
  void tickets() {
    ActiveTickets tickets = new ActiveTickets();
    for (int client = 0; client <= ActiveTickets.MAX_TICKETS; client++) {
      tickets.put("waiting" + client, new Ticket(1, client, null));
      tickets.put("served" + client, new Ticket(1, client, new Done(1, null)));
    }
    assertThat(tickets.of("waiting0")).isEmpty();
    assertThat(tickets.of("served0")).isEmpty();
    assertThat(tickets.of("served1")).isPresent();

    Done longest = new Done(1, "x".repeat(ActiveTickets.MAX_ANSWER_CHARACTERS / 2));
    for (int client = 0; client < 3; client++) {
      tickets.put("long" + client, new Ticket(1, client, longest));
    }
    assertThat(tickets.of("long0")).isEmpty();
    assertThat(tickets.of("long1")).isPresent();
    assertThat(tickets.of("waiting1")).isPresent();
  }
}
