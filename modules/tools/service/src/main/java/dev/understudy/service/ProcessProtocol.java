package dev.understudy.service;

import dev.understudy.cluster.Node;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.Tls;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replication.Replica;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The protocols that a cluster of processes can run. */
public enum ProcessProtocol {
  /** Elects its leaders itself. */
  RAFT(RaftMessage.class, List.of()),

  /** Replicates to a majority; an operator replaces the leader. */
  REPLICATION(ReplicationMessage.class, List.of(Survey.class, Promote.class));

  /** Heartbeats per election timeout, as in etcd. */
  public static final int HEARTBEATS = 10;

  private final Class<?> messages;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<Class<?>> ofOperators;

  ProcessProtocol(Class<?> messages, List<Class<?>> ofOperators) {
    this.messages = messages;
    this.ofOperators = ofOperators;
  }

  /** The protocol of this name. */
  public static ProcessProtocol named(String name) {
    for (ProcessProtocol protocol : values()) {
      if (protocol.word().equals(name)) {
        return protocol;
      }
    }
    throw new IllegalArgumentException(
        "there is no protocol '" + name + "', only raft, replication");
  }

  /** Its name on the command line and in the cluster file. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The sealed interface of the messages between its nodes. */
  public Class<?> messages() {
    return messages;
  }

  /** Creates the node of a member. Raft obeys changes whose credential passes the test. */
  Node node(ClusterFile list, Predicate<String> isOperator) {
    // At 1 s followers of etcd, which count heartbeats, wait 0.9 to 1.9 s; ours 0.95 to 1.9 s.
    Duration timeout = list.timeout().minus(list.timeout().dividedBy(2L * HEARTBEATS));
    return switch (this) {
      case RAFT ->
        new RaftServer(
            new KeyValueMachine(),
            RaftOptions.defaults()
                .withElectionTimeout(timeout)
                .withHeartbeat(list.timeout().dividedBy(HEARTBEATS))
                .withFounders(list.identity().founders())
                .withOperator(isOperator));
      case REPLICATION -> Replica.withExpiringSessions(Duration.ofMinutes(1));
    };
  }

  /** The options with which a member joins the cluster in this folder. */
  public JoinOptions options(Path data, String name, ClusterFile cluster) {
    return JoinOptions.member(name, cluster, data.resolve(name), messages)
        .acceptingFromClients(ofOperators)
        .with(Tls.in(data));
  }
}
