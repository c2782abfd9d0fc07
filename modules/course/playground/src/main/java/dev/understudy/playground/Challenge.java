package dev.understudy.playground;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.internal.BlueprintAccess;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Outcome;
import dev.understudy.replication.Mode;
import dev.understudy.zoo.games.Match;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * A harm that a learner is to cause in a design of their own.
 *
 * @param objection why it does not count in this design and run; "" if it does
 */
record Challenge(
    String name, String task, Function<Match, String> objection, BiPredicate<Cluster, Match> harm) {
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
    boolean asksMajority = BlueprintAccess.of(shop).mode() == Mode.QUORUM;
    return List.of(
        new Challenge(
            "overwritten-checkpoint",
            "Remove a fence but keep another, and make your shop overwrite a newer checkpoint.",
            match -> hasOtherFence ? "" : "Your shop has no fence left: put one back.",
            (cluster, match) -> hasLeader && Goal.isOverwritten(cluster)),
        new Challenge(
            "lost-order",
            "Weaken the commit rule but keep the mode, and make your shop lose an order.",
            match -> asksMajority
                ? ""
                : "The mode may be to blame: choose the one that passes the tests.",
            (cluster, match) -> !match.ledger().lost().isEmpty()));
  }

  static List<Challenge> ofCart(Blueprint cart) {
    boolean hasLeader = !cart.attachedNodes().isEmpty();
    boolean dropsToys = !hasLeader && !keepsBothToys(cart);
    return List.of(new Challenge(
        "stale-cart",
        "Lose no toy, and make your cart give an answer that no single copy could give.",
        match -> {
          if (hasLeader) {
            return "Your cart has a leader: let every member take writes.";
          }
          return dropsToys || !match.ledger().lost().isEmpty()
              ? "Your cart loses toys: mend its rule for conflicts first."
              : "";
        },
        (cluster, match) -> hasBrokenPromise(match)));
  }

  /** A stale read comes before the merge, so the player's run cannot yet show what that will drop. */
  private static boolean keepsBothToys(Blueprint cart) {
    try (Cluster cluster = cart.start(Cluster.simulated(1), "athens", "byzantium")) {
      Client alice = cluster.join("alice", new Client("athens"));
      Client bob = cluster.join("bob", new Client("byzantium"));
      cluster.cutOff("byzantium");
      cluster.await(alice.append("cart", "bear,"));
      cluster.await(bob.append("cart", "kite,"));
      cluster.heal();
      cluster.runFor(Duration.ofSeconds(2));
      return cluster.await(alice.get("cart")) instanceof Outcome.Ok<String> merged
          && merged.value() != null
          && merged.value().contains("bear")
          && merged.value().contains("kite");
    } catch (RuntimeException | AssertionError thrown) {
      return false; // free play shows the exception when the player causes a merge
    }
  }

  Standing open() {
    return new Standing(name, task, false, "");
  }

  /** How it stands at this moment of a run. No design is to blame for a wiped disk. */
  Standing judge(Cluster cluster, Match match, boolean hasWipedDisk) {
    if (!harm.test(cluster, match)) {
      return open();
    }
    String remark =
        hasWipedDisk ? "You have wiped a disk: do it without that." : objection.apply(match);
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
