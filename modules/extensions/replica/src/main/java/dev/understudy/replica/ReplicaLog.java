package dev.understudy.replica;

import dev.understudy.replication.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries of a replica, with their epochs. They are numbered from 1; a snapshot may replace the
 * first of them, up to the <em>base</em>.
 */
public final class ReplicaLog {
  private record Range(long index, int length, List<Entry> entries) {}

  private final List<Entry> entries = new ArrayList<>();
  private long base;
  private long baseEpoch;
  private long characters; // of the commands after the base
  private Range lastRead = new Range(0, 0, List.of()); // the next follower mostly needs the same

  /** Creates a log without a snapshot in front of it. */
  public ReplicaLog(List<Entry> recovered) {
    this(0, 0, recovered);
  }

  /** Creates a log after a snapshot that ends with an entry of this index and epoch. */
  ReplicaLog(long base, long baseEpoch, List<Entry> recovered) {
    this.base = base;
    this.baseEpoch = baseEpoch;
    recovered.forEach(this::add);
  }

  /** The index of the last entry that a snapshot covers; 0 if there is none. */
  public long base() {
    return base;
  }

  /** The number of entries after the base. */
  int length() {
    return entries.size();
  }

  /** The index of the last entry; 0 if there never was one. */
  public long lastIndex() {
    return base + entries.size();
  }

  /** The epoch of the last entry; 0 if there never was one. */
  public long lastEpoch() {
    return epochAt(lastIndex());
  }

  /**
   * The epoch of the entry with this index, which is not before the base; 0 for index 0, which stands
   * before the first entry.
   */
  public long epochAt(long index) {
    return index == base ? baseEpoch : at(index).epoch();
  }

  Entry at(long index) {
    return entries.get(place(index));
  }

  private int place(long index) {
    return (int) (index - base) - 1;
  }

  /** True if there is an entry with this index, not before the base, and it is of this epoch. */
  public boolean has(long index, long epoch) {
    return index >= base && index <= lastIndex() && epochAt(index) == epoch;
  }

  /** The entries from an index on, up to a maximum number. */
  public List<Entry> from(long index, int most) {
    int length = (int) Math.min(lastIndex() - index + 1, most);
    if (lastRead.index() != index || lastRead.length() != length) {
      int start = place(index);
      lastRead = new Range(index, length, List.copyOf(entries.subList(start, start + length)));
    }
    return lastRead.entries();
  }

  /**
   * The length of the commands from one index to another, as far as they are after the base, plus a
   * number of characters for each entry.
   */
  long characters(long after, long last, int more) {
    long sum = 0;
    for (Entry entry : entries.subList(place(Math.max(after, base)) + 1, place(last) + 1)) {
      sum += more + length(entry);
    }
    return sum;
  }

  /** The length of all commands after the base. */
  long characters() {
    return characters;
  }

  private static long length(Entry entry) {
    return entry.request() == null ? 0 : entry.request().command().length();
  }

  /** All entries after the base. */
  public List<Entry> all() {
    return List.copyOf(entries);
  }

  void add(Entry entry) {
    entries.add(entry);
    characters += length(entry);
  }

  /** Removes the entries after this index. */
  void truncate(long last) {
    lastRead = new Range(0, 0, List.of());
    characters -= characters(last, lastIndex(), 0);
    entries.subList(place(last) + 1, entries.size()).clear();
  }

  /** Removes the entries up to this index, which a snapshot covers from now on. */
  void compact(long index) {
    long epoch = epochAt(index);
    characters -= characters(base, index, 0);
    entries.subList(0, place(index) + 1).clear();
    base = index;
    baseEpoch = epoch;
  }

  /** Removes all entries. A snapshot that ends with this index and epoch replaces them. */
  void replace(long index, long epoch) {
    lastRead = new Range(0, 0, List.of());
    entries.clear();
    characters = 0;
    base = index;
    baseEpoch = epoch;
  }

  /**
   * The last entry that a leader may have, too, if its entry before {@code index} differs from
   * ours. That is before the epoch of our entry, because logs agree on entries of the same epoch.
   * Never before the base.
   */
  public long lastAgreementBefore(long index) {
    if (index - 1 > lastIndex()) {
      return lastIndex();
    }
    long agreed = index - 1;
    long disputed = epochAt(agreed);
    while (agreed > base && epochAt(agreed) == disputed) {
      agreed--;
    }
    return agreed;
  }
}
