package dev.understudy.quorum;

import dev.understudy.quorum.Change.Claim;
import dev.understudy.quorum.Change.Copy;
import dev.understudy.quorum.Change.Dropped;
import dev.understudy.quorum.Change.HandedOver;
import dev.understudy.quorum.Change.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The data of a node: its own copies, its hints, and what it has promised to coordinators. */
final class Shelf {
  /** The maximum number of copies that are kept for other nodes. */
  static final int MOST_HINTS = 10_000;

  // Volatile, because applying the journal restores it.
  private final SortedMap<String, Copy> copies = new TreeMap<>();
  private final SortedMap<String, Copy> tombstones = new TreeMap<>(); // those among the copies
  private final SortedMap<String, Claim> claims = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, Copy>> hints = new TreeMap<>();

  /** Applies a change. */
  void apply(Change change) {
    switch (change) {
      case Copy copy -> {
        copies.put(copy.key(), copy);
        tombstones.compute(copy.key(), (key, before) -> copy.isTombstone() ? copy : null);
      }
      case Claim claim -> claims.put(claim.client(), claim);
      case Hint hint -> hintsFor(hint.owner()).put(hint.copy().key(), hint.copy());
      case HandedOver done -> handedOver(done);
      case Dropped dropped -> {
        copies.remove(dropped.key());
        tombstones.remove(dropped.key());
      }
    }
  }

  private void handedOver(HandedOver done) {
    SortedMap<String, Copy> ofOwner = hintsFor(done.owner());
    Copy kept = ofOwner.get(done.key());
    if (kept != null && kept.version().equals(done.version())) { // and not a newer one
      ofOwner.remove(done.key());
    }
    if (ofOwner.isEmpty()) {
      hints.remove(done.owner());
    }
  }

  /** This node's own copy of a key. */
  Copy copy(String key) {
    return copies.getOrDefault(key, Copy.absent(key));
  }

  boolean has(String key) {
    return copies.containsKey(key);
  }

  /** The copies that are tombstones, in the order of their keys. */
  List<Copy> tombstones() {
    return List.copyOf(tombstones.values());
  }

  /** The newest copy of a key on this node, whether it is its own or a hint. */
  Copy newest(String key) {
    List<Copy> all = new ArrayList<>(List.of(copy(key)));
    hints.values().stream()
        .map(ofOwner -> ofOwner.get(key))
        .filter(c -> c != null)
        .forEach(all::add);
    return Copy.newest(all);
  }

  /** What this node has promised about the last write of a client. */
  Claim claim(String client) {
    return claims.getOrDefault(
        client, new Claim(client, 0, Ballot.NONE, Ballot.NONE, Version.NONE));
  }

  /** The copy of a key that is kept for this owner. */
  Copy hint(String owner, String key) {
    return hints.containsKey(owner)
        ? hints.get(owner).getOrDefault(key, Copy.absent(key))
        : Copy.absent(key);
  }

  boolean hasRoomForHints() {
    return hintsKept() < MOST_HINTS;
  }

  private int hintsKept() {
    return hints.values().stream().mapToInt(SortedMap::size).sum();
  }

  private SortedMap<String, Copy> hintsFor(String owner) {
    return hints.computeIfAbsent(owner, o -> new TreeMap<>());
  }

  /** The number of changes that {@link #all} returns. */
  int size() {
    return copies.size() + claims.size() + hintsKept();
  }

  /** The smallest list of changes that restores this data. */
  List<Change.Entry> all() {
    List<Change.Entry> all = new ArrayList<>();
    copies.values().forEach(copy -> all.add(new Change.Entry(copy)));
    claims.values().forEach(claim -> all.add(new Change.Entry(claim)));
    hints().forEach(hint -> all.add(new Change.Entry(hint)));
    return all;
  }

  /** The current copies, by key. */
  SortedMap<String, Copy> copies() {
    return new TreeMap<>(copies);
  }

  SortedMap<String, Claim> claims() {
    return new TreeMap<>(claims);
  }

  /** All hints, by owner and key. */
  List<Hint> hints() {
    return hints(Integer.MAX_VALUE);
  }

  /** The first hints, by owner and key. */
  List<Hint> hints(int limit) {
    List<Hint> first = new ArrayList<>();
    hints.forEach((owner, kept) -> kept.values().stream()
        .limit(limit - first.size())
        .forEach(copy -> first.add(new Hint(owner, copy))));
    return first;
  }
}
