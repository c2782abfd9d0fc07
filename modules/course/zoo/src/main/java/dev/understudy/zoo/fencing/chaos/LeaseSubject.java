package dev.understudy.zoo.fencing.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.fencing.scenario.Leader;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Delay;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Replace;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * Two leaders take turns, and the members are the servers that grant the lease. The storage checks
 * epochs as well, because a lease does not stop a write that is on its way.
 *
 * @param name its name in files
 * @param servers creates a server that grants leases of this length
 * @param counting of how many servers the others need a majority, if there are so many
 * @param leaders creates a leader
 * @param storages creates the storage that both leaders write to
 */
public record LeaseSubject(
    String name,
    Function<Duration, Node> servers,
    IntUnaryOperator counting,
    Leaders leaders,
    Supplier<Node> storages)
    implements Subject {
  static final String LEADS = "a new leader writes";
  static final String REFUSED = "a write of an old epoch arrives";

  static final Duration LENGTH = Duration.ofMillis(200);
  static final List<String> LEADERS = List.of("alice", "bob");

  /** Creates a leader. */
  @FunctionalInterface
  public interface Leaders {
    /** With a lease of this length, of which a tenth is the margin. */
    Node of(List<String> servers, int counted, Duration length);
  }

  /** The subjects of this module. */
  public static List<Subject> all() {
    return List.of(new LeaseSubject());
  }

  /** Our own classes. */
  public LeaseSubject() {
    this("lease", LeaseServer::new, IntUnaryOperator.identity(), FencedStorage::new);
  }

  /** The same with another server, another way to count, or another storage. */
  public LeaseSubject(
      String name,
      Function<Duration, Node> servers,
      IntUnaryOperator counting,
      Supplier<Node> storages) {
    this(name, servers, counting, LeaseSubject::leader, storages);
  }

  private static Leader leader(List<String> servers, int counted, Duration length) {
    Lease lease = new Lease(counted, length, length.dividedBy(10));
    return new Leader(servers, lease, List.of("storage"));
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 4, 3);
  }

  @Override
  public List<String> bystanders() {
    return LEADERS;
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(LeaseMessage.class, StorageMessage.class, Fence.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic()
        .without(Fault.Drift.class, "a lease allows for a drift of a tenth, not for any drift")
        .without(
            Fault.DiskLost.class, "a server without its disk does not know which epochs are over")
        .without(Fault.BitRot.class, "the same holds for a damaged disk");
  }

  @Override
  public Class<?> acts() {
    return LeaseAct.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    Duration length = Duration.ofMillis(50 + random.nextInt(1000));
    return switch (random.nextInt(5)) {
      case 0 -> new Replace();
      case 1 -> new Delay(random.pick(LEADERS), length);
      default -> new Sleep(random.pick(LEADERS), length);
    };
  }

  @Override
  public String words(Record act) {
    return switch ((LeaseAct) act) {
      case Sleep sleep -> sleep.leader() + " is paused for " + sleep.length().toMillis() + " ms";
      case Delay delay ->
        "what " + delay.leader() + " writes takes " + delay.length().toMillis() + " ms more";
      case Replace _ -> "the operator replaces the leader";
    };
  }

  @Override
  public List<String> hopes() {
    return List.of(LEADS, REFUSED);
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new LeasePlay(this, cluster, nodes, sometimes);
  }
}
