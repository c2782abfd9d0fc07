package dev.understudy.quorum;

import dev.understudy.quorum.Change.Copy;
import dev.understudy.quorum.Change.Dropped;
import dev.understudy.quorum.Change.HandedOver;
import dev.understudy.quorum.Change.Hint;
import dev.understudy.quorum.QuorumMessage.Branches;
import dev.understudy.quorum.QuorumMessage.Leaves;
import dev.understudy.quorum.QuorumMessage.Store;
import dev.understudy.quorum.QuorumMessage.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of a node that makes copies equal in the background. It hands over hints, compares its
 * copies with those of one other node after the other, and removes old tombstones.
 */
final class Caretaker {
  private static final Duration HAND_OVER_EVERY = Duration.ofMillis(200);
  private static final int MOST_HANDED_OVER = 100; // hints in one go

  private final Keeper keeper;
  private final Rules rules;
  private final Shelf shelf;
  private final List<String> peers;
  private final Map<String, MerkleTree> trees = new TreeMap<>(); // by peer
  private final Set<String> changed = new TreeSet<>(); // keys that the trees do not reflect yet
  private long compared;

  Caretaker(Keeper keeper, Rules rules, Shelf shelf, List<String> peers) {
    this.keeper = keeper;
    this.rules = rules;
    this.shelf = shelf;
    this.peers = peers;
    changed.addAll(shelf.copies().keySet());
  }

  void start() {
    if (rules.isSloppy()) {
      keeper.after("hand over", HAND_OVER_EVERY, this::handOver);
    }
    if (!rules.compareEvery().isZero() && !peers.isEmpty()) {
      keeper.after("compare", rules.compareEvery(), this::compare);
    }
  }

  private void handOver() {
    shelf.hints(MOST_HANDED_OVER).forEach(this::handOver);
    keeper.after("hand over", HAND_OVER_EVERY, this::handOver);
  }

  private void handOver(Hint hint) {
    Copy copy = hint.copy();
    HandedOver done = new HandedOver(hint.owner(), copy.key(), copy.version());
    if (!keeper.waitsForOwner()) {
      keeper.write(done);
    }
    Store store = new Store(copy, "");
    keeper.question(hint.owner(), store, HAND_OVER_EVERY, Stored.class, outcome -> {
      if (outcome.isOk() && keeper.waitsForOwner()) {
        keeper.write(done);
      }
    });
  }

  /**
   * Sends the hashes below the root of the tree. The peers then compare the branches that differ.
   */
  private void compare() {
    dropOldTombstones();
    String peer = peers.get((int) (compared++ % peers.size()));
    keeper.tell(peer, new Branches("", tree(peer).below("")));
    keeper.after("compare", rules.compareEvery(), this::compare);
  }

  private void dropOldTombstones() {
    shelf.tombstones().stream()
        .filter(this::isToBeDropped)
        .forEach(copy -> keeper.write(new Dropped(copy.key())));
  }

  private boolean isToBeDropped(Copy copy) {
    return copy.isTombstone() && keeper.mayDrop(copy, keeper.age(copy));
  }

  /** Notes the key whose copy has changed. The trees follow at the next comparison. */
  void onChange(Change change) {
    if (change instanceof Copy copy) {
      changed.add(copy.key());
    } else if (change instanceof Dropped dropped) {
      changed.add(dropped.key());
    }
  }

  /** The Merkle tree of the keys that this node and the peer both own. */
  private MerkleTree tree(String peer) {
    changed.forEach(this::updateTrees);
    changed.clear();
    return treeAsItIs(peer);
  }

  private void updateTrees(String key) {
    List<String> owners = new ArrayList<>(keeper.ring(key).subList(0, rules.n()));
    if (!owners.remove(keeper.self())) {
      return;
    }
    for (String peer : owners) {
      if (shelf.has(key)) {
        treeAsItIs(peer).put(shelf.copy(key));
      } else {
        treeAsItIs(peer).remove(key);
      }
    }
  }

  private MerkleTree treeAsItIs(String peer) {
    return trees.computeIfAbsent(peer, p -> new MerkleTree(List.of(), keeper::leafHash));
  }

  void onBranches(String peer, Branches branches) {
    MerkleTree tree = tree(peer);
    List<String> leaves = new ArrayList<>();
    for (String path : tree.differing(branches.path(), branches.hashes())) {
      if (path.length() == MerkleTree.DEPTH) {
        leaves.add(path);
      } else {
        keeper.tell(peer, new Branches(path, tree.below(path)));
      }
    }
    if (!leaves.isEmpty()) {
      keeper.tell(peer, new Leaves(leaves, in(tree, leaves), true));
    }
  }

  private static List<Copy> in(MerkleTree tree, List<String> leaves) {
    return leaves.stream().flatMap(path -> tree.leaf(path).stream()).toList();
  }

  /**
   * Stores copies that are newer than its own, and sends back those of which it has a newer one.
   */
  void onLeaves(String peer, Leaves leaves) {
    leaves.copies().stream().filter(this::isWelcome).forEach(keeper::keep);
    if (leaves.isFirst()) {
      Set<Copy> theirs = new LinkedHashSet<>(leaves.copies());
      List<Copy> newer = in(tree(peer), leaves.paths()).stream()
          .filter(copy -> !theirs.contains(copy))
          .toList();
      if (!newer.isEmpty()) {
        keeper.tell(peer, new Leaves(leaves.paths(), newer, false));
      }
    }
  }

  /**
   * Refuses a tombstone that is due for removal and has nothing to delete here: it would be removed
   * immediately, and sent again after the next comparison.
   */
  private boolean isWelcome(Copy copy) {
    return !isToBeDropped(copy) || !shelf.copy(copy.key()).version().equals(Version.NONE);
  }

  long compared() {
    return compared;
  }
}
