package dev.understudy.chaos.store;

import dev.understudy.chaos.Storyline;
import dev.understudy.cluster.Node;
import java.util.List;
import java.util.function.Supplier;

/**
 * The trouble that a linearizable key-value store must survive. Each level keeps the faults of those
 * before it. Unless a fault says otherwise, a message takes 1 to 30 ms and a sync up to 21 ms.
 */
public enum StoreLevel {
  /** One node, which crashes, also in the middle of a turn. */
  ONE_NODE(1, 12),
  /** Three nodes. Messages are lost, repeated, reordered, and up to 3 s late. */
  LOSSY_NETWORK(3, 10),
  /** The serving node is lost for good. */
  FAILOVER(3, 20),
  /** Partitions, also one-way and bridged. Clients still reach every node. */
  PARTITIONS(3, 50),
  /** Pauses, clocks that run at 0.8 to 1.25 times the true rate, and dates that jump. */
  CLOCKS(3, 44),
  /** All of that with five nodes. */
  FIVE_NODES(5, 14),
  /** 48 MiB of writes to 2 MiB of data, on disks of 32 MiB, in messages of at most 1 MiB. */
  SNAPSHOTS(3, 1);

  /** The promise that no answer is wrong, as a failure names it. */
  public static final String SAFETY = "what clients see is linearizable";

  /** The promise that the store recovers, as a failure names it. */
  public static final String LIVENESS = "a majority serves every client within 10 s";

  private static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");

  private final int nodes;
  private final int runs;

  StoreLevel(int nodes, int runs) {
    this.nodes = nodes;
    this.runs = runs;
  }

  /** The number of runs that finds the usual mistakes of this level. */
  public int runs() {
    return runs;
  }

  /** The names of its nodes: athens, byzantium, and so on. */
  public List<String> names() {
    return NAMES.subList(0, nodes);
  }

  /** The runs of this level for a store. */
  public Storyline<?> storyline(Supplier<? extends Node> store) {
    return storyline(store, names());
  }

  /**
   * The same with other nodes.
   *
   * @throws IllegalArgumentException if they are too few for a majority to survive the faults
   */
  public Storyline<?> storyline(Supplier<? extends Node> store, List<String> names) {
    return this == SNAPSHOTS
        ? new Marathon(store, checked(names))
        : new Rounds(this, store, checked(names), false);
  }

  /**
   * The same for a store of registers, which can only put and get, and whose put returns nothing. For
   * {@link #SNAPSHOTS} these are the runs of the level before it.
   */
  public Storyline<?> storylineOfRegisters(Supplier<? extends Node> store, List<String> names) {
    return new Rounds(this, store, checked(names), true);
  }

  private List<String> checked(List<String> names) {
    int least = Math.min(nodes, 3);
    if (names.size() < least) {
      throw new IllegalArgumentException("a majority of " + names
          + " cannot survive the loss of a node: give " + least + " names or more");
    }
    return List.copyOf(names);
  }

  /** True if this level has the faults of the other one. */
  boolean includes(StoreLevel other) {
    return compareTo(other) >= 0;
  }
}
