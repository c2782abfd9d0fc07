package dev.understudy.crdt.suite;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Replicas of a value, changed at random under every kind of fault.
 *
 * @param acts the changes that replicas make
 * @param draw draws one of them
 * @param replicas starts replicas with these names
 */
record Sharing(
    String name,
    Class<?> acts,
    Function<RandomStream, Record> draw,
    BiFunction<Cluster, List<String>, Replicas<?, ?>> replicas)
    implements Subject {

  @Override
  public List<Integer> sizes() {
    return List.of(2, 3);
  }

  @Override
  public List<String> bystanders() {
    return List.of();
  }

  @Override
  public Budget budget() {
    return Budget.basic();
  }

  @Override
  public Record drawAct(RandomStream random) {
    return draw.apply(random);
  }

  @Override
  public List<String> hopes() {
    return List.of();
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    return replicas.apply(cluster, names);
  }
}
