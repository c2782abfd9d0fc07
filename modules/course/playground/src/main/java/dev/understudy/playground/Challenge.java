package dev.understudy.playground;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.games.Match;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A harm that a learner is to cause in a design of their own.
 *
 * @param objection why it does not count in this design; "" if it does
 */
record Challenge(String name, String task, String objection, BiPredicate<Cluster, Match> harm) {
  /**
   * A challenge as the page shows it.
   *
   * @param remark why the harm that was done does not count; "" if there is nothing to say
   */
  record Standing(String name, String task, boolean isMet, String remark) {}

  static List<Challenge> ofShop(Blueprint shop) {
    List<String> nodes = shop.attachedNodes();
    boolean hasLeader = nodes.contains(Blueprint.STORAGE);
    boolean hasOtherFence = nodes.size() > 1; // the storage cannot be one if it is overwritten
    boolean asksMajority = shop.toString().contains(Mode.QUORUM.name());
    return List.of(
        new Challenge(
            "overwritten-checkpoint",
            "Remove a fence but keep another, and make your shop overwrite a newer checkpoint.",
            hasOtherFence ? "" : "Your shop has no fence left: put one back.",
            (cluster, match) -> hasLeader && Goal.isOverwritten(cluster)),
        new Challenge(
            "lost-order",
            "Weaken only the commit rule, and make your shop lose an order.",
            asksMajority ? "" : "The mode may be to blame: choose the one that passes the tests.",
            (cluster, match) -> !match.ledger().lost().isEmpty()));
  }

  static List<Challenge> ofCart(Blueprint cart) {
    return List.of(new Challenge(
        "stale-cart",
        "Lose no toy, and make your cart give an answer that no single copy could give.",
        cart.attachedNodes().isEmpty()
            ? ""
            : "Your cart has a leader: let every member take writes.",
        (cluster, match) -> hasBrokenPromise(match) && match.ledger().lost().isEmpty()));
  }

  Standing open() {
    return new Standing(name, task, false, "");
  }

  /** How it stands at this moment of a run. No design is to blame for a wiped disk. */
  Standing judge(Cluster cluster, Match match, boolean hasWipedDisk) {
    if (!harm.test(cluster, match)) {
      return open();
    }
    String remark = hasWipedDisk ? "You have wiped a disk: do it without that." : objection;
    return new Standing(name, task, remark.isEmpty(), remark);
  }

  /** A cart promises two things: it loses no toy, and no read is stale. */
  private static boolean hasBrokenPromise(Match match) {
    try {
      match.check();
      return false;
    } catch (InvariantBroken broken) {
      return true;
    }
  }
}
