package dev.understudy.zoo.games;

import dev.understudy.cluster.InvariantBroken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the clients of a game know: which writes were acknowledged, which are lost, and how long they waited. */
public final class Ledger {
  /** A longer wait for an acknowledgement is an outage. */
  private static final Duration SLOW = Duration.ofMillis(200);

  /** A time without service. */
  public record Outage(Duration from, Duration to) {}

  private final Supplier<Duration> now;
  private final SortedMap<Integer, Duration> acknowledged = new TreeMap<>();
  private final SortedSet<Integer> lost = new TreeSet<>();
  private final List<Outage> ended = new ArrayList<>();
  private int writes;
  private Duration waitingSince; // null while no client waits

  Ledger(Supplier<Duration> now) {
    this.now = now;
  }

  /** When each write was acknowledged, by its number. */
  public SortedMap<Integer, Duration> acknowledged() {
    return Collections.unmodifiableSortedMap(acknowledged);
  }

  /** The numbers of the acknowledged writes that a client has missed since. */
  public List<Integer> lost() {
    return List.copyOf(lost);
  }

  /** All outages, the current one included. The wait for the very first answer is none. */
  public List<Outage> outages() {
    return Stream.concat(ended.stream(), current().stream()).toList();
  }

  /** Returns the number of a new write, counted from 1. */
  int begin() {
    if (waitingSince == null && !acknowledged.isEmpty()) {
      waitingSince = now.get();
    }
    return ++writes;
  }

  void acknowledge(int write) {
    current().ifPresent(ended::add);
    waitingSince = null;
    acknowledged.put(write, now.get());
  }

  void lose(int write) {
    lost.add(write);
  }

  void check() {
    InvariantBroken.unless(
        lost.isEmpty(),
        "no acknowledged write is lost",
        () -> lost.size() == 1
            ? "write " + lost.first() + " is gone"
            : lost.size() + " writes are gone, from number " + lost.first() + " to " + lost.last());
  }

  private Optional<Outage> current() {
    return Optional.ofNullable(waitingSince)
        .filter(since -> now.get().minus(since).compareTo(SLOW) > 0)
        .map(since -> new Outage(since, now.get()));
  }
}
