package dev.understudy.chaos;

import dev.understudy.chaos.internal.Undecided;
import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.Traces;
import dev.understudy.storage.Command;
import java.util.List;

/** The names and the promises of {@link Chaos#keyValueClients}. */
final class KeyValueClients {
  static final List<String> NAMES = List.of("alice", "bob");
  static final String KEY = "toy";
  static final String ANSWERS = "the store answers after the faults";
  static final String LINEARIZABLE = "what clients see is linearizable";

  private KeyValueClients() {}

  /** The read that ends a run. It shows a write that the faults have lost. */
  static Outcome<String> readLast(Cluster cluster) {
    return cluster.await(cluster.client("alice").get(KEY));
  }

  static void requireAnswer(Cluster cluster) {
    Outcome<String> read = readLast(cluster);
    InvariantBroken.unless(read.isOk(), ANSWERS, "alice's last read gives " + read);
  }

  static void requireLinearizable(Cluster cluster) {
    History<Command, String> history = History.of(cluster.trace());
    Verdict verdict = history.operations().isEmpty() // it must have alice's last read
        ? new Verdict.Unknown("the trace has no calls: " + Traces.ADVICE)
        : Linearizability.check(history);
    Undecided.requireLinearizable(verdict, LINEARIZABLE);
  }
}
