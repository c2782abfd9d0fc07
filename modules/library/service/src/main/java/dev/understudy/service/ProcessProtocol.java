package dev.understudy.service;

import dev.understudy.cluster.Node;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.Tls;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Survey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The protocols that a cluster of processes can run. */
public enum ProcessProtocol {
  /** Elects its leaders itself. */
  RAFT(RaftMessage.class, List.of()),

  /** Replicates in a {@link Mode}, to a majority by default; an operator replaces the leader. */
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

  /** The protocol of this name, which may include a mode as in {@link #replication}. */
  public static ProcessProtocol named(String name) {
    return find(name)
        .orElseThrow(() -> new IllegalArgumentException(
            "there is no protocol '" + name + "', only raft, replication"));
  }

  /** Empty for the name of an application or of a learner's node. */
  static Optional<ProcessProtocol> find(String name) {
    return name.equals(RAFT.word()) ? Optional.of(RAFT) : modeOf(name).map(mode -> REPLICATION);
  }

  /**
   * The name of replication in this mode in the cluster file: {@code replication} for QUORUM, and
   * otherwise such as {@code replication-semi-sync}. Folders and backups remember the name, and
   * members with different names refuse each other, so a cluster has one mode for good.
   */
  public static String replication(Mode mode) {
    return REPLICATION.word() + (mode == Mode.QUORUM ? "" : "-" + word(mode));
  }

  /** The mode in such a name; empty if it is not a name of replication. */
  public static Optional<Mode> modeOf(String name) {
    return Stream.of(Mode.values())
        .filter(mode -> replication(mode).equals(name))
        .findFirst();
  }

  /** The name of a mode on the command line, such as {@code semi-sync}. */
  public static String word(Mode mode) {
    return mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** True if a failover in this mode may lose acknowledged writes. */
  public static boolean mayLoseWrites(Mode mode) {
    return mode == Mode.ASYNC || mode == Mode.SEMI_SYNC;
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
      case REPLICATION ->
        replica(modeOf(list.protocol()).orElseThrow(), list.members().size());
    };
  }

  /**
   * After a parallel sync a restarted leader needs a majority. QUORUM and SYNC need one anyway,
   * unless there are two members and the leader has to rebuild the other one.
   */
  private static Replica replica(Mode mode, int members) {
    Replica replica = Replica.withExpiringSessions(mode, Duration.ofMinutes(1));
    return mayLoseWrites(mode) || members < 3 ? replica : replica.withParallelSyncAndSuccession();
  }

  /** The options with which a member joins the cluster in this folder. */
  public JoinOptions options(Path data, String name, ClusterFile cluster) {
    return JoinOptions.member(name, cluster, data.resolve(name), messages)
        .acceptingFromClients(ofOperators)
        .with(Tls.in(data));
  }
}
