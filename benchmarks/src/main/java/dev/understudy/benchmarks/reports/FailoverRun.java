package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.benchmarks.statistics.Percentiles;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Repeatedly crashes the leader of a Raft cluster on local event loops while a client writes, and
 * measures how long the client waits for its next acknowledgement.
 */
final class FailoverRun {
  private static final String[] NODES = {"athens", "byzantium", "cyrene"};
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(200);
  private static final Duration HEARTBEAT = Duration.ofMillis(20);
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final int WRITES = 50; // between two crashes

  private final Effort effort;
  private final int crashes;
  private final Consumer<String> progress;
  private int written;

  FailoverRun(Effort effort, Consumer<String> progress) {
    this(effort, effort.isQuick() ? 34 : 102, progress);
  }

  FailoverRun(Effort effort, int crashes, Consumer<String> progress) {
    this.effort = effort;
    this.crashes = crashes;
    this.progress = progress;
  }

  FailoverReport run() {
    progress.accept("failover: " + crashes + " crashes");
    try (Cluster cluster = Cluster.local()) {
      cluster.keep(Keep.NOTHING);
      RaftOptions options =
          RaftOptions.defaults().withElectionTimeout(ELECTION_TIMEOUT).withHeartbeat(HEARTBEAT);
      cluster.start(() -> new RaftServer(new KeyValueMachine(), options), NODES);
      Client alice = cluster.client("alice");
      List<Double> millis = new ArrayList<>();
      for (int crash = 0; crash < crashes; crash++) {
        for (int i = 0; i < WRITES; i++) {
          write(cluster, alice);
        }
        String leader = leader(cluster);
        long begin = System.nanoTime();
        cluster.crash(leader);
        write(cluster, alice);
        millis.add((System.nanoTime() - begin) / 1e6);
        cluster.restart(leader);
        cluster.runUntil(() -> follows(cluster, leader), LIMIT);
      }
      return report(millis, lost(cluster, alice));
    }
  }

  private FailoverReport report(List<Double> millis, int lost) {
    return new FailoverReport(
        FailoverReport.SCHEMA,
        effort.isQuick(),
        Machine.here(),
        NODES.length,
        ELECTION_TIMEOUT.toMillis(),
        crashes,
        Figure.of(millis).withoutInterval(),
        Percentiles.of(millis),
        written,
        lost,
        List.of(Ratio.atMost("lost writes", NODES.length, Figure.of(List.of((double) lost)), 0)));
  }

  private void write(Cluster cluster, Client client) {
    Outcome<String> outcome = cluster.await(client.put("toy/" + written, "" + written));
    if (!outcome.isOk()) {
      throw new IllegalStateException("expected an acknowledged write but got " + outcome);
    }
    written++;
  }

  private int lost(Cluster cluster, Client client) {
    int lost = 0;
    for (int i = 0; i < written; i++) {
      Outcome<String> read = cluster.await(client.get("toy/" + i));
      if (!read.isOk()) { // a read without an answer in time says nothing about the write
        throw new IllegalStateException("expected the value of toy/" + i + " but got " + read);
      }
      lost += read.equals(Outcome.ok("" + i)) ? 0 : 1;
    }
    return lost;
  }

  private static String leader(Cluster cluster) {
    cluster.runUntil(
        () -> cluster.members().stream().anyMatch(node -> role(cluster, node) == Role.LEADER),
        LIMIT);
    return cluster.members().stream()
        .filter(node -> role(cluster, node) == Role.LEADER)
        .findFirst()
        .orElseThrow();
  }

  /**
   * True if a restarted node follows the leader, so that all three nodes are ready for the next
   * crash.
   */
  private static boolean follows(Cluster cluster, String node) {
    return cluster.isRunning(node)
        && !cluster.state(node, RaftNode.State.class).leader().isEmpty();
  }

  private static Role role(Cluster cluster, String node) {
    return cluster.state(node, RaftNode.State.class).role();
  }
}
