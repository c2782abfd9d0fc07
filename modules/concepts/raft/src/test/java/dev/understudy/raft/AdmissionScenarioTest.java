package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Position;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.ServerMessage.Confirm;
import dev.understudy.raft.ServerMessage.InstallSnapshot;
import dev.understudy.raft.ServerMessage.Join;
import dev.understudy.raft.ServerMessage.Welcome;
import dev.understudy.storage.Command;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AdmissionScenarioTest extends Stage {
  @Test
  @DisplayName("A wiped voter elects nobody, and comes back under its name when it is replaced")
  void wipedVoter() {
    play(3, () -> {
      String wiped = followers.get(0);
      cluster.isolate(followers.get(1));
      write(1);
      cluster.crash(leader);
      wipe(wiped);
      cluster.heal();
      group.pass(2000);
      assertThat(group.leading()).isEmpty();
      cluster.restart(leader);
      group.pass(1000);
      assertThat(node(wiped).status().isJoining()).isTrue();
      assertThat(node(wiped).status().isReady()).isFalse();
      assertThat(group.must(admin().replace(wiped)).voters()).hasSize(3);
      group.await(() -> node(wiped).status().isReady());
    });
  }

  @Test
  @DisplayName("An empty disk acknowledges nothing, and takes no welcome for an earlier start")
  void onlyAsksToJoin() {
    play(1, () -> {
      assertThat(answersTo(
              spare,
              new Welcome(0, new Position(1, 1)),
              new AppendEntries(1, 0, 0, List.of(new Entry(1, null)), 0),
              new InstallSnapshot(1, 1, 1, 0, "", false),
              new Confirm(1, 1)))
          .hasSize(2)
          .hasOnlyElementsOfType(Join.class);
    });
  }

  @Test
  @DisplayName("An admitted member serves no leader or candidate from before its admission")
  void notTheOldVoter() {
    play(1, () -> {
      Join join =
          (Join) answersTo(spare, new AppendEntries(5, 0, 0, List.of(), 0)).get(0);
      answersTo(spare, new Welcome(join.nonce(), new Position(5, 20)));
      cluster.crash(spare);
      cluster.restart(spare);
      assertThat(answersTo(
              spare,
              new AppendEntries(4, 0, 0, List.of(), 0),
              new RequestVote(6, 19, 5),
              new RequestVote(7, 20, 5)))
          .containsExactly(
              new AppendEntriesReply(5, false, 0),
              new RequestVoteReply(6, false),
              new RequestVoteReply(7, true));
    });
  }

  @Test
  @DisplayName("A deposed leader, for which a voter is still a learner, cannot admit it")
  void deposedLeader() {
    play(3, () -> {
      group.must(admin().addLearner(spare));
      long slow = cluster.begin(new Fault.Drift(leader, 0.01));
      cluster.isolate(leader);
      group.await(() -> group.leading().size() == 2);
      cluster.join("olga", new Client(followers.toArray(String[]::new)));
      group.must(group.admin("olga").promote(spare));
      wipe(spare);
      cluster.heal();
      cluster.partition(leader + " " + spare, String.join(" ", followers));
      group.pass(6000);
      assertThat(node(spare).status().isJoining()).isTrue();
      cluster.end(slow);
      cluster.heal();
      group.pass(1000);
      group.must(admin().replace(spare));
    });
  }

  @Test
  @DisplayName("A wiped learner catches up by itself")
  void wipedLearner() {
    play(3, () -> {
      group.must(admin().addLearner(spare));
      write(20);
      wipe(spare);
      group.await(() -> node(spare).status().isReady());
    });
  }

  @Test
  @DisplayName("An admitted member does not lead because of old entries that name its predecessor")
  void oldEntries() {
    play(1, () -> {
      Join join =
          (Join) answersTo(spare, new AppendEntries(5, 0, 0, List.of(), 0)).get(0);
      Command members = Encoding.pack(Configuration.CODEC.encode(Configuration.of(List.of(spare))));
      Entry old = new Entry(1, new Request("olga", 1, members, RequestKind.MEMBERS.wish));
      answersTo(
          spare,
          new Welcome(join.nonce(), new Position(5, 20)),
          new AppendEntries(5, 0, 0, List.of(old), 0));
      group.pass(1000);
      assertThat(group.leading()).containsExactly(leader);
    });
  }

  @Test
  @DisplayName("A late acknowledgement of its predecessor does not keep a member from catching up")
  void lateAcknowledgement() {
    play(1, () -> {
      long loss = drop(spare, leader, "AppendEntriesReply");
      group.must(admin().addLearner(spare));
      group.pass(200);
      node(leader).matchIndex.put(spare, 2L);
      cluster.end(loss);
      group.await(() -> node(spare).status().isReady());
    });
  }
}
