package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.explorer.Always;
import dev.understudy.explorer.Report;
import dev.understudy.explorer.Search;
import dev.understudy.explorer.Subject;
import dev.understudy.zoo.raft.chaos.RaftStory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RaftExplorerTest {
  private static Report search(Subject subject) {
    return new Search(subject, subject.bounds().crashes(0)).run();
  }

  @Test
  @DisplayName("In no order of messages does a node win that lacks a write, unless voters allow it")
  void electionRestriction() {
    assertThat(search(RaftStory.all().get(0)).counterexample()).isEmpty();
    assertThat(search(RaftStory.all().get(1)).claim()).contains("RF4");
  }

  @Test
  @DisplayName("The bounds allow a whole election, so the search has leaders to check")
  void electsALeader() {
    Subject raft = RaftStory.all().get(0);
    Always nobodyLeads = moment -> Stream.of("athens", "byzantium", "cyrene")
            .anyMatch(
                node -> moment.state(node, RaftNode.State.class).role() == RaftNode.Role.LEADER)
        ? "elected"
        : "";
    Subject watched =
        new Subject("watched", "", raft.opening(), List.of(nobodyLeads), raft.bounds());
    assertThat(search(watched).claim()).contains("elected");
  }
}
