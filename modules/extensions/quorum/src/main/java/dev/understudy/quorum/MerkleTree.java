package dev.understudy.quorum;

import dev.understudy.quorum.Change.Copy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Hashes over copies, with which two nodes find their differences. If the hashes of a branch are
 * equal, the copies below it are equal, so only branches that differ are compared further (Merkle,
 * 1987). The place of a key is its hash in hexadecimal digits; a branch is named by the first of
 * them, its path.
 */
public final class MerkleTree {
  /** The length of a leaf's path, in digits. */
  public static final int DEPTH = 3;

  private final ToLongFunction<Copy> leafHash;
  private final SortedMap<String, SortedMap<String, Copy>> leaves = new TreeMap<>(); // path, key
  private final List<SortedMap<String, Long>> levels =
      new ArrayList<>(); // hashes by path, for each path length
  private final SortedSet<String> stale = new TreeSet<>(); // leaves whose hashes are out of date

  /** Creates the tree of these copies, which are in the order of their keys. */
  public MerkleTree(Collection<Copy> copies, ToLongFunction<Copy> leafHash) {
    this.leafHash = leafHash;
    for (int length = 0; length <= DEPTH; length++) {
      levels.add(new TreeMap<>());
    }
    copies.forEach(this::put);
    rehash();
  }

  /** Adds a copy, or replaces the one of its key. */
  void put(Copy copy) {
    changeLeaf(copy.key()).put(copy.key(), copy);
  }

  /** Removes the copy of a key, if there is one. */
  void remove(String key) {
    changeLeaf(key).remove(key);
  }

  private SortedMap<String, Copy> changeLeaf(String key) {
    String path = Digest.hex(key).substring(0, DEPTH);
    stale.add(path);
    return leaves.computeIfAbsent(path, p -> new TreeMap<>());
  }

  /** Hashes the changed leaves and the branches above them. Nobody asks for the root's hash. */
  private void rehash() {
    for (int length = DEPTH; length > 0; length--) {
      SortedMap<String, Long> level = levels.get(length);
      List<String> paths = List.copyOf(stale);
      stale.clear();
      for (String path : paths) {
        parts(path)
            .reduce(MerkleTree::combined)
            .ifPresentOrElse(hash -> level.put(path, hash), () -> level.remove(path));
        stale.add(path.substring(0, length - 1));
      }
    }
    stale.clear();
  }

  /** The hashes that make up the hash of a leaf or a branch. */
  private LongStream parts(String path) {
    return path.length() == DEPTH
        ? leaves.get(path).values().stream().mapToLong(leafHash)
        : branches(path).entrySet().stream().mapToLong(it -> own(it.getKey(), it.getValue()));
  }

  private SortedMap<String, Long> branches(String path) {
    return levels.get(path.length() + 1).subMap(path, path + "~");
  }

  /**
   * The hash of a copy, over its key, its version and the time of a delete. The version determines
   * the value.
   */
  static long leafHash(Copy copy) {
    Version version = copy.version();
    return Digest.of(
        copy.key(),
        String.valueOf(version.counter()),
        version.client(),
        String.valueOf(version.sequence()),
        String.valueOf(copy.deletedAtMillis()));
  }

  private static long own(String path, long hash) {
    return Digest.of(path, Long.toHexString(hash));
  }

  private static long combined(long one, long other) {
    return Digest.of(Long.toHexString(one), Long.toHexString(other));
  }

  /** The hashes of the branches directly below a path, by path. Empty branches are omitted. */
  public SortedMap<String, Long> below(String path) {
    rehash();
    return new TreeMap<>(branches(path));
  }

  /** The paths directly below this one at which the peer's hashes differ from ours. */
  public List<String> differing(String path, SortedMap<String, Long> theirs) {
    SortedMap<String, Long> ours = below(path);
    SortedMap<String, Long> either = new TreeMap<>(theirs);
    either.putAll(ours);
    return either.keySet().stream()
        .filter(branch -> !Objects.equals(ours.get(branch), theirs.get(branch)))
        .toList();
  }

  /** The copies in a leaf. */
  public List<Copy> leaf(String path) {
    return leaves.containsKey(path) ? List.copyOf(leaves.get(path).values()) : List.of();
  }
}
