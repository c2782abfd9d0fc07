package dev.understudy.systems;

import dev.understudy.cluster.Cluster;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.failover.drill.FailoverDrill.Phase;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Raft in a {@link FailoverDrill}, with the default election time-out of etcd. */
public final class RaftFailover implements FailoverDrill.Protocol {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  @Override
  public Mode mode() {
    return Mode.QUORUM;
  }

  @Override
  public void start(Cluster cluster, List<String> clients) {
    cluster.start(() -> new RaftNode(ELECTION_TIMEOUT), "athens", "byzantium", "cyrene");
    clients.forEach(cluster::client);
  }

  @Override
  public String leader(Cluster cluster) {
    return cluster.members().stream()
        .max(Comparator.comparing((String member) -> state(cluster, member).role())
            .thenComparingLong(member -> state(cluster, member).currentTerm()))
        .orElseThrow();
  }

  private static RaftNode.State state(Cluster cluster, String member) {
    return cluster.state(member, RaftNode.State.class);
  }

  @Override
  public List<String> bystanders() {
    return List.of();
  }

  @Override
  public List<Phase> phases() {
    return List.of(
        new Phase("detect", "candidate"), new Phase("elect", "leader"), new Phase("reconnect", ""));
  }
}
