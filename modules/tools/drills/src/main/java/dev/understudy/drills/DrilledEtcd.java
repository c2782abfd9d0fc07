package dev.understudy.drills;

import dev.understudy.cluster.Client;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.drills.EtcdComparison.Putter;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.Program;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.ProcessProtocol;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members of etcd in a {@link ProcessDrill}, with the same timeouts as ours. */
final class DrilledEtcd implements Subject {
  /** The time that our own client waits for its first answer. */
  private static final Duration PATIENCE = Duration.ofMillis(200);

  /**
   * Kills etcd when the drill ends, even after a crash, because then the input of this script ends.
   */
  private static final List<String> GUARD = List.of("sh", "-c", "\"$@\" & cat; kill -9 $!", "sh");

  private final Path program;
  private final Path folder;
  private final Duration timeout;
  private final Map<String, String> peers;
  private final Map<String, String> endpoints = new TreeMap<>();
  private final Map<String, Process> running = new TreeMap<>();
  private final EtcdClient etcd;

  /** The path of the program, if it is installed. */
  static Optional<Path> find() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(place -> Path.of(place, "etcd"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  DrilledEtcd(Path program, Path folder, Duration timeout, Workspace workspace) {
    etcd = EtcdClient.load()
        .orElseThrow(() -> new IllegalStateException(
            "etcd's client is not on the class path: add understudy-benchmarks"));
    this.program = program;
    this.folder = folder;
    this.timeout = timeout;
    ClusterFile free = ClusterFile.local("etcd", timeout, LocalCluster.names(3), 3);
    peers = free.members();
    Deque<String> others = new ArrayDeque<>(free.clients().values());
    peers.keySet().forEach(name -> endpoints.put(name, others.pop()));
    workspace.atTheEnd(this::endAll);
    endpoints.keySet().forEach(this::start);
  }

  private void start(String name) {
    String peer = "http://" + peers.get(name);
    String client = "http://" + endpoints.get(name);
    List<String> command = new ArrayList<>(GUARD);
    command.addAll(List.of(
        program.toString(),
        "--name=" + name,
        "--data-dir=" + folder.resolve(name),
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--initial-cluster="
            + peers.entrySet().stream()
                .map(one -> one.getKey() + "=http://" + one.getValue())
                .collect(Collectors.joining(",")),
        "--election-timeout=" + timeout.toMillis(),
        "--heartbeat-interval=" + timeout.toMillis() / ProcessProtocol.HEARTBEATS));
    try {
      PrivateFiles.createFolders(folder);
      running.put(
          name, Program.of(command).outputTo(folder.resolve(name + ".log")).start());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public String leader() {
    return Outage.awaitSome(
        "etcd has no leader: see " + folder,
        () -> endpoints.keySet().stream().filter(this::leads).findFirst());
  }

  private boolean leads(String member) {
    return answer(etcd.leads(endpoints.get(member), PATIENCE)).orElse(false);
  }

  @Override
  public long pid(String member) {
    return process(member).pid();
  }

  private ProcessHandle process(String member) {
    return running
        .get(member)
        .descendants()
        .filter(one -> one.info().command().filter(it -> it.endsWith("etcd")).isPresent())
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(member + " of etcd does not run"));
  }

  @Override
  public Runnable killing(String member) {
    ProcessHandle process = process(member);
    return () -> {
      process.destroyForcibly();
      process.onExit().join();
    };
  }

  @Override
  public void restart(String member) {
    Program.kill(running.get(member));
    start(member);
    Outage.awaitSome( // a linearizable read is answered once it has caught up
        member + " of etcd does not come back: see " + folder,
        () -> answer(etcd.get(endpoints.get(member), "key", PATIENCE)));
  }

  /**
   * Creates a client. Like our own, it repeats an interrupted write before it begins the next one.
   */
  @Override
  public Writer writer(int number) {
    Deque<String> targets = new ArrayDeque<>(endpoints.values());
    return write -> {
      String value = "wrote " + write;
      long began = System.nanoTime();
      while (answer(etcd.put(targets.getFirst(), "key " + number, value, PATIENCE))
          .isEmpty()) {
        if (System.nanoTime() - began > Client.DEADLINE.toNanos()) {
          return false;
        }
        targets.add(targets.removeFirst());
      }
      return true;
    };
  }

  /** Talks to the leader, as ours does, so that no member has to forward its writes. */
  @Override
  public Putter putter() {
    String leader = endpoints.get(leader());
    return (key, value) -> etcd.put(leader, key, value, Client.DEADLINE);
  }

  private static <T> Optional<T> answer(CompletableFuture<T> call) {
    return call.handle((result, failure) -> Optional.ofNullable(result)).join();
  }

  private void endAll() {
    running.values().forEach(Program::kill);
  }

  @Override
  public void close() {
    etcd.close();
    endAll();
  }
}
