package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RolesScenarioTest extends RolesContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  @DisplayName("Waiting in vain for a successor names the old leader")
  void noSuccessor() {
    become("athens", "leader", 1);
    assertThatThrownBy(() -> cluster.awaitLeaderOtherThan("athens"))
        .hasMessageContaining("until a node other than athens leads");
  }

  @Test
  @DisplayName("A deposed leader that restarts in its old role is no successor")
  void restartedLeader() {
    become("cyrene", "leader", 1);
    cluster.crash("cyrene");
    become("athens", "leader", 2);
    cluster.crash("athens");
    cluster.restart("cyrene");
    become("cyrene", "leader", 1);
    assertNoSuccessorOf("athens");
  }

  @Test
  @DisplayName(
      "A member that is promoted late, to an epoch that its peers have left, is no successor")
  void latePromotion() {
    become("athens", "leader", 3);
    become("byzantium", "follower", 3);
    become("cyrene", "leader", 2);
    assertNoSuccessorOf("athens");
  }

  @Test
  @DisplayName("A deposed leader stays so when the one that replaced it resigns")
  void resigned() {
    become("cyrene", "leader", 1);
    become("athens", "leader", 2);
    become("athens", "follower", 2);
    assertNoSuccessorOf("athens");
  }

  @Test
  @DisplayName("A candidate's higher epoch deposes nobody")
  void candidate() {
    become("athens", "leader", 1);
    become("cyrene", "leader", 2);
    become("athens", "candidate", 9);
    assertThat(cluster.awaitLeaderOtherThan("athens")).isEqualTo("cyrene");
  }

  @Test
  @DisplayName(
      "The comeback of a crashed leader deposes its successor only if a peer has heard of it")
  void comeback() {
    become("cyrene", "leader", 2);
    become("byzantium", "leader", 4);
    become("athens", "follower", 4);
    become("cyrene", "leader", 5);
    assertNoSuccessorOf("cyrene");
    cluster.crash("cyrene");
    assertThat(cluster.awaitLeaderOtherThan("cyrene")).isEqualTo("byzantium");
    become("athens", "follower", 5);
    cluster.crash("athens");
    assertNoSuccessorOf("cyrene");
  }

  private void assertNoSuccessorOf(String old) {
    assertThatThrownBy(() -> cluster.awaitLeaderOtherThan(old)).hasMessageContaining("Waited");
  }

  @Test
  @DisplayName("The earlier leader of another shard deposes nobody, and a later leader does")
  void shards() {
    become("byzantium", "leader", 7);
    become("byzantium", "follower", 7);
    become("athens", "leader", 1);
    become("cyrene", "leader", 2);
    assertThat(cluster.awaitLeaderOtherThan("athens")).isEqualTo("cyrene");
    become("byzantium", "leader", 8);
    become("byzantium", "follower", 8);
    assertNoSuccessorOf("athens");
  }

  @Test
  @DisplayName(
      "A listener hears of a leader that is crashed at once, if its term was durable before")
  void shortReign() {
    become("athens", "candidate", 1);
    cluster.onRole("athens", this::note);
    cluster.begin(new Fault.SlowDisk("athens", Duration.ofSeconds(1)));
    Node athens = cluster.nodeOf("athens");
    athens.begin(never -> {
      athens.append(new Break());
      athens.traceRole("leader", 1);
    });
    cluster.crash(cluster.awaitLeader());
    assertTold("candidate 1", "leader 1 leads", "down 0");
  }

  @Test
  @DisplayName("The listener of a node ends when that node crashes")
  void listenerOfANode() {
    cluster.await(cluster.nodeOf("cyrene").<Void>begin(done -> {
      cluster.onRole("athens", this::note);
      done.complete();
    }));
    assertTold("up 0");
    cluster.crash("cyrene");
    cluster.restart("cyrene");
    become("athens", "leader", 1);
    cluster.runFor(LIMIT);
    assertTold("up 0");
  }

  @Test
  @DisplayName("A node's listener has heard of the leader too, and no time passes for that")
  void listenerOfANodeFirst() {
    Node cyrene = cluster.nodeOf("cyrene");
    cluster.await(cyrene.<Void>begin(done -> {
      cluster.onRole("athens", this::note);
      done.complete();
    }));
    assertTold("up 0");
    cluster.nodeOf("athens").traceRole("leader", 0);
    Duration before = cluster.now();
    cluster.awaitLeader();
    assertThat(told).endsWith("leader 0 leads");
    assertThat(cluster.now()).isEqualTo(before);
  }

  @Test
  @DisplayName("A listener has heard of a leader whose disk takes seconds to sync")
  void slowDisk() {
    cluster.onRole("athens", this::note);
    cluster.begin(new Fault.SlowDisk("athens", Duration.ofSeconds(2)));
    leadInNewTerm("athens", 1);
    cluster.awaitLeader();
    assertThat(told).endsWith("leader 1 leads");
  }

  @Test
  @DisplayName(
      "A closed simulation names its last leader, whose listener has heard that it is down")
  void leaderAfterClose() {
    cluster.onRole("athens", this::note);
    become("athens", "leader", 1);
    cluster.close();
    assertThat(told).endsWith("down 0");
    assertThat(cluster.awaitLeader()).isEqualTo("athens");
  }

  @Test
  @DisplayName("A listener that a check adds after a node's turn does not end with that node")
  void addedByCheck() {
    AtomicBoolean isAdded = new AtomicBoolean();
    cluster.afterEachTurn(() -> {
      if (!isAdded.getAndSet(true)) {
        cluster.onRole("athens", this::note);
      }
    });
    become("cyrene", "follower", 1);
    cluster.crash("cyrene");
    become("athens", "leader", 1);
    assertTold("up 0", "leader 1 leads");
  }
}
