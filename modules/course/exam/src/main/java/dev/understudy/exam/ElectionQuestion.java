package dev.understudy.exam;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Who can win an election with these logs? {@link RaftNode}s vote. */
final class ElectionQuestion {
  private static final List<String> NODES = Draft.NODES.subList(0, 5);
  private static final int TERMS = 4;
  private static final Duration WAIT = Duration.ofMillis(100);
  private static final Comparator<List<Integer>> BY_TERM =
      Comparator.comparingInt(ElectionQuestion::lastTerm);
  private static final Comparator<List<Integer>> BY_LENGTH = Comparator.comparingInt(List::size);
  private static final Comparator<List<Integer>> UP_TO_DATE = BY_TERM.thenComparing(BY_LENGTH);
  private static final String TEXT = """
      These are the logs of a Raft cluster of five nodes. Each box shows the term of an entry. \
      There is no leader. In each case one node is down, and one candidate asks for votes in \
      term 5, in which nobody has voted yet. No message between running nodes is lost.""";

  private record Bid(int candidate, int down) {}

  private final List<List<Integer>> logs = new ArrayList<>(Collections.nCopies(5, List.of(1)));

  /** Plays four terms, so that the logs are ones that Raft can produce. */
  private ElectionQuestion(Dice dice) {
    for (int term = 1; term <= TERMS; term++) {
      int leader = dice.pick(Dice.range(0, 4).stream()
          .filter(node -> wins(new Bid(node, -1), UP_TO_DATE))
          .toList());
      List<Integer> log = new ArrayList<>(logs.get(leader));
      int before = log.size();
      log.addAll(Collections.nCopies(dice.between(1, 3), term));
      for (int follower : dice.shuffled(Dice.range(0, 4)).subList(0, dice.between(0, 2))) {
        logs.set(follower, log.subList(0, dice.between(before + 1, log.size())));
      }
      logs.set(leader, log);
    }
  }

  /** Chooses the number of winners first, because fair logs with three are much rarer. */
  static Draft draw(Dice dice) {
    int winners = dice.between(2, 3);
    return Stream.generate(() -> draw(dice, winners))
        .filter(draft -> !draft.parts().isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static Draft draw(Dice dice, int wanted) {
    ElectionQuestion question = new ElectionQuestion(dice);
    List<Bid> bids = Dice.range(0, 4).stream()
        .map(node -> new Bid(node, (node + dice.between(1, 4)) % 5))
        .toList();
    long winners = bids.stream().filter(bid -> question.wins(bid, UP_TO_DATE)).count();
    boolean isFair = winners == wanted
        && question.mistakes(bids, BY_LENGTH) >= 2
        && question.mistakes(bids, BY_TERM) >= 1;
    return isFair ? question.draft(bids) : Draft.REJECTED;
  }

  /** How many parts somebody gets wrong who compares logs in this way. */
  private long mistakes(List<Bid> bids, Comparator<List<Integer>> rule) {
    return bids.stream().filter(bid -> wins(bid, rule) != wins(bid, UP_TO_DATE)).count();
  }

  private boolean wins(Bid bid, Comparator<List<Integer>> rule) {
    return Dice.range(0, 4).stream()
            .filter(voter -> voter != bid.down()
                && rule.compare(logs.get(bid.candidate()), logs.get(voter)) >= 0)
            .count()
        >= 3;
  }

  private Draft draft(List<Bid> bids) {
    List<Integer> indexes = Dice.range(1, Collections.max(logs, BY_LENGTH).size());
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new RaftNode(Duration.ofHours(1)), NODES.toArray(String[]::new));
      Puppet puppet = cluster.join("puppet", new Puppet(RaftMessage.class));
      for (int node = 0; node < 5; node++) {
        List<Entry> entries =
            logs.get(node).stream().map(term -> new Entry(term, null)).toList();
        puppet.exchange(cluster, NODES.get(node), WAIT, new AppendEntries(TERMS, 0, 0, entries, 0));
      }
      return new Draft(
          TEXT,
          Draft.grid(
              "index",
              indexes,
              NODES,
              (node, at) -> at < logs.get(node).size() ? logs.get(node).get(at) : ""),
          bids.stream().map(bid -> part(cluster, puppet, bid)).toList());
    }
  }

  private Part part(Cluster cluster, Puppet puppet, Bid bid) {
    List<Integer> log = logs.get(bid.candidate());
    long term = TERMS + 1L + bid.candidate(); // each part needs voters that have not voted
    List<String> votes = new ArrayList<>();
    List<String> refusals = new ArrayList<>();
    for (int voter :
        Dice.range(0, 4).stream().filter(node -> node != bid.down()).toList()) {
      String name = NODES.get(voter);
      RequestVote request = new RequestVote(term, log.size(), lastTerm(log));
      if (puppet
          .exchange(cluster, name, WAIT, request)
          .contains(new RequestVoteReply(term, true))) {
        votes.add(voter == bid.candidate() ? "itself" : name);
      } else {
        boolean isLater = lastTerm(logs.get(voter)) > lastTerm(log);
        refusals.add(name + (isLater ? " (later last term)" : " (same last term and longer)"));
      }
    }
    return Part.yesOrNo(
        "Does %s win while %s is down?"
            .formatted(NODES.get(bid.candidate()), NODES.get(bid.down())),
        votes.size() >= 3,
        "Its log ends at index %s with term %s. It needs 3 votes and gets %s, from %s. Refusals: %s."
            .formatted(
                log.size(),
                lastTerm(log),
                votes.size(),
                Draft.words(votes),
                Draft.words(refusals)));
  }

  private static int lastTerm(List<Integer> log) {
    return log.get(log.size() - 1);
  }
}
