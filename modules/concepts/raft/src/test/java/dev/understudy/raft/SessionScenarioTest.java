package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.SessionMessage.Stamp;
import io.vertx.core.Future;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SessionScenarioTest extends Stage {
  @Test
  @DisplayName("A retry gets the first answer, also from a member that restarted from a snapshot")
  void retryAfterSnapshot() {
    play(1, () -> {
      cluster.client("bob");
      long loss = drop("", "bob", "Done");
      Future<Tickets.Ticket> call = group.take("bob");
      write(2 * Group.SNAPSHOT_EVERY);
      group.pass(50);
      cluster.crash(leader);
      cluster.restart(leader);
      cluster.end(loss);
      assertThat(group.must(call).held()).isOne();
    });
  }

  @Test
  @DisplayName("A retry from an expired session has an unknown outcome and is not applied again")
  void retryAfterExpiry() {
    play(1, () -> {
      cluster.client("bob");
      drop("", "bob", "Done");
      Future<Tickets.Ticket> call = group.take("bob");
      group.pass(50);
      cluster.isolate("bob");
      group.await(() -> node(leader).status().sessions() == 0);
      write(2 * Group.SNAPSHOT_EVERY);
      group.pass(50);
      cluster.crash(leader);
      cluster.restart(leader);
      long now = node(group.leader()).commitIndex;
      cluster.heal();
      answersTo(
          "bob", new Stamp(cluster.state("bob", Client.State.class).sequence(), now)); // a late one
      assertThat(failureOf(call))
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("session has expired");
      assertThat(group.must(group.take("bob")).held()).isEqualTo(2);
    });
  }

  @Test
  @DisplayName("Sessions expire on every member, and an idle client continues without noticing")
  void idleClient() {
    play(3, () -> {
      group.await(() -> followers.stream().allMatch(one -> node(one).status().sessions() == 0));
      assertThat(group.must(group.take("alice")).held()).isEqualTo(2);
    });
  }
}
