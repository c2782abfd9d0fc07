package dev.understudy.playground;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.election.BullyNode;
import dev.understudy.failover.Orchestrator;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Entry;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import dev.understudy.zoo.games.BasketGame.Shop;
import dev.understudy.zoo.games.Harm;
import dev.understudy.zoo.games.Match;
import dev.understudy.zoo.games.NodeGame;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/**
 * What the player must achieve in one run: to keep a promise broken for some time.
 *
 * @param promise throws {@link InvariantBroken} while it is broken
 * @param allowsStaleReads true if only a lost write counts
 */
record Goal(Duration lasting, BiConsumer<Cluster, Match> promise, boolean allowsStaleReads) {
  /** Break any promise of the game. */
  static final Goal ANY = new Goal(Duration.ZERO, (cluster, match) -> match.check());

  /** After a longer fault, a suspicion is no false alarm. */
  static final Duration MAX_HICCUP = Duration.ofMillis(500);

  Goal(Duration lasting, BiConsumer<Cluster, Match> promise) {
    this(lasting, promise, false);
  }

  /** The game of a cart reports a stale read too, but no design without a leader can avoid one. */
  static Goal of(Blueprint design) {
    return new Goal(Duration.ZERO, ANY.promise, design.attachedNodes().isEmpty());
  }

  static Goal of(Harm harm) {
    return new Goal(Duration.ZERO, (cluster, match) -> match.check(harm));
  }

  /** The server must serve again, so that the same moves do not leave its repair down for good. */
  static Goal backWithoutWrite() {
    return new Goal(Duration.ZERO, (cluster, match) -> {
      if (!cluster.leaders().isEmpty()) {
        match.check(Harm.LOST_WRITE);
      }
    });
  }

  /** Counts whenever the server serves, so the losses of two restores do not add up. */
  static Goal tenLost() {
    AtomicInteger known = new AtomicInteger();
    return new Goal(Duration.ZERO, (cluster, match) -> {
      int all = match.ledger().lost().size();
      int lost = cluster.leaders().isEmpty() ? 0 : all - known.getAndSet(all);
      InvariantBroken.unless(
          lost < 10, "a restore loses about 0.5 s of writes", lost + " writes are gone");
    });
  }

  /** Each act of a shopper is one write. An item that was removed at any time does not count. */
  static Goal lostItem() {
    return new Goal(Duration.ZERO, (cluster, match) -> {
      List<Shop> shops = match.acts().stream().map(Shop.class::cast).toList();
      SortedSet<String> gone = new TreeSet<>();
      match.ledger().lost().forEach(write -> gone.add(shops.get(write - 1).item()));
      shops.stream().filter(shop -> !shop.adds()).map(Shop::item).forEach(gone::remove);
      InvariantBroken.unless(
          gone.isEmpty(),
          "an item stays until somebody removes it",
          () -> "the basket has lost " + String.join(" and ", gone));
    });
  }

  static Goal stalled() {
    return new Goal(
        Duration.ofSeconds(1),
        (cluster, match) -> InvariantBroken.unless(
            cluster.leaders().stream()
                .noneMatch(leader -> waitsDespiteMajority(cluster, leader, match.awaitedWrite())),
            "a working majority serves its clients",
            "it has stored a write for 1 s, and alice still waits"));
  }

  static Goal falseAlarm() {
    return new Goal(Duration.ZERO, new Hiccup());
  }

  static Goal staleLeader() {
    return new Goal(Duration.ZERO, new CommittedEntry());
  }

  static Goal stuck() {
    return new Goal(
        Duration.ofSeconds(2),
        (cluster, match) -> InvariantBroken.unless(
            !waitsForFence(cluster),
            "a failover does not wait long for its fence",
            "the orchestrator has waited for 2 s"));
  }

  static Goal lostAndOverwritten() {
    return new Goal(
        Duration.ZERO,
        (cluster, match) -> InvariantBroken.unless(
            match.ledger().lost().isEmpty() || !isOverwritten(cluster),
            "a failover harms neither the log nor the storage",
            "it has harmed both. Now switch one part at a time, until neither is harmed"));
  }

  static boolean isOverwritten(Cluster cluster) {
    return cluster.isRunning("storage")
        && cluster.state("storage", FencedStorage.State.class).overwritten() > 0;
  }

  /** An orchestrator that is paused waits for the player, and not for its fence. */
  private static boolean waitsForFence(Cluster cluster) {
    return !new ClusterProbe(cluster).faults().containsValue(new Fault.Pause("orchestrator"))
        && cluster
            .read(Orchestrator.class, node -> node.state().phase())
            .containsValue(Orchestrator.Phase.FENCE);
  }

  /** Only the write for which alice waits counts: a leader that restarts commits older ones again. */
  private static boolean waitsDespiteMajority(Cluster cluster, String leader, int write) {
    LogReplica.State state = cluster.state(leader, LogReplica.State.class);
    long entriesBefore = state.commitIndex()
        + state.log().stream()
            .skip(state.commitIndex())
            .takeWhile(entry -> !isWrite(entry, write))
            .count();
    long followers = state.matchIndex().values().stream()
        .filter(index -> index > entriesBefore)
        .count();
    return followers + 1 > cluster.members().size() / 2;
  }

  private static boolean isWrite(Entry entry, int write) {
    return entry.request() != null
        && entry.request().command() instanceof Command.Append append
        && append.suffix().equals(" " + write);
  }

  static boolean isElectingAgain(Cluster cluster) {
    return cluster.now().compareTo(NodeGame.TIMEOUT) > 0 // the first election is over by then
        && cluster.read(BullyNode.class, node -> node.state().coordinator()).containsValue("");
  }

  /** The last entry that any node has committed, which each later leader must have (Raft §5.4). */
  private static final class CommittedEntry implements BiConsumer<Cluster, Match> {
    private int index;
    private RaftMessage.Entry entry; // null until one is committed
    private long term; // of the node that first knew it to be committed

    @Override
    public void accept(Cluster cluster, Match match) {
      cluster.read(RaftNode.class, RaftNode::state).forEach((node, state) -> {
        boolean hasEntry = index == 0
            || (state.log().size() >= index && state.log().get(index - 1).equals(entry));
        InvariantBroken.unless(
            hasEntry || state.currentTerm() <= term || !cluster.leaders().contains(node),
            "a leader has every committed entry",
            () -> node + " leads term " + state.currentTerm() + " without entry " + index);
        if (state.commitIndex() > index) {
          index = (int) state.commitIndex();
          entry = state.log().get(index - 1);
          term = state.currentTerm();
        }
      });
    }
  }

  /** Faults that follow each other closely count as one. A node's first election is no alarm. */
  private static final class Hiccup implements BiConsumer<Cluster, Match> {
    private final Set<String> settled = new TreeSet<>(); // nodes that have known a coordinator
    private Duration checkedAt = Duration.ZERO;
    private Duration troubledAt = Duration.ZERO; // the last time with a fault or an election
    private Duration faulty = Duration.ZERO;
    private boolean isFaulty; // since the last check, which has followed the last move
    private boolean hasAlarmed;

    @Override
    public void accept(Cluster cluster, Match match) {
      Duration now = cluster.now();
      faulty = isFaulty ? faulty.plus(now.minus(checkedAt)) : faulty;
      checkedAt = now;
      isFaulty = !new ClusterProbe(cluster).faults().isEmpty();
      boolean isElecting = hasLostCoordinator(cluster);
      hasAlarmed |= isElecting;
      if (isFaulty || isElecting) {
        troubledAt = now;
      } else if (now.minus(troubledAt).compareTo(NodeGame.TIMEOUT) > 0) {
        faulty = Duration.ZERO;
        hasAlarmed = false;
      }
      InvariantBroken.unless(
          isFaulty || !hasAlarmed || faulty.compareTo(MAX_HICCUP) > 0,
          "only a failed coordinator is suspected",
          "a hiccup has started an election");
    }

    private boolean hasLostCoordinator(Cluster cluster) {
      Map<String, String> known = cluster.read(BullyNode.class, BullyNode::knownLeader);
      known.keySet().stream().filter(node -> !known.get(node).isEmpty()).forEach(settled::add);
      return settled.stream().map(known::get).anyMatch(""::equals);
    }
  }
}
