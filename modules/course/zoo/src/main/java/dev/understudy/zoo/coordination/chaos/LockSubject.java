package dev.understudy.zoo.coordination.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.coordination.WatchMessage;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.raft.RaftMessage;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.coordination.chaos.LockAct.Delay;
import dev.understudy.zoo.coordination.chaos.LockAct.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Three writers compete for a lock, and the members are the nodes that keep it. The writers are
 * paused, cut off and delayed.
 *
 * @param name its name in files
 * @param nodes creates a coordination node
 * @param storages creates the storage that the lock guards
 */
public record LockSubject(String name, Supplier<? extends Node> nodes, Supplier<Node> storages)
    implements Subject {
  static final String PASSED_ON = "a lock is granted to another writer";
  static final String EXPIRED = "a session expires";
  static final String REFUSED = "a writer that lost the lock writes";

  /** As in the paper on Raft, §9.3. */
  public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(150);

  static final Duration TIME_TO_LIVE = Duration.ofMillis(600);
  static final List<String> WRITERS = List.of("alice", "bob", "carol");

  /** The subjects of this module: the lock, and the keys as any client sees them. */
  public static List<Subject> all() {
    return List.of(
        new LockSubject(), new KeyValueSubject("coordination", new CoordinationProtocol()));
  }

  /** Our own classes. */
  public LockSubject() {
    this("lock", LockSubject::node, FencedStorage::new);
  }

  /** Our own coordination node. */
  public static CoordinationNode node() {
    return new CoordinationNode(ELECTION_TIMEOUT);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 3, 5);
  }

  @Override
  public List<String> bystanders() {
    return WRITERS;
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(
        RaftMessage.class, ClientMessage.class, WatchMessage.class, StorageMessage.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic()
        .without(Fault.Drift.class, "a session allows for a drift of a tenth, not for any drift")
        .without(
            Fault.DiskLost.class, "a node that forgot its vote and its log may vote for another")
        .without(Fault.BitRot.class, "recovery cuts a rotten last record as if it were a torn one");
  }

  @Override
  public Class<?> acts() {
    return LockAct.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    String writer = random.pick(WRITERS);
    Duration length = Duration.ofMillis(50 + random.nextInt(1500));
    return random.chance(0.3) ? new Delay(writer, length) : new Sleep(writer, length);
  }

  @Override
  public String words(Record act) {
    return switch ((LockAct) act) {
      case Sleep sleep -> sleep.writer() + " is paused for " + sleep.length().toMillis() + " ms";
      case Delay delay ->
        "what " + delay.writer() + " sends takes " + delay.length().toMillis() + " ms more";
    };
  }

  @Override
  public List<String> hopes() {
    return List.of(PASSED_ON, EXPIRED, REFUSED);
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new LockPlay(this, cluster, nodes, sometimes);
  }
}
