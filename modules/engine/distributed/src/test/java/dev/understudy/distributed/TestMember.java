package dev.understudy.distributed;

import dev.understudy.cluster.Node;
import dev.understudy.launch.Program;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.lesson.LogReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A member's process; its arguments are the folder of the cluster and its name. */
public final class TestMember {
  /** Rather long, for machines that are busy. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  static final String RAFT = "raft";
  static final String REPLICATION = "replication";

  private TestMember() {}

  /** A node of this protocol. */
  static Node node(String protocol) {
    return protocol.equals(RAFT) ? new RaftNode(TIMEOUT) : new LogReplica(Mode.QUORUM);
  }

  /** The options of a member of Raft, whose folder is below this one. */
  static JoinOptions options(String name, ClusterFile list, Path data) {
    return JoinOptions.member(name, list, data.resolve(name), RaftMessage.class);
  }

  /** The command that starts one of these classes, with its arguments. */
  static List<String> java(Class<?> main, String... arguments) {
    return Program.java(main, "-Xmx128m").with(arguments).command();
  }

  /** A cluster of such members, which are not started yet. */
  static ProcessCluster cluster(Path data, String protocol) {
    ClusterFile file =
        ClusterFile.local(protocol, TIMEOUT, List.of("athens", "byzantium", "cyrene"), 2);
    file.write(data);
    return new ProcessCluster(data, file, name -> java(TestMember.class, data.toString(), name));
  }

  public static void main(String[] arguments) {
    Path data = Path.of(arguments[0]);
    String name = arguments[1];
    ClusterFile cluster = ClusterFile.read(data);
    Class<?> messages =
        cluster.protocol().equals(RAFT) ? RaftMessage.class : ReplicationMessage.class;
    JoinOptions options = JoinOptions.member(name, cluster, data.resolve(name), messages)
        .acceptingFromClients(List.of(Survey.class, Promote.class));
    String end = new MemberProcess(data, options.with(Tls.in(data)))
        .endingWith(System.in)
        .run(() -> node(cluster.protocol()), () -> System.out.println(ProcessCluster.READY));
    System.err.println(end);
    System.exit(0);
  }
}
