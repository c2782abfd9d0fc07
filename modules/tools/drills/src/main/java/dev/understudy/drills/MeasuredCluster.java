package dev.understudy.drills;

import dev.understudy.service.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/** Three processes on loopback, ours or etcd's, with their data in a temporary folder. */
public final class MeasuredCluster implements AutoCloseable {
  private final Workspace workspace = new Workspace();
  private final Subject subject;

  private MeasuredCluster(BiFunction<Path, Workspace, Subject> start) {
    try {
      subject = start.apply(workspace.resolve("data"), workspace);
      workspace.atTheEnd(subject::close);
      subject.leader();
    } catch (RuntimeException failed) {
      workspace.close();
      throw failed;
    }
  }

  /** Starts our members, and waits for a leader. The protocol is named as in the cluster file. */
  public static MeasuredCluster ours(String protocol, Duration timeout) {
    return new MeasuredCluster((data, workspace) ->
        new DrilledCluster(data, protocol, timeout, workspace, DrilledManager.FIXED, 0));
  }

  /** Starts the etcd on the PATH, and waits for a leader. */
  public static MeasuredCluster etcd(Duration timeout) {
    return new MeasuredCluster((data, workspace) -> new DrilledEtcd(
        DrilledEtcd.find()
            .orElseThrow(() -> new IllegalStateException("there is no etcd on the PATH")),
        data,
        timeout,
        workspace));
  }

  /** Creates a client. */
  public EtcdComparison.Putter client() {
    return subject.putter();
  }

  /** The ids of the processes, beginning with the leader's. */
  public List<Long> pids() {
    String leader = subject.leader();
    return LocalCluster.names(3).stream()
        .sorted(Comparator.comparing(name -> !name.equals(leader)))
        .map(subject::pid)
        .toList();
  }

  Subject subject() {
    return subject;
  }

  /** Kills the processes and deletes their folder. */
  @Override
  public void close() {
    workspace.close();
  }
}
