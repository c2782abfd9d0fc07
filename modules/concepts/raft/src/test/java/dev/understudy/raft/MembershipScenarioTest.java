package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.raft.Change.HandOver;
import dev.understudy.raft.Change.Remove;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MembershipScenarioTest extends Stage {
  @Test
  @DisplayName("A new leader commits an entry before it changes members: the bug of 2015")
  void bugOf2015() {
    play(4, () -> {
      String second = followers.get(0);
      String torn = followers.get(1);
      String loyal = followers.get(2);
      announce("olga", leader, new Remove(loyal));
      cluster.partition(leader, String.join(" ", followers));
      askOnce("olga", leader, new Remove(loyal));
      drop(torn, "", "PreVote");
      drop(loyal, "", "PreVote");
      drop(second, torn, "AppendEntries");
      group.await(() -> group.leading().contains(second));
      announce("oscar", second, new Remove(leader));
      askOnce("oscar", second, new Remove(leader));
      takeAt("bob", second);
      cluster.partition(leader + " " + torn, second + " " + loyal);
      group.pass(1500);
      takeAt("carol", leader);
    });
  }

  @Test
  @DisplayName("A leader that is cut off cannot remove two voters and decide alone")
  void twoChanges() {
    play(3, () -> {
      announce("olga", leader, new Remove(followers.get(0)));
      cluster.partition(leader, String.join(" ", followers));
      askOnce("olga", leader, new Remove(followers.get(0)));
      askOnce("oscar", leader, new Remove(followers.get(1)));
      takeAt("bob", leader);
      group.pass(1000);
      cluster.heal();
      group.pass(500);
      assertThat(node(leader).voters).as("the change was overwritten").hasSize(3);
    });
  }

  @Test
  @DisplayName("A voter may lead until its removal is committed")
  void removedLeader() {
    play(2, () -> {
      announce("olga", leader, new Remove(leader));
      cluster.partition(leader, followers.get(0));
      askOnce("olga", leader, new Remove(leader));
      group.pass(1000);
      cluster.heal();
      group.await(() -> group.leading().equals(followers));
    });
  }

  @Test
  @DisplayName("A removed member that is added again in the same term gets a snapshot")
  void addedAgain() {
    play(3, () -> {
      String returning = followers.get(0);
      group.pass(100);
      group.must(group.admin("olga").remove(returning));
      for (int i = 0; i < 3 * Group.SNAPSHOT_EVERY; i++) {
        group.must(group.take("alice"));
      }
      group.must(group.admin("olga").add(returning));
      assertThat(group.members().voters()).contains(returning);
    });
  }

  @Test
  @DisplayName("A learner that is down is not promoted, so writes continue")
  void deadLearner() {
    play(1, () -> {
      cluster.isolate(spare);
      Future<Configuration> added = admin().add(spare);
      group.pass(100);
      write(1);
      assertThat(failureOf(added)).hasMessageContaining(spare + " has not caught up");
    });
  }

  @Test
  @DisplayName("A leader and a learner are no majority of three voters")
  void learnerIsNotCounted() {
    play(3, () -> {
      group.must(admin().addLearner(spare));
      group.await(() -> node(spare).status().isReady());
      cluster.partition(leader + " " + spare, String.join(" ", followers));
      takeAt("bob", leader);
      group.pass(1000);
      assertThat(group.leading()).doesNotContain(leader, spare);
      assertThat(node(spare).status().isReady()).isFalse();
    });
  }

  @Test
  @DisplayName("A removal that would leave no working majority is refused")
  void keepsAMajority() {
    play(3, () -> {
      cluster.isolate(followers.get(0));
      group.pass(400);
      assertThat(failureOf(admin().replace(followers.get(1))))
          .hasMessageEndingWith("first start, replace or remove " + followers.get(0));
      write(1);
    });
  }

  @Test
  @DisplayName("A removal does not count on a leader or a follower that has just failed")
  void justFailed() {
    for (boolean wasLeader : List.of(true, false)) {
      play(3, () -> {
        String failed = wasLeader ? leader : followers.get(0);
        cluster.crash(failed);
        cluster.join("olga", new Client(group.leader()));
        assertThat(failureOf(group.admin("olga").remove(followers.get(1))))
            .hasMessageEndingWith("first start, replace or remove " + failed);
        write(1);
        cluster.restart(failed);
      });
    }
  }

  @Test
  @DisplayName("A wrong change, or one without the credential, is refused with its reason")
  void wrongRequests() {
    play(1, () -> {
      RaftAdmin student = new RaftAdmin(cluster.client("student"), "guess");
      assertThat(failureOf(student.add(spare))).hasMessageContaining("only an operator");
      assertThat(failureOf(student.transfer(leader))).hasMessageContaining("only an operator");
      assertThat(failureOf(admin().promote("nobody"))).hasMessageContaining("not a member");
      assertThat(failureOf(admin().replace("nobody"))).hasMessageContaining("not a member");
      assertThat(failureOf(admin().remove(leader))).hasMessageContaining("last voter");
      assertThat(failureOf(admin().add(leader))).hasMessageContaining("a voter already");
      assertThat(failureOf(admin().transfer(spare))).hasMessageContaining("not a voter");
      Command take = Tickets.ENCODING.writeCommand().apply(new Tickets.Take("student"));
      group.must(cluster.client("student").execute(take, RequestKind.MEMBERS.wish));
      assertThat(group.must(student.members())).isEqualTo(Configuration.of(List.of(leader)));
    });
  }

  @Test
  @DisplayName("A late copy of a change does not undo a later change")
  void lateChange() {
    play(3, () -> {
      announce("olga", leader, new Remove(followers.get(0)));
      askOnce("olga", leader, new Remove(followers.get(0)));
      group.must(admin().add(followers.get(0)));
      Command again = Encoding.pack(Change.CODEC.encode(new Remove(followers.get(0))));
      answersTo(
          leader,
          new Request(
              "olga", 1, again, new Stamped(0, RequestKind.CHANGE.wish + Group.CREDENTIAL).text()));
      assertThat(group.members().voters()).hasSize(3);
    });
  }

  @Test
  @DisplayName("A successor that lags gets the log, and leads before any timer could elect it")
  void handOver() {
    play(3, () -> {
      String successor = followers.get(0);
      long loss = drop(leader, successor, "AppendEntries");
      write(1);
      cluster.end(loss);
      askOnce("olga", leader, new HandOver(successor));
      group.pass(100);
      assertThat(group.leading()).containsExactly(successor);
    });
  }

  @Test
  @DisplayName("A transfer to a voter that is down fails, and the leader continues")
  void failedHandOver() {
    play(3, () -> {
      cluster.isolate(followers.get(0));
      assertThat(failureOf(admin().transfer(followers.get(0))))
          .hasMessageContaining("did not take over");
      assertThat(group.leading()).containsExactly(leader);
    });
  }
}
