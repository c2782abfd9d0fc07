package dev.understudy.zoo;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.fault.Fault.DiskFull;
import dev.understudy.cluster.fault.Fault.DiskLost;
import dev.understudy.cluster.fault.Fault.SyncFails;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.internal.ViolatedPromise;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A chaos subject for code that uses only a disk. It needs no cluster, and its faults are actions
 * like all others.
 *
 * @param <S> the sealed interface of its steps, which are records
 */
record Lives<S>(String name, Kind<S> kind, Supplier<Life<S>> begin) implements Subject {
  /** The time between two actions in a picture. The actions themselves take no time. */
  private static final Duration APART = Duration.ofMillis(1);

  /**
   * One run. A broken promise is thrown as a {@link ViolatedPromise}.
   *
   * @param step takes one step
   * @param end is called after the last step
   */
  record Life<S>(Consumer<S> step, Runnable end) {}

  /**
   * A kind of run.
   *
   * @param steps the sealed interface of its steps
   * @param draw draws a step
   * @param words describes a step
   * @param simpler returns simpler steps that may cause the same failure
   * @param promises the texts of its promises by number
   */
  record Kind<S>(
      Class<S> steps,
      Function<RandomGenerator, S> draw,
      Function<S, String> words,
      Function<S, List<S>> simpler,
      SortedMap<String, String> promises) {}

  /** A budget without any fault of a cluster. */
  static Budget noFaults(String reason) {
    Budget none = Budget.basic();
    for (Class<? extends Fault> fault : Budget.every()) {
      none = none.without(fault, reason);
    }
    return none;
  }

  /** All faults except those that destroy durable data or stop a node. */
  static Budget lossless(String reason) {
    return Budget.basic()
        .without(DiskLost.class, reason)
        .without(BitRot.class, reason)
        .without(DiskFull.class, "a node whose disk is full stops, and " + reason)
        .without(SyncFails.class, "a node whose disk fails stops, and " + reason);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(1);
  }

  @Override
  public Budget budget() {
    return noFaults("there is no cluster; faults of the disk are actions");
  }

  @Override
  public Class<?> acts() {
    return kind.steps();
  }

  @Override
  public Record drawAct(RandomStream random) {
    return (Record) kind.draw().apply(random);
  }

  @Override
  public String words(Record act) {
    return kind.words().apply(kind.steps().cast(act));
  }

  @Override
  public List<Record> simpler(Record act) {
    return kind.simpler().apply(kind.steps().cast(act)).stream()
        .map(Record.class::cast)
        .toList();
  }

  @Override
  public List<String> hopes() {
    return List.of();
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    Still watcher = new Still();
    cluster.start(() -> watcher, nodes.get(0));
    Life<S> life = begin.get();
    return new Play() {
      @Override
      public void act(Record act) {
        watcher.watch(words(act));
        cluster.runFor(APART);
        judged(() -> life.step().accept(kind.steps().cast(act)));
      }

      @Override
      public void judge(List<String> core) {
        judged(life.end());
      }
    };
  }

  private void judged(Runnable moment) {
    try {
      moment.run();
    } catch (ViolatedPromise broken) {
      String number = broken.label();
      throw new InvariantBroken(
          number + " " + kind.promises().getOrDefault(number, "holds"), broken.found());
    }
  }
}
