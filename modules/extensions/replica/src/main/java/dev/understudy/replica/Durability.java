package dev.understudy.replica;

import dev.understudy.replication.Mode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How safe a write must be before its client gets an answer: whose copies count, and how far the
 * write must have progressed there. The default is the mode of the cluster and {@link
 * Point#FLUSHED}. A client may request another durability for a single write, in the format of
 * {@link #wish}.
 *
 * <p>A request for more than the mode guarantees is honoured in every mode. If only in-sync members
 * may lead, a request for a quorum waits for them, too; otherwise one of them could lead without
 * the write.
 *
 * @param mode whose copies count
 * @param point how far the write must have progressed there
 */
public record Durability(Mode mode, Point point) {
  /** How far a copy must have come with a write before it counts; the leader's own is always flushed. */
  public enum Point {
    /** The follower has it in memory. One power failure of all nodes may lose it. */
    WRITTEN,
    /** The follower has it on its disk. */
    FLUSHED,
    /** The follower has also applied it, so reads from that follower return it. */
    APPLIED
  }

  private static final List<Durability> ALL = Stream.of(Mode.values())
      .flatMap(mode -> Stream.of(Point.values()).map(point -> new Durability(mode, point)))
      .toList();

  private static final SortedMap<String, Durability> BY_WISH = byWish();

  private static SortedMap<String, Durability> byWish() {
    SortedMap<String, Durability> all = new TreeMap<>();
    ALL.forEach(durability -> all.put(durability.wish(), durability));
    for (Mode mode : Mode.values()) {
      all.put(word(mode), of(mode));
    }
    return Collections.unmodifiableSortedMap(all);
  }

  /** All possible values. */
  public static List<Durability> all() {
    return ALL;
  }

  /** On the disks that this mode requires. */
  public static Durability of(Mode mode) {
    return new Durability(mode, Point.FLUSHED);
  }

  /** Parses the request of a client; null if it is invalid. */
  static Durability wished(String wish) {
    return BY_WISH.get(wish);
  }

  /** A leader stores no other wish, so an entry that has one is of a later version, and no write. */
  static void checkKnown(String wish) {
    if (!wish.isEmpty() && wished(wish) == null) {
      throw new IllegalStateException("this member waits for its upgrade, because this version of"
          + " the library does not know a kind of entry: " + wish);
    }
  }

  /** The valid requests, in a sentence. */
  static String allowed() {
    return "wish for async, semi-sync, quorum or sync, and if need be for written, flushed or applied"
        + " after it, such as \"quorum applied\"";
  }

  /** The text with which a client requests this durability: "quorum applied". */
  public String wish() {
    return word(mode) + " " + word(point);
  }

  int number() {
    return mode.ordinal() * Point.values().length + point.ordinal();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
