package dev.understudy.crdt;

import dev.understudy.cluster.internal.MergeWarning;
import dev.understudy.crdt.internal.Values;
import java.util.Arrays;
import java.util.function.BinaryOperator;

/**
 * In a simulation, tries the laws of a merge on the values that a node merges, and warns of the first
 * one that is broken. It merges copies, so the run stays the same.
 *
 * <p>A check costs as much as the values are large. So it is paid from a budget, to which each merge
 * adds a fraction of what its message has cost. Small values are all checked at first.
 */
final class MergeCheck<S extends Record> {
  private static final long MAX_BUDGET = 20_000; // in parts of values, like the next one
  private static final long OVERHEAD = 64; // of a check or a message, however small the values are
  private static final int MESSAGES_PER_CHECK = 8;
  private static final int MAX_LETTERS = 160; // of a value in the warning

  private final BinaryOperator<S> merge;
  private long budget = MAX_BUDGET;
  private S lastMine; // of the last check, like the next one
  private S lastOther;

  private MergeCheck(BinaryOperator<S> merge) {
    this.merge = merge;
  }

  /** The merge of this node, with a check before each call. Our own types have tests instead. */
  static <S extends Record> BinaryOperator<S> around(BinaryOperator<S> merge, MergingNode<S> node) {
    return node instanceof CrdtNode<?> ? merge : new MergeCheck<>(merge)::checkAndMerge;
  }

  private S checkAndMerge(S mine, S other) {
    check(mine, other);
    return merge.apply(mine, other);
  }

  private void check(S mine, S other) {
    MergeWarning warning = MergeWarning.ifStillDue();
    try {
      if (warning == null || (mine.equals(lastMine) && other.equals(lastOther))) {
        return;
      }
      long cost = OVERHEAD + Values.weight(other);
      budget = Math.min(MAX_BUDGET, budget + cost / MESSAGES_PER_CHECK);
      if (budget > 0) {
        budget -= cost + Values.weight(mine);
        lastMine = mine;
        lastOther = other;
        tryLaws(mine, other, warning);
      }
    } catch (RuntimeException | AssertionError | StackOverflowError refused) {
      return; // a merge may refuse values that the run itself never gives it
    }
  }

  private void tryLaws(S mine, S other, MergeWarning warning) {
    BinaryOperator<S> onCopies = (a, b) -> merge.apply(warning.copyOf(a), warning.copyOf(b));
    S merged = onCopies.apply(mine, other);
    // Not merge(other, other): a merge may tidy a delta up, for example by sorting it.
    S doubled = onCopies.apply(merged, merged);
    if (Values.differ(doubled, merged)) {
      int from = firstDifference(doubled, merged);
      warning.warn("is not idempotent: merge(a, a) is %s for a = %s"
          .formatted(shown(doubled, from), shown(merged, from)));
      return;
    }
    S swapped = onCopies.apply(other, mine);
    if (Values.differ(merged, swapped)) {
      warning.warn("is not commutative: "
          + comparison("merge(a, b)", merged, "merge(b, a)", swapped, mine, other));
      return;
    }
    S repeated = onCopies.apply(merged, other);
    if (Values.differ(merged, repeated)) {
      warning.warn("is not idempotent if a message arrives twice: "
          + comparison("merge(a, b)", merged, "merge(merge(a, b), b)", repeated, mine, other));
    }
  }

  private String comparison(String call, S result, String otherCall, S otherResult, S a, S b) {
    int results = firstDifference(result, otherResult);
    int arguments = firstDifference(a, b);
    return "%s is %s, but %s is %s, for a = %s and b = %s"
        .formatted(
            call,
            shown(result, results),
            otherCall,
            shown(otherResult, results),
            shown(a, arguments),
            shown(b, arguments));
  }

  private int firstDifference(S one, S other) {
    return Arrays.mismatch(Values.text(one).toCharArray(), Values.text(other).toCharArray());
  }

  /** A long value is shortened to its beginning and the letters around this position. */
  private String shown(S value, int position) {
    String text = Values.text(value);
    if (text.length() <= MAX_LETTERS) {
      return text;
    }
    int head = MAX_LETTERS / 4;
    int from = Math.max(head, position - head);
    int to = Math.min(text.length(), from + MAX_LETTERS - head);
    return text.substring(0, head)
        + (from > head ? "..." : "")
        + text.substring(from, to)
        + (to < text.length() ? "..." : "");
  }
}
