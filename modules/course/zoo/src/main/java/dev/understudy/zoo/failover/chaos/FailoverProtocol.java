package dev.understudy.zoo.failover.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault.MajoritiesRing;
import dev.understudy.detection.HealthMessage;
import dev.understudy.failover.FailoverMessage;
import dev.understudy.failover.drill.Deployment;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.fencing.Fence;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replicas with automatic failover under chaos. The orchestrator and the observers crash as well, in
 * the middle of whatever they do.
 *
 * @param fencing what has to keep an old leader from the shared storage
 */
public record FailoverProtocol(Fencing fencing) implements KeyValueProtocol {
  private static final String NO_OLD_WRITE = "O1 a fenced leader writes nothing to the storage";

  /** The subjects of this module. */
  public static List<Subject> all() {
    return List.of(subject("failover", Fencing.EPOCH));
  }

  /** The same with another fence. */
  public static Subject subject(String name, Fencing fencing) {
    return new KeyValueSubject(name, new FailoverProtocol(fencing));
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(
        ReplicationMessage.class,
        FailoverMessage.class,
        HealthMessage.class,
        StorageMessage.class,
        Fence.class);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3);
  }

  @Override
  public Budget budget() {
    return KeyValueProtocol.super
        .budget()
        .without(MajoritiesRing.class, "it needs five members, and this cluster has three");
  }

  @Override
  public List<String> helpers() {
    return Stream.concat(Stream.of("orchestrator"), Deployment.OBSERVERS.stream())
        .toList();
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new Replaced(cluster, new Deployment(cluster, new Plan(Mode.QUORUM, fencing)));
  }

  /** Members whose leader is replaced without a person. */
  private static final class Replaced implements Members {
    private final Cluster cluster;
    private final Deployment deployment;
    private final SortedMap<String, Duration> restarts = new TreeMap<>(); // when, by helper

    Replaced(Cluster cluster, Deployment deployment) {
      this.cluster = cluster;
      this.deployment = deployment;
    }

    @Override
    public void check() {
      restartWhere(at -> at.compareTo(cluster.now()) <= 0);
      int overwritten = cluster.state("storage", FencedStorage.State.class).overwritten();
      InvariantBroken.unless(overwritten == 0, NO_OLD_WRITE, () -> overwritten + " were accepted");
    }

    private void restartWhere(Predicate<Duration> isDue) {
      List<String> due = restarts.keySet().stream()
          .filter(helper -> isDue.test(restarts.get(helper)))
          .toList();
      due.forEach(helper -> {
        restarts.remove(helper);
        cluster.restart(helper);
      });
    }

    @Override
    public Object content(String node) {
      return deployment.replica(node).log();
    }

    /** The helper crashes, and is at work again after this delay. */
    @Override
    public void help(String helper, Duration delay) {
      if (!restarts.containsKey(helper)) {
        cluster.crash(helper);
        restarts.put(helper, cluster.now().plus(delay));
      }
    }

    @Override
    public void recover(List<String> core) {
      restartWhere(at -> true);
    }
  }
}
