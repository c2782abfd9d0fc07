package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.PreVote;
import dev.understudy.raft.RaftMessage.PreVoteReply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreVoteTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);
  private static final Duration MOMENT = Duration.ofMillis(10);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  @DisplayName(
      "A voter gives up its leader after one election timeout, whenever its own timer fires")
  void doesNotWaitForItsTimer(long seed) {
    Puppet leader = new Puppet(RaftMessage.class, ClientMessage.class);
    Puppet candidate = new Puppet(RaftMessage.class, ClientMessage.class);
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.startEach(
          name -> switch (name) {
            case "leader" -> leader;
            case "candidate" -> candidate;
            default -> new RaftNode(ELECTION_TIMEOUT);
          },
          "leader",
          "candidate",
          "voter");
      cluster.await(leader.tell("voter", new AppendEntries(1, 0, 0, List.of(), 0)));
      cluster.runFor(ELECTION_TIMEOUT.minus(MOMENT));
      cluster.await(candidate.tell("voter", new PreVote(0, 0)));
      cluster.runFor(MOMENT.multipliedBy(2));
      cluster.await(candidate.tell("voter", new PreVote(0, 0)));
      cluster.runFor(MOMENT);
      assertThat(candidate.state().received())
          .filteredOn(PreVoteReply.class::isInstance)
          .containsExactly(new PreVoteReply(false), new PreVoteReply(true));
    }
  }
}
