package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.fault.Fault;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReadIndexScenarioTest extends Stage {
  @Test
  @DisplayName("A deposed leader with a slow clock answers no read")
  void staleRead() {
    play(3, () -> {
      long slow = cluster.begin(new Fault.Drift(leader, 0.1));
      cluster.isolate(leader);
      group.await(() -> group.leading().size() == 2);
      takeAt(
          "bob",
          group.leading().stream().filter(followers::contains).findFirst().orElseThrow());
      group.peek(leader);
      group.pass(100);
      cluster.end(slow);
    });
  }

  @Test
  @DisplayName("A new leader answers no read before it has committed an entry")
  void earlyRead() {
    play(3, () -> {
      write(1);
      cluster.isolate(leader);
      drop("", "", "AppendEntries");
      group.await(() -> group.leading().stream().anyMatch(followers::contains));
      group.leading().forEach(group::peek);
      group.pass(100);
    });
  }

  @Test
  @DisplayName("A read adds no entry and no session")
  void leavesNoTrace() {
    play(3, () -> {
      RaftServer.Status before = node(leader).status();
      assertThat(group
              .must(RaftClient.of(Tickets.class, cluster.client("bob")).submit(new Tickets.Peek()))
              .number())
          .isOne();
      assertThat(node(leader).status()).isEqualTo(before);
    });
  }
}
