package dev.understudy.chaos.store;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.chaos.internal.Undecided;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.storage.Command;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class KeyHistoryTest {
  @Test
  @DisplayName("Answers that the checker gives up on do not pass")
  void givenUp() {
    KeyHistory history = new KeyHistory("k", false);
    Request first = new Request("alice", 1, new Command.Put("k", "a"));
    Request second = new Request("bob", 1, new Command.Put("k", "b"));
    history.addWrite(first, ofMillis(0));
    history.addWrite(second, ofMillis(1));
    history.addAnswer(second, ofMillis(1), ofMillis(5), "a", "athens");
    history.addAnswer(first, ofMillis(0), ofMillis(6), null, "athens");
    Request read = new Request("alice", 2, new Command.Get("k"));
    history.addAnswer(read, ofMillis(7), ofMillis(8), "b", "athens");
    history.check();

    assertThatThrownBy(() -> history.check(1))
        .hasMessageStartingWith(Undecided.PROMISE)
        .hasMessageContaining("was given up after 1 steps");
  }
}
