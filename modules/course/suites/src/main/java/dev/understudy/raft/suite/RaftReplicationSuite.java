package dev.understudy.raft.suite;

import static dev.understudy.raft.suite.Rehearsal.log;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.coach.Trial;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.storage.Command;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges how a node that speaks {@code RaftMessage} replicates its log and commits entries. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class RaftReplicationSuite {
  private static final int FEW = 4;
  private static final int MANY = 20;

  private static final String AGAIN = "RF3 a leader sends again what a follower lacks";
  private static final String MAJORITY = "RF9 a leader commits what a majority stores";
  private static final String OWN_TERM =
      "RF8 a leader counts only entries of its own term: an earlier one may still be overwritten";
  private static final String OLD_LEADER =
      "RF2 a follower refuses what a leader of an earlier term sends";
  private static final String NEW_COUNT =
      "RF8 a new leader counts only what followers tell it in its own term";
  private static final String DURABLE = "RF9 what a follower has confirmed is on its disk";
  private static final String NOT_AGAIN =
      "RF13 a leader does not send a follower what that follower has confirmed";
  private static final String GROWS =
      "RF9 matchIndex is all that a follower has confirmed: a late reply never moves it back";
  private static final String REFUSAL = "RF9 a refusal confirms no entry";
  private static final String FOLLOWS =
      "RF14 a node follows the leader of its term, whether their logs match or not";
  private static final String NEWER = "RF6 a reply of a newer term makes a leader a follower";
  private static final String ONCE = "RF12 a request that comes twice is done once";

  private static final Entry FIRST = entry(1, "a");
  private static final Entry SECOND = entry(2, "b");

  /** A new one of the class on trial, with an election timeout of 150 ms. */
  protected abstract Node node();

  /** True if it promises never to send what a follower has confirmed. Figure 2 allows that. */
  protected boolean skipsConfirmedEntries() {
    return false;
  }

  private static Entry entry(long term, String value) {
    return new Entry(term, new Request("byzantium", term, new Command.Append("x", value)));
  }

  @Test
  @Order(1)
  @Tag("follows")
  @DisplayName("The elections of E11 work: finish that exercise first")
  void elects() {
    rehearse(Rehearsal::elect);
  }

  @Test
  @Order(2)
  @Tag("follows")
  @DisplayName(
      "§5.3 A follower takes, confirms and commits what fits its log, however often it comes")
  void takesEntries() {
    Shipment.all().stream().filter(Shipment::fits).forEach(one -> rehearse(one::expectTaken));
  }

  @Test
  @Order(3)
  @Tag("follows")
  @DisplayName("§5.3 A follower takes entries only behind the one that the leader has before them")
  void checksConsistency() {
    Shipment.all().stream().filter(one -> !one.fits()).forEach(one -> rehearse(one::expectRefused));
  }

  @Test
  @Order(4)
  @Tag("follows")
  @DisplayName("Figure 2 A crash after any write loses no entry that a follower has confirmed")
  void keepsConfirmedEntries() {
    rehearse(stage -> stage.expectFlushFirst(new AppendEntries(2, 0, 0, log(2), 0), DURABLE));
    for (int write : List.of(1, 2, 3)) {
      Trial.withSeeds(FEW, cluster -> {
        Rehearsal stage = new Rehearsal(cluster, this::node);
        stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(1, 1, 2), 0));
        stage.tell(stage.cyrene, new AppendEntries(3, 2, 1, List.of(), 0));
        cluster.begin(new Fault.Failpoint("athens", Fault.Point.AFTER_SAVE, write));
        stage.tell(stage.cyrene, new AppendEntries(3, 0, 0, log(1, 1, 3, 3), 0));
        stage.restartAthens();
        stage.expect(
            stage.athens().log().containsAll(log(1, 1)),
            Shipment.NOTHING_LOST,
            "had confirmed two entries, and crashed while it got them again");
      });
    }
    for (int last : List.of(3, 4)) {
      rehearse(new Shipment(log(1, 1, 4), 3, last)::expectTakenAfterRestart);
    }
  }

  @Test
  @Order(5)
  @Tag("follows")
  @DisplayName("§5.2 Even a message that does not fit the log shows that the leader is alive")
  void followsItsLeader() {
    rehearse(stage -> {
      stage.reach(Role.CANDIDATE);
      for (int heartbeat = 0; heartbeat < 4; heartbeat++) {
        stage.tell(stage.cyrene, new AppendEntries(3, 5, 3, List.of(), 0));
        stage.pass(130);
        stage.expect(stage.athens().role() == Role.FOLLOWER, FOLLOWS, "hears from cyrene");
      }
    });
  }

  @Test
  @Order(6)
  @Tag("follows")
  @DisplayName(
      "§5.3 A leader goes back to what a follower lacks, and remembers what it has confirmed")
  void goesBack() {
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(1, 1, 1, 1, 2, 2, 2, 2), 6));
      long term = stage.elect();
      expectToResume(stage, new AppendEntriesReply(term, false, 5), 0);
      expectToResume(stage, new AppendEntriesReply(term, false, 0), 0);
      expectToResume(stage, new AppendEntriesReply(term, true, 5), 5);
      expectToResume(stage, new AppendEntriesReply(term, true, 2), 5);
      expectToResume(stage, new AppendEntriesReply(term, false, 5), 5);
      stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 9));
      expectToResume(stage, new AppendEntriesReply(term, false, 6), 5);
      // A follower that has restarted knows no commit index, and may name 0 in every refusal.
      expectToResume(stage, new AppendEntriesReply(term, false, 0), 5);
      expectToResume(stage, new AppendEntriesReply(term, true, 9), 9);
    });
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(1, 1, 1, 1, 2, 2), 0));
      long term = stage.elect();
      stage.tell(stage.cyrene, new AppendEntriesReply(term, false, 0));
      stage.tell(stage.cyrene, new AppendEntriesReply(term, true, 2));
      List<Entry> got = stage.cyrene.received(AppendEntries.class).stream()
          .flatMap(message -> message.entries().stream())
          .toList();
      stage.expect(
          got.containsAll(log(1, 1, 1)),
          AGAIN,
          "did not send entry 3 after cyrene's success up to index 2, as if cyrene lacked nothing");
    });
  }

  private void expectToResume(Rehearsal stage, AppendEntriesReply reply, long confirmed) {
    stage.tell(stage.cyrene, reply);
    List<Long> starts = stage.sentTo(stage.cyrene, AppendEntries.class).stream()
        .map(AppendEntries::prevLogIndex)
        .toList();
    String found = "got " + reply + " from cyrene, which has confirmed " + confirmed
        + " entries, and sent it messages with prevLogIndex " + starts;
    stage.expect(stage.athens().matchIndex().get("cyrene") >= confirmed, GROWS, found);
    if (skipsConfirmedEntries()) {
      stage.expect(starts.stream().allMatch(start -> start >= confirmed), NOT_AGAIN, found);
    }
    long mayHave = Math.max(confirmed, reply.index());
    stage.expect(
        reply.success() || starts.stream().anyMatch(start -> start <= mayHave), AGAIN, found);
  }

  @Test
  @Order(7)
  @Tag("follows")
  @DisplayName("§5.1 A leader of an earlier term is refused, and learns the current one")
  void refusesAnOldLeader() {
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(3, 0, 0, List.of(SECOND), 0));
      stage.expect(
          stage.cyrene,
          new AppendEntries(1, 0, 0, List.of(FIRST), 1),
          new AppendEntriesReply(3, false, 0),
          OLD_LEADER);
      stage.expect(
          stage.athens().log().equals(List.of(SECOND)),
          OLD_LEADER,
          "follows a leader of term 3 and took an entry from one of term 1");
      stage.expectTimeoutDespite(
          stage.cyrene, new AppendEntries(2, 1, 2, List.of(), 1), OLD_LEADER);
    });
  }

  @Test
  @Order(8)
  @Tag("commits")
  @DisplayName("§5.3 A leader commits an entry when a majority stores it, and answers the client")
  void commitsWhatMajorityStores() {
    rehearse(stage -> {
      stage.elect();
      long term = stage.athens().currentTerm();
      Request request = new Request("cyrene", 1, new Command.Append("x", "a"));
      stage.tell(stage.cyrene, request);
      stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 1));
      stage.expect(
          stage.athens().commitIndex() == 1, MAJORITY, "should have committed entry 1 alone");
      stage.expect(
          stage.cyrene, new AppendEntriesReply(term, true, 2), new Done(1, null), MAJORITY);
      stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 0)); // late
      stage.tell(stage.cyrene, request); // cyrene did not get the answer
      stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 3));
      stage.expect(
          "a".equals(stage.athens().data().get("x")), ONCE, "was asked twice to append a to x");
    });
  }

  /** Athens is S1 of Figure 8; the terms are those of the figure. */
  @Test
  @Order(9)
  @Tag("commits")
  @DisplayName("§5.4.2 An entry of an earlier term is committed only with one of the current term")
  void commitsOnlyOwnTerm() {
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, List.of(SECOND), 0)); // (a)
      stage.tell(stage.byzantium, new RequestVote(3, 0, 0)); // (b) S5 begins term 3
      stage.elect();
      stage.tell(stage.byzantium, new AppendEntriesReply(4, true, 1)); // (c)
      stage.expect(
          stage.athens().commitIndex() == 0,
          OWN_TERM,
          "leads term 4 and committed an entry of term 2, which S5 of Figure 8 overwrites");
      stage.tell(stage.byzantium, new AppendEntriesReply(4, true, 2)); // (e)
      stage.expect(stage.athens().commitIndex() == 2, MAJORITY, "should have committed both");
    });
    rehearse(5, stage -> {
      stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(2, 2), 1));
      long term = stage.elect();
      stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 3));
      stage.tell(stage.cyrene, new AppendEntriesReply(term, true, 2));
      expectCommitted(stage, 1, OWN_TERM);
    });
  }

  @Test
  @Order(10)
  @Tag("commits")
  @DisplayName("Figure 2 A new leader forgets what followers stored when it led before")
  void countsAnew() {
    rehearse(stage -> {
      stage.tell(stage.cyrene, new AppendEntries(2, 0, 0, List.of(SECOND, SECOND), 0));
      stage.elect();
      stage.tell(stage.byzantium, new AppendEntriesReply(3, true, 2));
      Entry other = entry(4, "c");
      stage.tell(stage.cyrene, new AppendEntries(4, 0, 0, List.of(other), 0));
      stage.elect();
      stage.expect(
          stage.athens().commitIndex() == 0,
          NEW_COUNT,
          "leads term 5, in which nobody has told it yet what is stored, and committed an entry");
      stage.expectNoChange(stage.byzantium, new AppendEntriesReply(3, true, 2), NEW_COUNT);
    });
  }

  @Test
  @Order(11)
  @Tag("commits")
  @DisplayName("§5.3 A majority is more than half of all nodes, and each of them counts once")
  void countsCopies() {
    for (int nodes = 2; nodes <= 5; nodes++) {
      rehearse(nodes, stage -> {
        long term = leadWithEntries(stage, 6);
        List<Puppet> followers = new ArrayList<>(stage.others);
        Collections.reverse(followers);
        long needed = stage.majority().size();
        for (int count = 1; count <= followers.size(); count++) {
          AppendEntriesReply reply = new AppendEntriesReply(term, true, 6 - count);
          stage.tell(followers.get(count - 1), reply);
          stage.tell(followers.get(count - 1), reply);
          expectCommitted(stage, count < needed ? 0 : 6 - needed, MAJORITY);
        }
        stage.majority().forEach(one -> stage.tell(one, new AppendEntriesReply(term, true, 6)));
        expectCommitted(stage, 6, MAJORITY);
      });
    }
    Trial.withSeeds(1, cluster -> {
      cluster.start(this::node, "athens").runFor(Duration.ofSeconds(1));
      InvariantBroken.unless(
          cluster.state("athens", State.class).commitIndex() == 1,
          MAJORITY,
          "athens is the only node, and has not committed its entry");
    });
  }

  @Test
  @Order(12)
  @Tag("commits")
  @DisplayName("Figure 2 What a follower has confirmed still counts after a late reply")
  void lateReplies() {
    for (boolean success : List.of(true, false)) {
      rehearse(5, stage -> {
        long term = leadWithEntries(stage, 3);
        stage.tell(stage.byzantium, new AppendEntriesReply(term, true, 3));
        stage.tell(stage.byzantium, new AppendEntriesReply(term, success, 1));
        stage.tell(stage.cyrene, new AppendEntriesReply(term, true, 3));
        expectCommitted(stage, 3, GROWS);
      });
    }
  }

  @Test
  @Order(13)
  @Tag("commits")
  @DisplayName("§5.3 A refusal commits nothing, and one of a newer term ends the leadership")
  void refusals() {
    rehearse(stage -> {
      long term = leadWithEntries(stage, 4);
      stage.expectNoChange(stage.cyrene, new AppendEntriesReply(term, false, 3), REFUSAL);
      stage.tell(stage.cyrene, new AppendEntriesReply(term + 1, false, 0));
      stage.expect(stage.athens().role() == Role.FOLLOWER, NEWER, "heard of term " + (term + 1));
    });
  }

  @Test
  @Order(14)
  @Tag("commits")
  @DisplayName("§5.3 A long backlog is taken, cut and committed as a whole")
  void backlog() {
    List<Entry> old = log(LongStream.range(0, 200).map(index -> 1).toArray());
    rehearse(stage -> {
      List<Entry> newer =
          log(LongStream.range(0, 150).map(index -> index < 5 ? 1 : 2).toArray());
      stage.tell(stage.byzantium, new AppendEntries(1, 0, 0, old, 0));
      stage.expect(
          stage.cyrene,
          new AppendEntries(2, 0, 0, newer, 140),
          new AppendEntriesReply(2, true, 150),
          Shipment.MATCHING);
      expectCommitted(stage, 140, MAJORITY);
      stage.expect(stage.athens().log().equals(newer), Shipment.MATCHING, "got 150 entries");
    });
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(1, 0, 0, old, 0));
      stage.tell(stage.cyrene, new AppendEntriesReply(stage.elect(), true, 201));
      expectCommitted(stage, 201, MAJORITY);
    });
  }

  /** Athens leads the term that is returned, and has this many entries, all of that term. */
  private static long leadWithEntries(Rehearsal stage, int entries) {
    long term = stage.elect();
    for (int number = 1; number < entries; number++) {
      stage.tell(stage.byzantium, Rehearsal.request(number));
    }
    return term;
  }

  private static void expectCommitted(Rehearsal stage, long index, String promise) {
    State state = stage.athens();
    stage.expect(
        state.commitIndex() == index,
        promise,
        "should have the commit index " + index + ", and has the matchIndex " + state.matchIndex());
  }

  @Test
  @Order(15)
  @Tag("survives-chaos")
  @DisplayName("Whatever breaks, logs match, and no acknowledged write is lost")
  void chaos() {
    Trial.underChaos(MANY, RaftProtocol.subject("raft-replication", this::node));
  }

  private void rehearse(Consumer<Rehearsal> story) {
    rehearse(3, story);
  }

  private void rehearse(int nodes, Consumer<Rehearsal> story) {
    Trial.withSeeds(1, cluster -> story.accept(new Rehearsal(cluster, this::node, nodes)));
  }
}
