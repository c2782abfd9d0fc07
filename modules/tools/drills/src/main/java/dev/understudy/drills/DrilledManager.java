package dev.understudy.drills;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.OtherManagers;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.Program;
import dev.understudy.launch.internal.UserOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the cluster manager of a cluster under test: {@code fixed}, the list that every process
 * has, or one of Vert.x's cluster managers, {@code hazelcast} or {@code zookeeper=ADDRESS}.
 */
public final class DrilledManager {
  public static final String FIXED = "fixed";
  static final String HAZELCAST = "hazelcast";
  static final String ZOOKEEPER = "zookeeper";
  static final List<String> ALL = List.of(FIXED, HAZELCAST, ZOOKEEPER);

  private DrilledManager() {}

  /** Creates a cluster for one client, in which each process also has an address for Hazelcast. */
  static ClusterFile withMeetingPoints(String protocol, Duration timeout, List<String> members) {
    return ClusterFile.local(protocol, timeout, members, 1 + members.size() + 1);
  }

  /**
   * The addresses for Hazelcast, which are the unused addresses for clients. That of this process
   * comes first.
   */
  public static List<String> meeting(ClusterFile cluster, String process) {
    List<String> processes = new ArrayList<>(cluster.members().keySet());
    processes.add(cluster.clients().firstKey());
    List<String> addresses = cluster.clients().values().stream().skip(1).toList();
    String own = addresses.get(processes.indexOf(process));
    return Stream.concat(Stream.of(own), addresses.stream().filter(other -> !other.equals(own)))
        .toList();
  }

  /** The cluster manager of a process; empty for the fixed list. */
  public static Optional<ClusterManager> of(String manager, ClusterFile cluster, String process) {
    return switch (manager) {
      case FIXED -> Optional.empty();
      case HAZELCAST -> Optional.of(OtherManagers.load().hazelcast(meeting(cluster, process)));
      default ->
        Optional.of(OtherManagers.load().zooKeeper(manager.substring(ZOOKEEPER.length() + 1)));
    };
  }

  /** A ZooKeeper server on this machine, in a process that ends with this one. */
  static final class Server implements AutoCloseable {
    private final Process process;
    private final String manager;

    Server(Path folder, Workspace workspace) {
      try {
        PrivateFiles.createFolders(folder);
        process = Program.java(
                OtherManagers.load().zooKeeperServer(), UserOptions.unlessSet("-Xmx128m"))
            .with(folder.toAbsolutePath().toString())
            .errorsTo(folder.resolve("log"))
            .start();
        workspace.atTheEnd(process::destroyForcibly);
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String port = output.readLine();
        if (port == null) {
          throw new IllegalStateException("ZooKeeper did not start: see " + folder);
        }
        manager = ZOOKEEPER + "=127.0.0.1:" + port;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    /** The name of this manager on the command line of a member. */
    String manager() {
      return manager;
    }

    long pid() {
      return process.pid();
    }

    @Override
    public void close() {
      Program.kill(process);
    }
  }
}
