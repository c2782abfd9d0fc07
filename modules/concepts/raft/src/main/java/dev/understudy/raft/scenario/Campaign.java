package dev.understudy.raft.scenario;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.raft.RaftNode.Role;
import java.util.List;

/** Makes a node of a figure the leader, by losing the pre-vote requests of all others. */
final class Campaign {
  private Campaign() {}

  /** Waits until this node leads. */
  static void elect(Cluster cluster, String candidate) {
    elect(cluster, candidate, () -> {});
  }

  /** The same, with a step that comes when the others can no longer be elected. */
  static void elect(Cluster cluster, String candidate, Runnable first) {
    List<Long> losses = cluster.members().stream()
        .filter(node -> !node.equals(candidate))
        .map(node -> lose(cluster, node, "", "PreVote"))
        .toList();
    first.run();
    cluster.runUntil(
        () -> RaftScenarios.state(cluster, candidate).role() == Role.LEADER, RaftScenarios.LIMIT);
    losses.forEach(cluster::end);
  }

  /** Messages of this type are lost from now on; returns the number of the fault. */
  static long lose(Cluster cluster, String from, String to, String type) {
    return cluster.begin(new Loss(new Traffic(from, to, type), 1));
  }
}
