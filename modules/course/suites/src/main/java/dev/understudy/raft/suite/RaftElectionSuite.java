package dev.understudy.raft.suite;

import static dev.understudy.raft.suite.Rehearsal.log;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.Wiretap;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.coach.Trial;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.PreVote;
import dev.understudy.raft.RaftMessage.PreVoteReply;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Judges the elections of a node that speaks {@code RaftMessage} and shows a {@link State}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class RaftElectionSuite {
  private static final int FEW = 4;
  private static final int MANY = 20;
  private static final Duration SOON = Duration.ofMillis(1500);

  private static final String ONE_VOTE =
      "RF7 a node votes for one candidate in a term, also when it has restarted";
  private static final String UP_TO_DATE =
      "RF4 only a candidate whose log has all that the voter's log has gets its vote";
  private static final String COUNTED = "RF1 a leader has the votes of a majority in its own term";
  private static final String UNDISTURBED =
      "RF14 nobody who asks for a pre-vote disturbs a node that hears from a leader";
  private static final String GRANTS =
      "RF13 a node whose vote is free grants it to a candidate whose log is up to date";
  private static final String NEWER =
      "RF6 a newer term in any message makes a node a follower of that term, durably";
  private static final String OLDER =
      "RF6 a request of an earlier term is refused with the current term, and changes nothing";
  private static final String OWN_VOTE =
      "RF7 a candidate has voted for itself, also when it has restarted";
  private static final String HONEST =
      "RF4 a candidate tells all others the index and the term of its last entry";
  private static final String CANDIDATES = "RF1 only a candidate counts votes";
  private static final String WAITS = "RF13 a node that grants a vote restarts its election timer";
  private static final String TIMER =
      "RF13 within a term, only a granted vote or the leader restarts the election timer";
  private static final String PRE_VOTE =
      "RF13 a node without a leader grants a pre-vote to a log that is up to date";
  private static final String HEARTBEATS = "RF14 the heartbeats of a leader prevent elections";
  private static final String RANDOM =
      "RF13 election timeouts are random, so that a split vote does not repeat";
  private static final String LIVE = "RF13 a leader is elected soon when a majority is connected";

  /** A new one of the class on trial, with an election timeout of 150 ms. */
  protected abstract Node node();

  @Test
  @Order(1)
  @Tag("votes")
  @DisplayName("§5.2 A node votes for one candidate in a term, first come, first served")
  void votesOnce() {
    rehearse(stage -> {
      RequestVote request = new RequestVote(7, 0, 0);
      stage.expect(stage.byzantium, request, new RequestVoteReply(7, true), ONE_VOTE);
      stage.expect(stage.cyrene, request, new RequestVoteReply(7, false), ONE_VOTE);
      // The first answer to byzantium may have been lost.
      stage.expect(stage.byzantium, request, new RequestVoteReply(7, true), ONE_VOTE);
      stage.tell(stage.byzantium, new AppendEntries(7, 0, 0, List.of(), 0));
      stage.expectNoChange(stage.cyrene, new RequestVote(7, 5, 6), ONE_VOTE);
      stage.await(Role.PRE_CANDIDATE);
      stage.expect(stage.cyrene, request, new RequestVoteReply(7, false), ONE_VOTE);
      stage.expect(stage.cyrene, new RequestVote(8, 0, 0), new RequestVoteReply(8, true), GRANTS);
    });
  }

  @Test
  @Order(2)
  @Tag("votes")
  @DisplayName("§5.2 A node that restarts remembers its term and its vote")
  void remembersItsVote() {
    rehearse(stage -> {
      stage.tell(stage.byzantium, new RequestVote(7, 0, 0));
      stage.restartAthens();
      stage.expect(
          stage.cyrene, new RequestVote(7, 0, 0), new RequestVoteReply(7, false), ONE_VOTE);
      stage.expect(
          stage.byzantium, new RequestVote(7, 0, 0), new RequestVoteReply(7, true), ONE_VOTE);
      stage.expectFlushFirst(new RequestVote(8, 0, 0), ONE_VOTE);
    });
  }

  @Test
  @Order(3)
  @Tag("votes")
  @DisplayName("§5.4.1 A candidate whose log is behind gets no vote: the last term decides first")
  void votesForWhoIsUpToDate() {
    withEachLog((stage, end, isUpToDate) -> {
      long term = stage.athens().currentTerm() + 1;
      stage.expect(
          stage.cyrene,
          new RequestVote(term, end.lastLogIndex(), end.lastLogTerm()),
          new RequestVoteReply(term, isUpToDate),
          isUpToDate ? GRANTS : UP_TO_DATE);
    });
  }

  @Test
  @Order(4)
  @Tag("votes")
  @DisplayName("§5.2 A refusal leaves the vote free for the next candidate of the term")
  void refusalKeepsTheVote() {
    for (Role role : List.of(Role.FOLLOWER, Role.PRE_CANDIDATE)) {
      rehearse(stage -> {
        stage.reach(Role.FOLLOWER);
        stage.tell(stage.byzantium, new RequestVote(4, 0, 0));
        stage.await(role);
        stage.expect(
            stage.byzantium, new RequestVote(4, 0, 0), new RequestVoteReply(4, false), UP_TO_DATE);
        stage.expect(stage.cyrene, new RequestVote(4, 1, 2), new RequestVoteReply(4, true), GRANTS);
        stage.restartAthens();
        stage.expect(stage.athens().votedFor().equals("cyrene"), ONE_VOTE, "voted for cyrene");
      });
    }
  }

  @Test
  @Order(5)
  @Tag("votes")
  @DisplayName("§5.1 A candidate of an earlier term is refused, and learns the current one")
  void refusesOldTerms() {
    RequestVote old = new RequestVote(3, 1, 2);
    for (RequestVote current : List.of(new RequestVote(4, 0, 0), new RequestVote(4, 1, 2))) {
      rehearse(stage -> {
        stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(2), 0));
        stage.tell(stage.cyrene, current);
        stage.expectNoChange(stage.cyrene, old, OLDER);
        stage.expect(stage.cyrene, old, new RequestVoteReply(4, false), OLDER);
      });
    }
    inEachRole(stage -> stage.expectNoChange(stage.cyrene, new RequestVote(2, 1, 1), OLDER));
  }

  @Test
  @Order(6)
  @Tag("votes")
  @DisplayName("§5.2 A candidate's vote is its own: no rival gets it, not even after a restart")
  void votesForItself() {
    inEachRole(stage -> {
      RequestVote rival = new RequestVote(3, 9, 2);
      stage.expectNoChange(stage.cyrene, rival, OWN_VOTE);
      stage.expect(stage.cyrene, rival, new RequestVoteReply(3, false), OWN_VOTE);
      stage.restartAthens();
      stage.expect(stage.cyrene, rival, new RequestVoteReply(3, false), OWN_VOTE);
    });
  }

  @Test
  @Order(7)
  @Tag("votes")
  @DisplayName("§5.1 A request of a newer term ends every role, whether it is granted or not")
  void followsNewerRequests() {
    inEachRole(stage -> expectToFollow(stage, new RequestVote(9, 0, 0), ""));
    inEachRole(stage -> expectToFollow(stage, new RequestVote(9, 5, 8), "cyrene"));
  }

  @Test
  @Order(8)
  @Tag("campaigns")
  @DisplayName("§5.1 A reply of a newer term ends every role")
  void followsNewerReplies() {
    inEachRole(stage -> expectToFollow(stage, new RequestVoteReply(9, false), ""));
  }

  private static void expectToFollow(Rehearsal stage, Record ofTermNine, String vote) {
    stage.tell(stage.cyrene, ofTermNine);
    stage.pass(100);
    State state = stage.athens();
    stage.expect(
        state.role() == Role.FOLLOWER
            && state.currentTerm() == 9
            && state.leader().isEmpty(),
        NEWER,
        "got " + ofTermNine + ", and has not heard from a leader of that term");
    stage.expect(
        stage.sentTo(stage.cyrene, AppendEntries.class).isEmpty(), NEWER, "still sends heartbeats");
    stage.await(Role.PRE_CANDIDATE);
    stage.restartAthens();
    stage.expect(
        stage.athens().currentTerm() == 9 && stage.athens().votedFor().equals(vote),
        NEWER,
        "restarted after " + ofTermNine + ", and should have the vote '" + vote + "'");
  }

  @Test
  @Order(9)
  @Tag("campaigns")
  @DisplayName("§5.2 Each election has the next term, and its requests describe the log truly")
  void asksForVotes() {
    rehearse(5, stage -> {
      stage.tell(stage.byzantium, new AppendEntries(7, 0, 0, log(2, 2, 5), 1));
      stage.await(Role.PRE_CANDIDATE);
      List<PreVote> asked = stage.sentTo(stage.cyrene, PreVote.class);
      stage.expect(asked.contains(new PreVote(3, 5)), HONEST, "sent " + asked);
      for (int election = 0; election < 2; election++) {
        RequestVote expected = new RequestVote(stage.nominate(), 3, 5);
        for (Puppet voter : stage.others) {
          List<RequestVote> sent = stage.sentTo(voter, RequestVote.class);
          stage.expect(
              sent.contains(expected),
              HONEST,
              "sent " + voter.self() + " " + sent + ", not " + expected);
        }
      }
    });
  }

  @Test
  @Order(10)
  @Tag("campaigns")
  @DisplayName("§5.2 A candidate leads when a majority has voted for it in its own term")
  void countsVotes() {
    for (int nodes = 3; nodes <= 5; nodes++) {
      rehearse(nodes, stage -> {
        Puppet last = stage.others.get(stage.others.size() - 1);
        long lost = stage.nominate();
        stage.tell(last, new RequestVoteReply(lost, stage.majority().size() > 1));
        long term = stage.nominate();
        stage.expectNoChange(stage.byzantium, new RequestVoteReply(lost, true), COUNTED);
        stage.expectNoChange(last, new RequestVoteReply(lost, false), COUNTED);
        stage.expectNoChange(last, new PreVoteReply(true), COUNTED);
        for (Puppet voter : stage.majority()) {
          stage.expectNoChange(last, new RequestVoteReply(term, false), COUNTED);
          stage.expect(stage.athens().role() == Role.CANDIDATE, COUNTED, "has no majority yet");
          stage.tell(voter, new RequestVoteReply(term, true));
          stage.tell(voter, new RequestVoteReply(term, true));
        }
        stage.expect(stage.athens().role() == Role.LEADER, LIVE, "has the votes of a majority");
      });
    }
  }

  @Test
  @Order(11)
  @Tag("campaigns")
  @DisplayName("§5.2 A vote that arrives after the election changes nothing")
  void ignoresLateVotes() {
    for (Role role : List.of(Role.FOLLOWER, Role.PRE_CANDIDATE, Role.LEADER)) {
      rehearse(stage -> {
        stage.reach(role);
        stage.expectNoChange(stage.cyrene, new RequestVoteReply(3, true), CANDIDATES);
        stage.expectNoChange(stage.byzantium, new RequestVoteReply(3, false), CANDIDATES);
      });
    }
  }

  @Test
  @Order(12)
  @Tag("campaigns")
  @DisplayName("Figure 2 A node that grants its vote gives the candidate a whole timeout to win")
  void grantRestartsTheTimer() {
    rehearse(stage -> {
      stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(2), 0));
      for (long term = 3; term < 10; term++) { // a random timeout may be long enough by chance
        stage.tell(stage.byzantium, new AppendEntries(term - 1, 0, 0, log(2), 0));
        stage.tell(stage.byzantium, new RequestVote(term, 0, 0));
        stage.pass(125);
        stage.tell(stage.cyrene, new RequestVote(term, 1, 2));
        stage.pass(135);
        stage.expect(stage.athens().role() == Role.FOLLOWER, WAITS, "voted less than 150 ms ago");
        stage.tell(stage.cyrene, new RequestVote(term, 1, 2));
        stage.pass(135);
        stage.expect(
            stage.athens().role() == Role.FOLLOWER,
            WAITS,
            "granted the same vote again less than 150 ms ago");
      }
    });
  }

  @Test
  @Order(13)
  @Tag("campaigns")
  @DisplayName("Figure 2 A node that cannot win does not keep the others from standing")
  void refusalKeepsTheTimer() {
    List<Record> idle = List.of(
        new RequestVote(3, 1, 2),
        new RequestVote(4, 0, 0),
        new RequestVoteReply(4, false),
        new PreVote(0, 0),
        new PreVote(1, 2),
        new AppendEntries(3, 0, 0, log(2), 0));
    for (Record message : idle) {
      rehearse(stage -> {
        stage.tell(stage.byzantium, new AppendEntries(2, 0, 0, log(2), 0));
        stage.tell(stage.byzantium, new RequestVote(4, 0, 0));
        stage.expectTimeoutDespite(stage.cyrene, message, TIMER);
      });
    }
    rehearse(stage -> {
      stage.tell(stage.byzantium, new RequestVote(4, 0, 0));
      stage.expectTimeoutDespite(stage.cyrene, new RequestVote(4, 0, 0), TIMER);
    });
    rehearse(stage -> {
      stage.reach(Role.FOLLOWER);
      stage.expectTimeoutDespite(stage.cyrene, new PreVote(1, 2), TIMER);
    });
    for (Record message :
        List.of(new RequestVote(3, 1, 2), new PreVote(1, 2), new RequestVoteReply(3, false))) {
      rehearse(stage -> {
        stage.reach(Role.CANDIDATE);
        stage.expectTimeoutDespite(stage.cyrene, message, TIMER);
      });
    }
  }

  @Test
  @Order(14)
  @Tag("campaigns")
  @DisplayName("§5.2 A node that gets no answer tries again, after a different timeout each time")
  void timeoutsVary() {
    Trial.withSeeds(1, cluster -> {
      Rehearsal stage = new Rehearsal(cluster, this::node);
      stage.pass(3000);
      List<Long> tries =
          new Wiretap(cluster, "athens").stream().map(Sent::atNanos).distinct().toList();
      long timeouts = IntStream.range(1, tries.size())
          .mapToLong(i -> tries.get(i) - tries.get(i - 1))
          .distinct()
          .count();
      stage.expect(timeouts > 1, RANDOM, "tried " + tries.size() + " times, at equal intervals");
    });
  }

  @Test
  @Order(15)
  @Tag("campaigns")
  @DisplayName(
      "Thesis §9.6 A node with a leader refuses a pre-vote, and no pre-vote changes a node")
  void refusesPreVotes() {
    inEachRole(stage -> {
      boolean isFree = stage.athens().leader().isEmpty();
      for (Puppet asker : stage.others) { // the leader's own pre-vote may arrive late
        stage.expectNoChange(asker, new PreVote(9, 9), UNDISTURBED);
        stage.expect(
            asker, new PreVote(9, 9), new PreVoteReply(isFree), isFree ? PRE_VOTE : UNDISTURBED);
      }
      stage.expect(stage.cyrene, new PreVote(0, 0), new PreVoteReply(false), UP_TO_DATE);
    });
  }

  @Test
  @Order(16)
  @Tag("campaigns")
  @DisplayName("Thesis §9.6 Without a leader, the log alone decides a pre-vote, whoever asks")
  void grantsPreVotes() {
    withEachLog((stage, end, isUpToDate) -> {
      for (Puppet candidate : stage.others) {
        stage.expect(
            candidate, end, new PreVoteReply(isUpToDate), isUpToDate ? PRE_VOTE : UP_TO_DATE);
      }
    });
    rehearse(stage -> {
      stage.expectNoChange(stage.cyrene, new PreVote(0, 0), UNDISTURBED);
      stage.tell(stage.byzantium, new RequestVote(1, 0, 0));
      stage.expect(stage.cyrene, new PreVote(0, 0), new PreVoteReply(true), PRE_VOTE);
    });
  }

  @Test
  @Order(17)
  @Tag("campaigns")
  @DisplayName("§5.2 One node or three elect a leader, which stays while nothing fails")
  void keepsLeaders() {
    for (List<String> nodes :
        List.of(List.of("athens"), List.of("athens", "byzantium", "cyrene"))) {
      Trial.withSeeds(1, cluster -> {
        cluster.start(this::node, nodes.toArray(String[]::new));
        cluster.runFor(SOON);
        String leader = awaitLeader(cluster);
        long term = cluster.state(leader, State.class).currentTerm();
        cluster.runFor(SOON);
        long later = cluster.state(leader, State.class).currentTerm();
        InvariantBroken.unless(
            later == term, HEARTBEATS, "the term rose from " + term + " to " + later);
      });
    }
  }

  @Test
  @Order(18)
  @Tag("campaigns")
  @DisplayName("§5.2 A leader that crashes is replaced")
  void replacesLeaders() {
    Trial.withSeeds(FEW, cluster -> {
      cluster.start(this::node, "athens", "byzantium", "cyrene");
      String first = awaitLeader(cluster);
      cluster.crash(first);
      awaitLeader(cluster);
    });
  }

  private static String awaitLeader(Cluster cluster) {
    Duration end = cluster.now().plus(SOON);
    while (cluster.now().compareTo(end) < 0) {
      for (String node : cluster.members()) {
        if (cluster.isRunning(node) && cluster.state(node, State.class).role() == Role.LEADER) {
          return node;
        }
      }
      cluster.runFor(Duration.ofMillis(1));
    }
    throw new InvariantBroken(LIVE, "after " + SOON.toMillis() + " ms nobody leads");
  }

  @Test
  @Order(19)
  @Tag("survives-chaos")
  @DisplayName("Whatever breaks, a term has one leader, who has every committed entry")
  void chaos() {
    Trial.underChaos(MANY, RaftProtocol.subject("raft-election", this::node));
  }

  private void rehearse(Consumer<Rehearsal> story) {
    rehearse(3, story);
  }

  private void rehearse(int nodes, Consumer<Rehearsal> story) {
    Trial.withSeeds(1, cluster -> story.accept(new Rehearsal(cluster, this::node, nodes)));
  }

  private void inEachRole(Consumer<Rehearsal> story) {
    for (Role role : Role.values()) {
      rehearse(stage -> {
        stage.reach(role);
        story.accept(stage);
      });
    }
  }

  private interface Comparison {
    void expect(Rehearsal stage, PreVote endOfLog, boolean isUpToDate);
  }

  /** Athens has no leader and a log that ends at index 3 in term 5; candidates end all around it. */
  private void withEachLog(Comparison comparison) {
    for (long term : List.of(4L, 5L, 6L)) {
      rehearse(stage -> {
        stage.tell(stage.byzantium, new AppendEntries(7, 0, 0, log(2, 2, 5), 1));
        stage.tell(stage.byzantium, new RequestVote(8, 0, 0));
        for (long index : List.of(2L, 3L, 4L, 3_000_000_000L)) {
          comparison.expect(stage, new PreVote(index, term), term == 5 ? index >= 3 : term == 6);
        }
      });
    }
  }
}
