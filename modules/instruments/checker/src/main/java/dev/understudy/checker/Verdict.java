package dev.understudy.checker;

import dev.understudy.cluster.Outcome;
import java.util.List;

/** The result of a check. */
public sealed interface Verdict {
  /** The verdict in words. */
  String text();

  /** There is an order that explains everything that clients saw. */
  record Linearizable() implements Verdict {
    @Override
    public String text() {
      return "linearizable";
    }
  }

  /**
   * No order explains what clients saw of a key.
   *
   * @param key the key
   * @param placed the longest order that was found; in a long history perhaps only for a stretch
   *     that fails whatever came before it
   * @param state the state after it, in words
   * @param stuck the operations of which one had to come next, although its outcome was impossible
   */
  record NotLinearizable(
      String key,
      List<? extends Operation<?, ?>> placed,
      String state,
      List<? extends Operation<?, ?>> stuck)
      implements Verdict {
    public NotLinearizable {
      placed = List.copyOf(placed);
      stuck = List.copyOf(stuck);
    }

    @Override
    public String text() {
      StringBuilder text = new StringBuilder("key " + Shown.of(key) + " is not linearizable: ");
      text.append("no order explains what its clients saw.\n"); // a summary shows this line alone
      text.append(placed.isEmpty() ? "" : "The best begins with\n");
      Operation<?, ?> lastWrite = null;
      for (Operation<?, ?> operation : placed) {
        boolean withPrevious = lastWrite != null && isOrderedByItsResult(operation, lastWrite);
        text.append("  ").append(operation.text(withPrevious)).append('\n');
        lastWrite = operation.isWrite() ? operation : lastWrite;
      }
      text.append(placed.isEmpty() ? "The key is at first " : "The key is now ")
          .append(Shown.words(state))
          .append(", and none of these can come next:\n");
      // If a write cannot come next, the previous value that it returned is the contradiction.
      stuck.forEach(operation -> text.append("  ").append(operation.text(true)).append('\n'));
      return text.toString().stripTrailing();
    }

    /** True if the times would allow it before the last write, so that its result must say why not. */
    private static boolean isOrderedByItsResult(
        Operation<?, ?> operation, Operation<?, ?> lastWrite) {
      boolean isConcurrent = !lastWrite.outcome().isOk()
          || lastWrite.returned() == null
          || lastWrite.returned().compareTo(operation.called()) > 0;
      return isConcurrent && operation.outcome() instanceof Outcome.Ok<?> ok && ok.value() != null;
    }
  }

  /**
   * The search gave up or the history is shortened, so it may or may not be linearizable.
   *
   * @param reason which key, and after how much work; or that calls are missing
   */
  record Unknown(String reason) implements Verdict {
    @Override
    public String text() {
      return "unknown: " + reason;
    }
  }
}
