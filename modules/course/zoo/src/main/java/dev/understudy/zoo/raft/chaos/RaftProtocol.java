package dev.understudy.zoo.raft.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault.PauseAt;
import dev.understudy.cluster.fault.Fault.PowerOff;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * {@link RaftNode} under chaos.
 *
 * @param nodes makes a node that speaks {@link RaftMessage} and shows a {@link RaftNode.State}
 */
public record RaftProtocol(Supplier<? extends Node> nodes) implements KeyValueProtocol {
  static final String TRUNCATED = "a log is truncated";
  static final String OLD_TERM = "a leader has uncommitted entries of an earlier term";

  /** As in the paper, §9.3. */
  public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);

  /** So few entries in one message that a log is often replicated in parts. */
  public static final int MAX_BATCH = 2;

  /** Our own class. */
  public static Subject subject() {
    return subject("raft", () -> new RaftNode(ELECTION_TIMEOUT, MAX_BATCH));
  }

  /** The same with other nodes, which must keep the same promises. */
  public static Subject subject(String name, Supplier<? extends Node> nodes) {
    return new KeyValueSubject(name, new RaftProtocol(nodes));
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(RaftMessage.class);
  }

  /** Also a leader that goes on with what it knew before it was replaced. */
  @Override
  public Budget budget() {
    return KeyValueProtocol.super.budget().with(PauseAt.class).with(PowerOff.class);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 5);
  }

  @Override
  public List<String> hopes() {
    return List.of(TRUNCATED, OLD_TERM);
  }

  @Override
  public String oneLeader() {
    return "RF1 Election Safety: a term has at most one leader";
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.start(this.nodes, nodes.toArray(String[]::new));
    return new FigureThree(cluster, nodes, sometimes);
  }
}
