package dev.understudy.zoo;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.Cluster;
import dev.understudy.election.BullyMessage;
import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;

/** The cluster of a {@link Blueprint}, which recovers without an operator. */
final class BlueprintProtocol implements KeyValueProtocol {
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  /** A member that was shot stays off for 2 s, and a successor waits up to 1 s for the lease. */
  private static final Duration FENCING = Duration.ofSeconds(3);

  private final Blueprint blueprint;
  private final Class<?> electionMessages;
  private final Duration fencing;

  private BlueprintProtocol(Blueprint blueprint, Class<?> electionMessages, Duration fencing) {
    this.blueprint = blueprint;
    this.electionMessages = electionMessages;
    this.fencing = fencing;
  }

  /** Two designs with quorum replication. Together they have both elections and all fences. */
  static List<Subject> all() {
    Blueprint bully =
        Blueprint.of(Mode.QUORUM, () -> new BullyNode(TIMEOUT)).fencedBy(FenceKind.EPOCH);
    Blueprint raft = Blueprint.of(Mode.QUORUM, () -> new RaftNode(TIMEOUT))
        .fencedBy(FenceKind.LEASE, FenceKind.STONITH);
    return List.of(
        new KeyValueSubject(
            "blueprint-bully", new BlueprintProtocol(bully, BullyMessage.class, Duration.ZERO)),
        new KeyValueSubject(
            "blueprint-raft", new BlueprintProtocol(raft, RaftMessage.class, FENCING)));
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(ReplicationMessage.class, electionMessages);
  }

  @Override
  public Duration recovery() {
    return KeyValueProtocol.super.recovery().plus(fencing);
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    blueprint.start(cluster, nodes.toArray(String[]::new));
    // The power switch may reboot a member after the last fault. Until it is back, it equals no
    // other.
    return node ->
        cluster.isRunning(node) ? cluster.state(node, LogReplica.State.class).log() : node;
  }
}
