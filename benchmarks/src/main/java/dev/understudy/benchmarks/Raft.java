package dev.understudy.benchmarks;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Resident;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Our {@link RaftServer} with its default batches and snapshots. It has an event loop for
 * each node and no trace, like {@link Replicas}.
 */
final class Raft implements Replicated {
  private static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");

  /** Longer than any pause of a benchmark's JVM, so that no leader is deposed. */
  private static final RaftOptions OPTIONS =
      RaftOptions.defaults().withElectionTimeout(Duration.ofSeconds(2));

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Scratch scratch = new Scratch();
  private final boolean onDisk;
  private final Cluster cluster;
  private final Writes writes;
  private final Resident leader;

  /** Starts a group, and waits until it has elected a leader. */
  Raft(Kind kind) {
    onDisk = kind.onDisk();
    cluster = onDisk ? Cluster.local(scratch.make()) : Cluster.local();
    writes = new Writes(kind.bytes());
    cluster.keep(Recorder.Keep.NOTHING);
    Map<String, RaftServer> nodes = new ConcurrentHashMap<>();
    cluster.startEach(
        name ->
            nodes.computeIfAbsent(name, first -> new RaftServer(new KeyValueMachine(), OPTIONS)),
        NAMES.subList(0, kind.members()).toArray(String[]::new));
    cluster.runUntil(
        () -> nodes.values().stream().allMatch(node -> node.status().isReady()), PATIENCE);
    leader = nodes.values().stream()
        .filter(node -> node.status().role() == Role.LEADER)
        .findFirst()
        .orElseThrow()
        .resident();
  }

  @Override
  public void onLeader(Runnable action) {
    write(over -> action.run());
  }

  @Override
  public void write(Consumer<Throwable> over) {
    leader
        .execute(writes.next())
        .onSuccess(outcome -> over.accept(
            outcome instanceof Outcome.Ok ? null : new IllegalStateException("" + outcome)));
  }

  @Override
  public void close() {
    cluster.close();
    if (onDisk) {
      scratch.remove();
    }
  }
}
