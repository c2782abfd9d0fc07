package dev.understudy.raft.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftNode.State;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Figure 8 of the paper, step by step; athens is S1, byzantium S2, and so on. */
final class FigureEight {
  private static final String S1 = "athens";
  private static final String S2 = "byzantium";
  private static final String S3 = "cyrene";
  private static final String S4 = "delphi";
  private static final String S5 = "ephesus";

  private static final Duration SLOW = Duration.ofMillis(5);

  private FigureEight() {}

  /** Plays it with these nodes, which replicate one entry at a time. */
  static Verdict play(Cluster cluster, Supplier<? extends RaftNode> nodes) {
    cluster.start(nodes, S1, S2, S3, S4, S5);
    Campaign.elect(cluster, S1);
    cluster.runUntil(() -> holdAll(cluster, 1), RaftScenarios.SOON);

    // (a) S1 replicates the entry at index 2 to S2 alone.
    List.of(S3, S4, S5).forEach(node -> Campaign.lose(cluster, S1, node, "AppendEntries"));
    Future<Outcome<String>> write = cluster.client("alice").put("toy", "ball");
    cluster.runUntil(() -> state(cluster, S2).log().size() == 2, RaftScenarios.SOON);
    Entry entry = state(cluster, S2).log().get(1);

    // (b) S1 crashes. S5 is elected by S3 and S4, and its own entry reaches nobody.
    cluster.crash(S1);
    cluster.heal();
    long silence = Campaign.lose(cluster, S5, "", "AppendEntries");
    Campaign.elect(cluster, S5);
    cluster.runFor(SLOW.multipliedBy(4)); // time to write its entry to its disk

    // (c) S5 crashes. S1 leads again and replicates the entry to S3: three of five have it.
    cluster.crash(S5);
    cluster.end(silence);
    cluster.restart(S1);
    Campaign.lose(cluster, S1, S4, "AppendEntries");
    cluster.slow(S1, SLOW); // time to stop it between the old entry and the one of its own term
    Campaign.elect(cluster, S1);
    cluster.runUntil(() -> state(cluster, S3).log().size() == 2, RaftScenarios.SOON);
    Campaign.lose(cluster, S1, S3, "AppendEntries");
    cluster.runFor(SLOW.multipliedBy(10)); // S1 receives the acknowledgements
    long stored = List.of(S1, S2, S3).stream()
        .filter(node -> hasAtTwo(cluster, node, entry))
        .count();
    boolean isCommitted = state(cluster, S1).commitIndex() >= 2;

    // (d) S1 crashes. S5 is elected by S3 and S4, and overwrites the entry.
    cluster.crash(S1);
    cluster.heal();
    cluster.restart(S5);
    Campaign.elect(cluster, S5);
    cluster.restart(S1);
    Outcome<String> outcome = cluster.await(write);
    cluster.runUntil(() -> haveOneLog(cluster), RaftScenarios.SOON);
    boolean isOverwritten = !hasAtTwo(cluster, S1, entry);
    return new Verdict(
        stored == 3 && !isCommitted && isOverwritten && outcome.isOk(),
        stored + " of 5 stored the entry of term " + entry.term() + ", "
            + (isCommitted ? "it was committed" : "it was not committed") + " and "
            + (isOverwritten ? "overwritten" : "kept") + "; alice asked again: " + outcome);
  }

  private static boolean hasAtTwo(Cluster cluster, String node, Entry entry) {
    return state(cluster, node).log().get(1).equals(entry);
  }

  private static boolean holdAll(Cluster cluster, int commitIndex) {
    return cluster.members().stream()
        .allMatch(node -> state(cluster, node).commitIndex() == commitIndex);
  }

  private static boolean haveOneLog(Cluster cluster) {
    return cluster.members().stream()
            .map(node -> state(cluster, node).log())
            .distinct()
            .count()
        == 1;
  }

  private static State state(Cluster cluster, String node) {
    return RaftScenarios.state(cluster, node);
  }
}
