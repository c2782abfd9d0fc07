package dev.understudy.text.trace;

import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.trace.EditingTrace.Patch;
import dev.understudy.text.trace.EditingTrace.Transaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Types a trace again. Each agent has a replica, which receives the operations of the others when the
 * agent saw them. An agent that goes to another branch, without its last edits, gets a new replica.
 */
public final class Replay {
  /** More edits than this are refused, counted once for each replica that could receive them. */
  public static final int MAX_MERGED = 30_000_000;

  private final EditingTrace trace;
  private final Function<String, SharedText> newText;
  private final boolean hasPairs; // or a position in code points is one in chars
  private final int[] lastOf; // by transaction: the last one of its agent
  private final List<List<Operation>> operations = new ArrayList<>(); // by transaction
  private final SortedMap<String, Replica> replicas = new TreeMap<>(); // of agents that go on
  private long merged; // edits, as limited

  private Replay(EditingTrace trace, Function<String, SharedText> newText) {
    this.trace = trace;
    this.newText = newText;
    this.hasPairs = trace.transactions().stream()
        .flatMap(one -> one.patches().stream())
        .anyMatch(patch -> patch.inserted().chars().anyMatch(c -> Character.isSurrogate((char) c)));
    this.lastOf = new int[trace.transactions().size()];
    SortedMap<String, Integer> last = new TreeMap<>();
    for (int i = lastOf.length - 1; i >= 0; i--) {
      last.putIfAbsent(trace.transactions().get(i).agent(), i);
      lastOf[i] = last.get(trace.transactions().get(i).agent());
    }
    long edits = 0;
    for (int i = 0; i < lastOf.length; i++) {
      edits += trace.transactions().get(i).patches().size();
      count(lastOf[i] == i ? edits : 0);
    }
  }

  private void count(long edits) {
    merged += edits;
    if (merged > MAX_MERGED) {
      throw new IllegalArgumentException("the replicas would merge more than " + MAX_MERGED
          + " edits: this trace has too many agents or branches for its length");
    }
  }

  /**
   * Replays a trace, and returns a replica that has received everything.
   *
   * @param newText makes the replica of an agent
   * @throws IllegalArgumentException if an edit does not fit the text that its agent saw, or if it is
   *     too much work
   */
  public static SharedText of(EditingTrace trace, Function<String, SharedText> newText) {
    return new Replay(trace, newText).run();
  }

  private SharedText run() {
    Replica replica = null;
    long edits = 0;
    for (int i = 0; i < lastOf.length; i++) {
      Transaction next = trace.transactions().get(i);
      String agent = next.agent();
      replica = replicas.get(agent);
      if (replica == null || !replica.receive(next.parents())) {
        count(replica == null ? 0 : edits);
        // The names of an agent's replicas sort as its edits do.
        replica = new Replica(newText.apply(String.format(Locale.ROOT, "%s %08d", agent, i)));
        replica.receive(next.parents());
        replicas.put(agent, replica);
      }
      operations.add(replica.edit(i));
      edits += next.patches().size();
      if (lastOf[i] == i) {
        replicas.remove(agent);
      }
    }
    for (int i = replica.transactions.nextClearBit(0); i < lastOf.length; i++) {
      if (!replica.transactions.get(i)) {
        replica.merge(i);
      }
    }
    return replica.text;
  }

  private final class Replica {
    final SharedText text;
    final CodePoints codePoints = new CodePoints();
    final BitSet transactions = new BitSet(); // that it has
    int last = -1; // transaction of its own

    Replica(SharedText text) {
      this.text = text;
    }

    /**
     * Receives what an agent saw that goes on from these transactions. Returns false if this replica
     * has more than that, in which case it is of no use any more.
     */
    boolean receive(List<Integer> parents) {
      boolean goesOn = last < 0;
      List<Integer> missing = new ArrayList<>();
      List<Integer> open = new ArrayList<>(parents);
      while (!open.isEmpty()) {
        int next = open.removeLast();
        goesOn |= next == last;
        if (!transactions.get(next)) {
          transactions.set(next);
          missing.add(next);
          open.addAll(trace.transactions().get(next).parents());
        }
      }
      if (!goesOn) {
        return false;
      }
      missing.sort(null); // a transaction stands behind those that it needs
      missing.forEach(this::merge);
      if (hasPairs && !missing.isEmpty()) {
        codePoints.reset(text.toString());
      }
      return true;
    }

    void merge(int transaction) {
      text.merge(operations.get(transaction));
    }

    List<Operation> edit(int transaction) {
      transactions.set(transaction);
      last = transaction;
      Transaction edits = trace.transactions().get(transaction);
      if (edits.patches().size() == 1) {
        return edit(transaction, edits.patches().get(0));
      }
      List<Operation> made = new ArrayList<>();
      edits.patches().forEach(patch -> made.addAll(edit(transaction, patch)));
      return made;
    }

    private List<Operation> edit(int transaction, Patch patch) {
      try {
        if (!hasPairs) {
          return patch.applyTo(text);
        }
        int begin = codePoints.offset(patch.position());
        int end = codePoints.offset(Math.addExact(patch.position(), patch.deleted()));
        List<Operation> made = patch.applyTo(text, begin, end - begin);
        codePoints.replace(patch.position(), patch.deleted(), patch.inserted());
        return made;
      } catch (IndexOutOfBoundsException | ArithmeticException problem) {
        throw new IllegalArgumentException(
            "transaction " + transaction + " edits behind the end of the text", problem);
      }
    }
  }
}
