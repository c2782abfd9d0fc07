package dev.understudy.zoo.raft;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.raft.RaftNode;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import java.util.List;
import java.util.function.Supplier;

/** The broken twins of {@link RaftNode}. */
public final class RaftExhibits {
  private RaftExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(
        twin("Z1.2", CommitsEarlierTerms::new, "RF4")
            .drawnBy(FigureEight::draw)
            .does("commits entries of earlier terms by counting replicas")
            .needs("three changes of the leader", "Raft, figure 8"),
        twin("Z2", ForgetsItsVote::new, "RF1")
            .does("answers a candidate before its vote is on disk")
            .needs("crash and restart during an election", "Ongaro's thesis, §3.8"),
        twin("Z3", VotesForAnybody::new, "RF4")
            .does("votes for a candidate whose log is behind")
            .needs("crash of the leader", "Raft, §5.4.1"),
        twin("Z5.1", SkipsPreVote::new, "RF14")
            .does("begins a new term without a pre-vote")
            .needs("a link that works in one direction", "Cloudflare, November 2020"),
        twin("Z5.2", SkipsCheckQuorum::new, "RF13")
            .does("goes on leading though no majority replies")
            .needs("a link that works in one direction", "Cloudflare, November 2020"));
  }

  private static ExhibitEntry twin(
      String number, Supplier<? extends RaftNode> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> RaftProtocol.subject(name, twin), RaftProtocol.subject());
  }
}
