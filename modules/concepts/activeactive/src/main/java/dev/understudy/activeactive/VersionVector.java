package dev.understudy.activeactive;

import dev.understudy.cluster.protocol.ImmutableRecord;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A set of writes: of each replica, all up to a number. */
public record VersionVector(SortedMap<String, Long> numbers) implements ImmutableRecord {
  public static final VersionVector EMPTY = new VersionVector(new TreeMap<>());

  public VersionVector {
    numbers = Collections.unmodifiableSortedMap(new TreeMap<>(numbers));
  }

  /** The number of the replica's last write in this set, or 0. */
  public long last(String replica) {
    return numbers.getOrDefault(replica, 0L);
  }

  public boolean contains(Dot dot) {
    return dot.number() <= last(dot.replica());
  }

  /** Whether all writes of the other set are in this one. */
  public boolean contains(VersionVector other) {
    return other.numbers.entrySet().stream().allMatch(it -> it.getValue() <= last(it.getKey()));
  }

  public VersionVector with(Dot dot) {
    return merge(
        new VersionVector(new TreeMap<>(Collections.singletonMap(dot.replica(), dot.number()))));
  }

  public VersionVector merge(VersionVector other) {
    if (contains(other)) {
      return this;
    }
    SortedMap<String, Long> merged = new TreeMap<>(numbers);
    other.numbers.forEach((replica, number) -> merged.merge(replica, number, Math::max));
    return new VersionVector(merged);
  }

  @Override
  public String toString() {
    return numbers.toString();
  }
}
