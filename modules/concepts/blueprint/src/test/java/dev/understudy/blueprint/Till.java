package dev.understudy.blueprint;

import dev.understudy.election.BullyNode;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import java.time.Duration;

/** Takes and pays out cents, and answers with what it has. */
class Till implements StateMachine<Till.Pay, Long, Till.Content> {
  record Pay(long cents) {}

  record Content(long cents, String receipts) {}

  private Content content = new Content(0, "");

  static Blueprint keysIn(Mode mode) {
    return Blueprint.of(mode, () -> new BullyNode(Duration.ofMillis(300)));
  }

  static Blueprint in(Mode mode) {
    return keysIn(mode).replicating(Till::new);
  }

  @Override
  public Long apply(Pay pay) {
    if (content.cents() + pay.cents() < 0) {
      throw new IllegalStateException("overdrawn");
    }
    String receipt = pay.cents() >= 1_000_000 ? "🐻".repeat((int) pay.cents()) : "";
    content = new Content(content.cents() + pay.cents(), content.receipts() + receipt);
    return content.cents();
  }

  @Override
  public boolean isReadOnly(Pay pay) {
    return pay.cents() == 0;
  }

  @Override
  public Content snapshot() {
    return content;
  }

  @Override
  public void restore(Content state) {
    content = state;
  }
}
