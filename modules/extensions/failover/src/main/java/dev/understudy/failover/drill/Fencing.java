package dev.understudy.failover.drill;

import dev.understudy.cluster.Node;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.OpenStorage;
import java.util.List;

/** What prevents the old leader from doing harm. */
public enum Fencing {
  /** Nothing. */
  NONE,
  /** The shared storage refuses writes of an earlier epoch. */
  EPOCH,
  /** The leader needs a lease from a lock service. */
  LEASE,
  /** A power switch turns off the leader's machine. */
  STONITH,
  /** The power switch confirms, but it is connected to another machine. */
  STONITH_THAT_LIES,
  /** The same, and the storage checks epochs as well. */
  STONITH_THAT_LIES_AND_EPOCH,
  /** Two members; the leader needs a lease from two of three voters, one of which has no data. */
  WITNESS,
  /** Two members, and the leader needs a lease from both. */
  NO_WITNESS;

  /** How many replicas there are. */
  public int members() {
    return this == WITNESS || this == NO_WITNESS ? 2 : 3;
  }

  /** The nodes that can stop a leader. */
  public List<String> fences() {
    return switch (this) {
      case NONE -> List.of();
      case EPOCH -> List.of("storage");
      case LEASE -> List.of("lock");
      case STONITH, STONITH_THAT_LIES -> List.of("power");
      case STONITH_THAT_LIES_AND_EPOCH -> List.of("power", "storage");
      case WITNESS -> List.of("vote-athens", "vote-byzantium", "witness");
      case NO_WITNESS -> List.of("vote-athens", "vote-byzantium");
    };
  }

  /** A member and the lease server that runs on its machine, if there is one. */
  public List<String> machine(String member) {
    String vote = "vote-" + member;
    return fences().contains(vote) ? List.of(member, vote) : List.of(member);
  }

  /** How many fences have to confirm: all of them, or a majority of the lease servers. */
  public int confirmations() {
    return leaseServers().isEmpty() ? fences().size() : fences().size() / 2 + 1;
  }

  /** The fences that grant leases. */
  public List<String> leaseServers() {
    return fences().stream()
        .filter(fence -> !fence.equals("storage") && !fence.equals("power"))
        .toList();
  }

  /** The shared storage, which checks epochs only if it is one of the fences. */
  Node newStorage() {
    return fences().contains("storage") ? new FencedStorage() : new OpenStorage();
  }

  boolean isLying() {
    return this == STONITH_THAT_LIES || this == STONITH_THAT_LIES_AND_EPOCH;
  }
}
