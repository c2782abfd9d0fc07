package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftStepper.Rule;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RaftStepperScenarioTest {
  private final RaftStepper raft = new RaftStepper("a", "b", "c");

  @AfterEach
  void close() {
    raft.close();
  }

  @Test
  @DisplayName("Nothing arrives until it is delivered, and each step says what it changed")
  void steps() {
    raft.timeOut("a");
    assertThat(raft.inFlight())
        .containsExactly(
            "a → b RequestVote(term 1, last 0/0)", "a → c RequestVote(term 1, last 0/0)");
    raft.exchange("a", "b").write("a", "bear").exchange("a", "b");
    assertThat(raft.takeSteps().stream().map(step -> String.join(" | ", step)))
        .containsExactly(
            "a | times out | candidate in term 1; votes for a",
            "a → b | RequestVote(term 1, last 0/0) | follower in term 1; votes for a",
            "b → a | RequestVoteReply(term 1, yes) | leader in term 1; appends [no-op]",
            "a → b | AppendEntries(term 1, prev 0/0, [no-op], commit 0) | appends [no-op]",
            "b → a | AppendEntriesReply(term 1, yes, up to 1) | matchIndex 1; commitIndex 1",
            "client → a | write bear | appends [bear]",
            "a → b | AppendEntries(term 1, prev 1/1, [bear], commit 1)"
                + " | appends [bear]; commitIndex 1",
            "b → a | AppendEntriesReply(term 1, yes, up to 2)"
                + " | matchIndex 2; commitIndex 2; acknowledges bear");
    assertThat(raft.takeSteps()).isEmpty();
    assertThat(raft.state("c").currentTerm()).isZero();
  }

  @Test
  @DisplayName("A step that cannot be taken says what can, and changes nothing")
  void refusals() {
    assertThatThrownBy(() -> raft.deliver("a", "b")).hasMessageContaining("begin with timeOut");
    assertThatThrownBy(() -> raft.write("a", "bear")).hasMessageContaining("a does not lead");
    assertThatThrownBy(() -> raft.timeOut("d")).hasMessageContaining("a, b, c");
    elect("a", "b").crash("c").takeSteps();
    String before = raft.toString();
    assertThatThrownBy(() -> raft.deliver("b", "a")).hasMessageContaining("a → b AppendEntries");
    assertThatThrownBy(() -> raft.deliver("a", "c")).hasMessageContaining("c has crashed");
    assertThatThrownBy(() -> raft.timeOut("a")).hasMessageContaining("a leader holds no election");
    assertThat(raft).hasToString(before);
    assertThat(raft.takeSteps()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Rule.class)
  @DisplayName("Each rule has a story that goes wrong without it")
  void withoutTheRule(Rule rule) {
    raft.without(rule);
    assertThat(goesWrong(rule)).as(raft.toString()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Rule.class)
  @DisplayName("With the rule the same story ends well")
  void withTheRule(Rule rule) {
    assertThat(goesWrong(rule)).as(raft.toString()).isFalse();
  }

  private boolean goesWrong(Rule rule) {
    return switch (rule) {
      case DURABLE_VOTE -> {
        raft.timeOut("c");
        elect("a", "b").crash("b").restart("b").deliver("c", "b").deliver("b", "c");
        yield raft.state("c").role() == Role.LEADER;
      }
      case TERM_CHECK -> {
        diverge().deliver("a", "c");
        yield !terms("c").equals(terms("b"));
      }
      case CONSISTENCY_CHECK, BACKING_UP -> {
        diverge().loseAll().heartbeat("b").exchange("a", "b");
        yield !terms("a").equals(terms("b"));
      }
      case CONFLICTS_ONLY -> {
        elect("a", "b").write("a", "bear").duplicate("a", "b").exchange("a", "b");
        yield terms("b").size() < raft.state("a").commitIndex();
      }
      case VOTE_RESTRICTION -> {
        diverge().deliver("a", "c").deliver("c", "a").loseAll();
        yield elect("a", "c").state("a").role() == Role.LEADER;
      }
      case OWN_TERM -> losesCommittedEntry();
    };
  }

  /** Figure 8 with three nodes. */
  private boolean losesCommittedEntry() {
    elect("a", "b").exchange("a", "b", "c").write("a", "ball").crash("a");
    elect("c", "b").crash("c").restart("a").timeOut("a").loseAll().oneEntryPerMessage();
    elect("a", "b").deliver("a", "b").deliver("b", "a").deliver("a", "b").deliver("b", "a");
    boolean isCommitted = raft.state("a").commitIndex() == 2;
    raft.crash("a").restart("c").timeOut("c").loseAll();
    elect("c", "b").exchange("b", "c");
    assertThat(terms("b")).containsExactly(1L, 2L, 4L);
    return isCommitted;
  }

  /** The leader of term 1 has an entry in flight; b leads term 2, and has committed with c. */
  private RaftStepper diverge() {
    elect("a", "b").exchange("a", "b", "c").write("a", "fox");
    return elect("b", "c").write("b", "owl").exchange("b", "c");
  }

  private RaftStepper elect(String candidate, String voter) {
    return raft.timeOut(candidate).deliver(candidate, voter).deliver(voter, candidate);
  }

  private List<Long> terms(String node) {
    return raft.state(node).log().stream().map(Entry::term).toList();
  }
}
