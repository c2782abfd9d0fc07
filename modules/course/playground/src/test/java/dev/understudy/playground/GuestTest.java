package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a guest may bring to free play. */
class GuestTest {
  static final class Account implements StateMachine<Integer, Integer, Integer> {
    private int cents;

    @Override
    public Integer apply(Integer deposit) {
      cents += deposit;
      return cents;
    }

    @Override
    public Integer snapshot() {
      return cents;
    }

    @Override
    public void restore(Integer state) {
      cents = state;
    }
  }

  @Test
  @DisplayName("A design with its own state machine is refused, because the games write keys")
  void ownStateMachine() {
    Blueprint bank = Blueprint.of(Mode.QUORUM, () -> new BullyNode(Duration.ofMillis(300)))
        .replicating(Account::new);
    assertThatThrownBy(() -> Guest.design("bank", bank, ""))
        .hasMessageContainingAll("the playground", "Account", "MachineChaos");
  }
}
