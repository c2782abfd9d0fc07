package dev.understudy.zoo.games;

import dev.understudy.cluster.InvariantBroken;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the clients of a game know: which writes were acknowledged, which are lost, and how long they waited. */
public final class Ledger {
  /** A time without service. */
  public record Outage(Duration from, Duration to) {}

  private final Supplier<Duration> now;
  private final SortedMap<Integer, Duration> acknowledged = new TreeMap<>();
  private final SortedMap<Integer, Duration> lost = new TreeMap<>();
  private final Waits waits;
  private int writes;

  Ledger(Supplier<Duration> now) {
    this.now = now;
    this.waits = new Waits(now);
  }

  /** When each write was acknowledged, by its number. */
  public SortedMap<Integer, Duration> acknowledged() {
    return Collections.unmodifiableSortedMap(acknowledged);
  }

  /** The numbers of the acknowledged writes that are lost. */
  public List<Integer> lost() {
    return List.copyOf(lost.keySet());
  }

  /** How many of them were found to be lost at this moment or later. */
  public long lostSince(Duration moment) {
    return lost.values().stream().filter(at -> at.compareTo(moment) >= 0).count();
  }

  /** The times in which a client waited for more than 0.2 s, the current one included. */
  public List<Outage> outages() {
    return waits.outages();
  }

  Waits waits() {
    return waits;
  }

  /** Returns the number of a new write, counted from 1. */
  int begin() {
    return ++writes;
  }

  void acknowledge(int write) {
    acknowledged.put(write, now.get());
  }

  void lose(int write) {
    lost.putIfAbsent(write, now.get());
  }

  /** Like {@link #lose} for each of these writes, but any other is no longer lost. */
  void loseOnly(List<Integer> gone) {
    lost.keySet().retainAll(gone);
    gone.forEach(this::lose);
  }

  void check() {
    InvariantBroken.unless(
        lost.isEmpty(),
        "no acknowledged write is lost",
        () -> lost.size() == 1
            ? "write " + lost.firstKey() + " is gone"
            : lost.size() + " writes are gone, from number " + lost.firstKey() + " to "
                + lost.lastKey());
  }
}
