package dev.understudy.drills;

import dev.understudy.launch.Program;
import dev.understudy.service.ProcessProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Three processes of our Raft and three of etcd, on the same disk, on loopback and with the same
 * timeouts. Both acknowledge a write when a majority has synced it.
 */
public final class EtcdComparison implements AutoCloseable {
  /** One of the two clusters. */
  public enum Side {
    OURS,
    ETCD
  }

  /** A client with one write in flight. */
  @FunctionalInterface
  public interface Putter {
    /** Sets a key. The result fails unless the write is acknowledged. */
    CompletionStage<?> put(String key, String value);
  }

  private final MeasuredCluster ours;
  private final MeasuredCluster etcd;

  /** The first line of {@code etcd --version}; empty if there is no etcd on the PATH. */
  public static Optional<String> version() throws InterruptedException {
    Optional<Path> program = DrilledEtcd.find();
    return program.isEmpty()
        ? Optional.empty()
        : Program.of(program.get().toString(), "--version")
            .answer(Duration.ofMinutes(1))
            .flatMap(text -> text.lines().findFirst());
  }

  /** Starts both clusters with this election timeout. */
  public EtcdComparison(Duration timeout) {
    ours = MeasuredCluster.ours(ProcessProtocol.RAFT.word(), timeout);
    try {
      etcd = MeasuredCluster.etcd(timeout);
    } catch (RuntimeException failed) {
      ours.close();
      throw failed;
    }
  }

  /**
   * Kills the leader while four clients write, and restarts it afterwards.
   *
   * @return the time until the first of them has a write acknowledged that it began after the kill
   */
  public Duration killLeader(Side side) {
    Outage outage = new Outage(of(side));
    Duration wait = outage.after(of(side)::killing);
    of(side).restart(outage.victim());
    return wait;
  }

  private Subject of(Side side) {
    return (side == Side.OURS ? ours : etcd).subject();
  }

  /** Kills all processes and deletes their folders. */
  @Override
  public void close() {
    etcd.close();
    ours.close();
  }
}
