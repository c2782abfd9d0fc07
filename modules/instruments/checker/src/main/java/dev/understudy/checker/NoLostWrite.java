package dev.understudy.checker;

import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks whether every acknowledged write is still there at the end, or was replaced by a later
 * one.
 *
 * <p>This is weaker than {@link Linearizability}, and therefore works for histories of any length.
 * For each acknowledged write, the final value must contain a trace of it, unless the final value
 * comes from an operation that replaces values and may have happened later.
 */
public final class NoLostWrite {
  private NoLostWrite() {}

  /**
   * Finds lost writes.
   *
   * @param history the operations of the clients
   * @param found the final value of each key; a key that is missing here has none
   * @return one line for each lost write, in the order of the history
   * @throws IllegalArgumentException if the history {@link History#isShortened}
   */
  public static List<String> violations(
      History<Command, String> history, Map<String, String> found) {
    history.requireWhole("whether a write was lost");
    List<String> violations = new ArrayList<>();
    history.byKey(Command::key).forEach((key, ofKey) -> {
      String value = found.get(key);
      for (int i = 0; i < ofKey.operations().size(); i++) {
        if (isAcknowledgedWrite(ofKey.operations().get(i)) && !isLeft(ofKey, i, value)) {
          violations.add("lost: " + ofKey.operations().get(i).text() + "; key " + key + " holds "
              + (value == null ? "nothing" : '"' + value + '"'));
        }
      }
    });
    return violations;
  }

  private static boolean isAcknowledgedWrite(Operation<Command, String> operation) {
    return operation.outcome().isOk() && !operation.command().isReadOnly() && mayWrite(operation);
  }

  /** False for a swap that found another value, because it wrote nothing. */
  private static boolean mayWrite(Operation<Command, String> operation) {
    if (!(operation.outcome() instanceof Outcome.Ok<String> ok)) {
      return operation.mayHaveHappened();
    }
    if (operation.command() instanceof Command.Conditional change) {
      return change.holds(ok.value());
    }
    return !(operation.command() instanceof Command.CompareAndSet swap)
        || Objects.equals(ok.value(), swap.expected());
  }

  private static boolean isLeft(History<Command, String> history, int write, String value) {
    Command command = history.operations().get(write).command();
    if (command instanceof Command.Append append
        && value != null
        && value.contains(append.suffix())) {
      return true;
    }
    for (int i = 0; i < history.operations().size(); i++) {
      Operation<Command, String> other = history.operations().get(i);
      boolean mayComeAfter =
          i == write || !other.outcome().isOk() || history.end(i) > history.call(write);
      if (mayComeAfter && mayWrite(other) && isFound(other.command(), value)) {
        return true;
      }
    }
    return false;
  }

  /**
   * True if this command may have replaced the value; appended text may follow in what was found.
   */
  private static boolean isFound(Command command, String value) {
    return switch (command) {
      case Command.Put put -> isFound(put.value(), value);
      case Command.CompareAndSet swap -> isFound(swap.value(), value);
      case Command.Conditional change -> isFound(change.value(), value);
      case Command.Delete _ -> true;
      case Command.Append _, Command.Get _ -> false;
    };
  }

  /** After a removal, whatever is there may have been written afterwards. */
  private static boolean isFound(String written, String value) {
    return written == null || (value != null && value.startsWith(written));
  }
}
