package dev.understudy.quorum;

import dev.understudy.cluster.Outcome;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One round of a task: a question to every owner of its key and, with a sloppy quorum, to the nodes
 * that replace silent owners.
 */
final class Asking<A extends Record> {
  /** With a sloppy quorum, another node replaces an owner that is silent for this long. */
  static final Duration SILENCE = Duration.ofMillis(60);

  private final Keeper keeper;
  private final Rules rules;
  private final Task task;
  private final String round;
  private final Ballot ballot;
  private final Function<String, Record> message;
  private final Class<A> type;
  private final BiConsumer<String, A> then;
  private Iterator<String> spare;

  /**
   * Prepares a round of this task.
   *
   * @param message creates the message to a node that replaces this owner; "" for a node that is an
   *     owner itself
   */
  Asking(
      Keeper keeper,
      Rules rules,
      Task task,
      Function<String, Record> message,
      Class<A> type,
      BiConsumer<String, A> then) {
    this.keeper = keeper;
    this.rules = rules;
    this.task = task;
    this.message = message;
    this.type = type;
    this.then = then;
    round = task.round();
    ballot = task.ballot();
  }

  /** Asks all owners of the task's key. */
  void all() {
    List<String> ring = keeper.ring(task.key());
    spare = ring.subList(rules.n(), ring.size()).iterator();
    for (String owner : ring.subList(0, rules.n())) {
      ask(owner, owner);
    }
  }

  private void ask(String node, String owner) {
    Record said = message.apply(node.equals(owner) ? "" : owner);
    Duration patience = rules.isSloppy() ? SILENCE : Coordinator.PATIENCE;
    keeper.question(node, said, patience, type, outcome -> {
      if (outcome instanceof Outcome.Ok<A> ok) {
        heard(node, ok.value());
      } else if (rules.isSloppy() && spare.hasNext()) {
        ask(spare.next(), owner);
      }
    });
  }

  /** Ignores answers that arrive when the task is already in another round. */
  private void heard(String node, A answer) {
    if (task.isIn(round) && task.ballot().equals(ballot)) {
      then.accept(node, answer);
    }
  }
}
