package dev.understudy.chaos.keyvalue;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.fault.Fault.DiskLost;
import java.time.Duration;
import java.util.List;

/** What a protocol adds to a {@link KeyValueSubject}: its nodes and its own promises. */
public interface KeyValueProtocol {
  /** The sealed interfaces of the messages between its nodes. Client messages are known already. */
  List<Class<?>> messages();

  /** The numbers of members to try. */
  default List<Integer> sizes() {
    return List.of(3, 3, 5);
  }

  /**
   * The faults that its promises cover. By default these are all except lost and corrupted disks.
   */
  default Budget budget() {
    return Budget.basic()
        .without(DiskLost.class, "a member that forgot what it promised may promise it again")
        .without(BitRot.class, "recovery cuts a rotten last record as if it were a torn one");
  }

  /**
   * What must happen in some runs, in addition to the {@link KeyValueSubject#hopes} of all
   * protocols.
   */
  default List<String> hopes() {
    return List.of();
  }

  /**
   * The names of the nodes that it needs besides its members, such as an operator that promotes.
   */
  default List<String> helpers() {
    return List.of();
  }

  /** The number and text of the promise that an epoch, or term, has one leader. */
  default String oneLeader() {
    return "KV1 an epoch has one leader";
  }

  /** True if acknowledged writes are never lost. Otherwise lost writes are only counted. */
  default boolean keepsAcknowledgedWrites() {
    return true;
  }

  /** The longest time until a client gets its first answer after the faults have ended. */
  default Duration recovery() {
    return Duration.ofSeconds(5);
  }

  /** Starts the members and the helpers; clients join afterwards. */
  Members start(Cluster cluster, List<String> nodes, Sometimes sometimes);

  /** The members of one run. */
  interface Members {
    /**
     * Checks the states of the members. Called often, also during faults.
     *
     * @throws dev.understudy.cluster.InvariantBroken if they break a promise of this protocol
     */
    default void check() {}

    /** The log or data of a member, which must be equal on all members in the end. */
    Object content(String node);

    /** Lets a helper act after a delay. */
    default void help(String helper, Duration delay) {}

    /**
     * Called when the faults have ended. Do what an operator would do now, such as promote a
     * leader, and wait for what the protocol promises.
     *
     * @param core the working members, a majority
     */
    default void recover(List<String> core) {}
  }
}
