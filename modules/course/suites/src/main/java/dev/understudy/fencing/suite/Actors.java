package dev.understudy.fencing.suite;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.LeaseMessage;
import dev.understudy.fencing.StorageMessage;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Nodes that tell a fence what they are told to, and compare what it answers. */
final class Actors {
  static final Duration A_WHILE = Duration.ofMillis(20);

  private final Cluster cluster;
  private final String fence;
  private final SortedMap<String, Puppet> actors = new TreeMap<>(); // by name
  private final SortedMap<String, Integer> seen = new TreeMap<>(); // answers already looked at

  Actors(Cluster cluster, String fence) {
    this.cluster = cluster;
    this.fence = fence;
  }

  /** One of them sends this message, and soon gets these answers. */
  void expect(String actor, Record message, String promise, Record... answers) {
    List<Object> got = tell(actor, message);
    InvariantBroken.unless(
        got.equals(List.of(answers)),
        promise,
        () -> "after " + message + " " + actor + " should get " + List.of(answers) + " and gets "
            + got);
  }

  /** One of them sends this message. Soon afterwards, returns the answers that are new to it. */
  List<Object> tell(String actor, Record message) {
    Puppet sender = actors.computeIfAbsent(
        actor,
        name ->
            cluster.join(name, new Puppet(Fence.class, LeaseMessage.class, StorageMessage.class)));
    cluster.await(sender.tell(fence, message));
    cluster.runFor(A_WHILE);
    List<Object> received = sender.state().received();
    List<Object> fresh = received.subList(seen.getOrDefault(actor, 0), received.size());
    seen.put(actor, received.size());
    return fresh;
  }

  /** One of them repeats this message until this moment, and gets no answer. */
  void expectSilenceUntil(Duration end, String actor, Record message, String promise) {
    while (now().plus(A_WHILE).compareTo(end) < 0) {
      expect(actor, message, promise);
    }
  }

  /** One of them repeats this message, and gets this answer and no other by this moment. */
  void expectBy(Duration end, String actor, Record message, String promise, Record answer) {
    List<Object> got = tell(actor, message);
    while (got.isEmpty() && now().compareTo(end) < 0) {
      got = tell(actor, message);
    }
    InvariantBroken.unless(
        !got.isEmpty() && got.stream().allMatch(answer::equals),
        promise,
        actor + " repeats " + message + ", should have " + answer + " by now, and has " + got);
  }

  Duration now() {
    return cluster.now();
  }

  <S extends Record> S state(Class<S> type) {
    return cluster.state(fence, type);
  }

  /** From now on a flush takes longer than anybody waits for an answer. */
  void slowDownDisk() {
    cluster.begin(new Fault.SlowDisk(fence, A_WHILE.multipliedBy(5)));
  }

  void pass(Duration time) {
    cluster.runFor(time);
  }

  void restart() {
    cluster.crash(fence);
    cluster.restart(fence);
    cluster.runFor(A_WHILE);
  }
}
