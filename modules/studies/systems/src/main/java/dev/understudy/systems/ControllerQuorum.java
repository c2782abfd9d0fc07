package dev.understudy.systems;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Kafka's controllers, which record who leads a partition and which replicas are in sync. They are a
 * Raft cluster (KRaft) that survives the loss of a node; here one node stands for them.
 */
final class ControllerQuorum extends Node {
  /** The messages between brokers and controllers. */
  sealed interface Message {}

  /** Renews the session of a broker; the answer is the {@link Partition}. */
  record Heartbeat() implements Message {}

  /** The leader asks to change the in-sync replicas of this version of the partition. */
  record AlterPartition(long version, List<String> inSync) implements Message {}

  /** The leader, which is "" while there is none, its epoch, and the in-sync replicas. */
  record Partition(long version, long epoch, String leader, List<String> inSync)
      implements Message {}

  private final Duration session;
  private final boolean electsUnclean;

  private Partition partition; // durable
  private final SortedSet<String> alive = new TreeSet<>(); // volatile: brokers with a session

  ControllerQuorum(Partition first, Duration session, boolean electsUnclean) {
    this.partition = first;
    this.session = session;
    this.electsUnclean = electsUnclean;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(Message.class)
        .on(Heartbeat.class, this::onHeartbeat)
        .on(AlterPartition.class, this::onAlterPartition)
        .answers(Partition.class);
  }

  @Override
  protected void onStart() {
    partition = load(Partition.class).orElse(partition);
    peers().forEach(this::renewSession);
  }

  private void onHeartbeat(String broker, Heartbeat heartbeat) {
    renewSession(broker);
    if (partition.leader().isEmpty()) {
      dropFenced();
    }
    reply(partition);
  }

  private void renewSession(String broker) {
    alive.add(broker);
    setTimer(broker, session, () -> {
      traceRole("expired", partition.epoch());
      alive.remove(broker);
      dropFenced();
    });
  }

  /** A leader that was replaced has an old version, so it cannot go on alone. */
  private void onAlterPartition(String leader, AlterPartition request) {
    if (request.version() == partition.version()) {
      change(
          partition.leader(), request.inSync().stream().filter(alive::contains).toList());
    }
  }

  /** No logs are compared: each in-sync replica has every committed write. */
  private void dropFenced() {
    List<String> inSync = partition.inSync().stream().filter(alive::contains).toList();
    if (!inSync.isEmpty()) {
      change(inSync.contains(partition.leader()) ? partition.leader() : inSync.get(0), inSync);
    } else if (electsUnclean && !alive.isEmpty()) {
      change(alive.first(), List.of(alive.first()));
    } else if (!partition.leader().isEmpty()) {
      change("", partition.inSync()); // waits for the last in-sync replica to return
    }
  }

  private void change(String leader, List<String> inSync) {
    long epoch = partition.epoch() + (leader.equals(partition.leader()) ? 0 : 1);
    partition = new Partition(partition.version() + 1, epoch, leader, inSync);
    save(partition);
    peers().forEach(broker -> send(broker, partition));
  }

  @Override
  public Partition state() {
    return partition;
  }
}
