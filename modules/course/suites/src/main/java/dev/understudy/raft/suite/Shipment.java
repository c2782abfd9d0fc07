package dev.understudy.raft.suite;

import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A part of the leader's log that arrives at a follower, and what Figure 2 demands afterwards.
 *
 * @param own the follower's log
 * @param previous the index before the first entry that is sent
 * @param last the index of the last one
 */
record Shipment(List<Entry> own, int previous, int last) {
  static final String MATCHING =
      "RF3 a follower takes entries only behind one that is equal in both logs";
  static final String NOTHING_LOST =
      "RF3 a follower removes no entry that is equal in the leader's log";
  private static final String TAKES =
      "RF3 a follower removes a conflicting entry with all after it, and appends what it lacks";
  private static final String ANSWERS =
      "RF3 a follower answers every AppendEntries once, with its current term";
  private static final String GOES_BACK = "RF3 a refusal names an index before prevLogIndex";
  private static final String CONFIRMS =
      "RF9 a follower confirms its log as far as the message shows it to be the leader's";
  private static final String COMMITTED =
      "RF5 a follower commits no entry that may differ from the leader's, or is not committed there";
  private static final String APPLIES =
      "RF6 a follower commits and applies what the leader has committed, and never takes that back";

  private static final long TERM = 6;
  private static final List<Entry> LEADERS = Rehearsal.log(1, 1, 4, 6);

  /** Every part, for followers that lack entries, have other ones, or both, as in Figure 7. */
  static List<Shipment> all() {
    long[][] followers = {{}, {1, 1, 4}, {1, 1, 4, 6}, {1, 1, 1, 1, 1}, {1, 1, 5}, {2, 3}};
    List<Shipment> all = new ArrayList<>();
    for (long[] terms : followers) {
      for (int previous = 0; previous <= LEADERS.size(); previous++) {
        for (int last = previous; last <= LEADERS.size(); last++) {
          all.add(new Shipment(Rehearsal.log(terms), previous, last));
        }
      }
    }
    return all;
  }

  boolean fits() {
    return previous <= common(own);
  }

  /** The follower may remove entries that differ from the leader's, and does nothing else. */
  void expectRefused(Rehearsal stage) {
    long committed = Math.min(1, common(own));
    prepare(stage, committed);
    AppendEntriesReply reply = deliver(stage, LEADERS.size());
    List<Entry> log = stage.athens().log();
    String found = story() + " and answered " + reply;
    stage.expect(!reply.success() && own.containsAll(log), MATCHING, found);
    stage.expect(common(log) == common(own), NOTHING_LOST, found);
    stage.expect(reply.index() >= 0 && reply.index() < previous, GOES_BACK, found);
    stage.expect(stage.athens().commitIndex() == committed, COMMITTED, found);
  }

  /** The message comes three times, and the last one is the oldest. */
  void expectTaken(Rehearsal stage) {
    prepare(stage, 0);
    deliverThrice(stage);
  }

  /** The same for a follower that knows its log only from its disk. */
  void expectTakenAfterRestart(Rehearsal stage) {
    prepare(stage, 0);
    stage.restartAthens();
    deliverThrice(stage);
  }

  private void deliverThrice(Rehearsal stage) {
    List<Entry> expected = last <= common(own) ? own : LEADERS.subList(0, last);
    int committed = 0;
    for (int leaderCommit : List.of(1, LEADERS.size(), 0)) {
      AppendEntriesReply reply = deliver(stage, leaderCommit);
      committed = Math.max(committed, leaderCommit);
      List<Entry> log = stage.athens().log();
      String found = story() + " with leaderCommit " + leaderCommit + " and answered " + reply;
      stage.expect(common(log) >= common(own), NOTHING_LOST, found);
      stage.expect(log.equals(expected), TAKES, found);
      stage.expect(
          reply.success() && reply.index() >= last && reply.index() <= common(log),
          CONFIRMS,
          found);
      long commitIndex = stage.athens().commitIndex();
      stage.expect(commitIndex <= Math.min(committed, common(log)), COMMITTED, found);
      int applied = stage.athens().data().getOrDefault("x", "").length();
      stage.expect(
          commitIndex >= Math.min(committed, last) && applied == commitIndex,
          APPLIES,
          found + ", with " + applied + " entries applied");
    }
  }

  private void prepare(Rehearsal stage, long committed) {
    long term = own.isEmpty() ? 1 : own.get(own.size() - 1).term();
    stage.tell(stage.byzantium, new AppendEntries(term, 0, 0, own, committed));
    stage.expect(
        stage.athens().log().equals(own),
        TAKES,
        "got its first entries, of the terms " + Rehearsal.terms(own));
  }

  private AppendEntriesReply deliver(Rehearsal stage, long leaderCommit) {
    long previousTerm = previous == 0 ? 0 : LEADERS.get(previous - 1).term();
    stage.tell(
        stage.byzantium,
        new AppendEntries(
            TERM, previous, previousTerm, LEADERS.subList(previous, last), leaderCommit));
    List<AppendEntriesReply> replies = stage.sentTo(stage.byzantium, AppendEntriesReply.class);
    stage.expect(
        replies.size() == 1 && replies.get(0).term() == TERM,
        ANSWERS,
        story() + " and answered " + replies);
    return replies.get(0);
  }

  /** The index up to which this log is the leader's. */
  private static int common(List<Entry> log) {
    return log.equals(LEADERS) ? log.size() : Arrays.mismatch(log.toArray(), LEADERS.toArray());
  }

  private String story() {
    return "had the log terms " + Rehearsal.terms(own) + ", and its leader "
        + Rehearsal.terms(LEADERS) + ". It got " + Rehearsal.terms(LEADERS.subList(previous, last))
        + " after index " + previous;
  }
}
