package dev.understudy.drills;

import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Operation;
import dev.understudy.checker.Verdict;
import dev.understudy.checker.internal.Objection;
import dev.understudy.checker.internal.Objections;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.ProcessCluster;
import dev.understudy.distributed.RunningMember.Status;
import dev.understudy.drills.Subject.Writer;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.replication.Operator;
import dev.understudy.service.ClusterOperator;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.OperatorClient;
import dev.understudy.service.ProcessProtocol;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Our own members in a {@link ProcessDrill}. After each failure, the drill checks what clients have
 * seen since the previous one, on separate keys. At the end it reads every key again.
 */
final class DrilledCluster implements Subject {
  private static final int MAX_ORDERS = 6;
  private static final int MAX_READS = 12; // of 10 s each
  private static final int KEYS = 2; // fewer than writers, so that these conflict

  private final ProcessProtocol protocol;
  private final Path data;
  private final ClusterOperator operator;
  private final ClusterFile file;
  private final ProcessCluster processes;
  private final List<String> names;
  private final DistributedCluster.Client here;
  private final Client reader;
  private final List<Client> clients = new ArrayList<>();
  private final SortedMap<String, String> last = new TreeMap<>(); // values, by key
  private final List<Objection> violations = new ArrayList<>();
  private final List<String> repeats = new ArrayList<>();
  private History.Recorder<Command, String> history = new History.Recorder<>(); // guarded by this
  private long calls; // guarded by this
  private long acknowledged; // guarded by this
  private int round = 1;

  /**
   * Starts three members.
   *
   * @param runs the protocol, as in the cluster file
   * @param manager the cluster manager, as in {@link DrilledManager}
   * @param haQuorum 0, or the quorum of Vert.x's own high availability in the same processes
   */
  DrilledCluster(
      Path data, String runs, Duration timeout, Workspace workspace, String manager, int haQuorum) {
    this.data = data;
    protocol = ProcessProtocol.named(runs);
    names = LocalCluster.names(3);
    file = DrilledManager.withMeetingPoints(runs, timeout, names);
    file.write(data);
    processes = new ProcessCluster(
        data, file, name -> DrilledMember.command(data, name, manager, haQuorum));
    operator = new ClusterOperator(data, processes::start, step -> {});
    workspace.atTheEnd(processes::close);
    processes.startAll();
    String client = file.clients().firstKey();
    here = new DistributedCluster.Client(
        client,
        DistributedCluster.join(JoinOptions.client(client, file, protocol.messages())
            .managedBy(DrilledManager.of(manager, file, client))));
    reader = here.next();
    for (int i = 0; i < 4; i++) {
      clients.add(here.next());
    }
  }

  @Override
  public String leader() {
    return Outage.awaitSome(
            "nobody leads",
            () -> names.stream()
                .flatMap(name -> processes.member(name).status().stream())
                .filter(status -> status.role().equals("leader"))
                .max(Comparator.comparingLong(Status::term)))
        .name();
  }

  @Override
  public Runnable killing(String member) {
    return processes.member(member)::kill;
  }

  /** An action that pauses the process of this member. */
  Runnable pausing(String member) {
    return processes.member(member)::pause;
  }

  @Override
  public long pid(String member) {
    return processes.member(member).pid();
  }

  /** The ids of all processes, beginning with this member's. */
  List<Long> processesFrom(String member) {
    return Stream.concat(Stream.of(member), names.stream().filter(name -> !name.equals(member)))
        .map(this::pid)
        .toList();
  }

  List<String> names() {
    return names;
  }

  /** The addresses for Hazelcast in this process, as in {@link DrilledManager#meeting}. */
  List<String> meeting() {
    return DrilledManager.meeting(file, here.name());
  }

  /** A member that does not lead. */
  String follower() {
    String leader = leader();
    return names.stream().filter(name -> !name.equals(leader)).findFirst().orElseThrow();
  }

  /** If the protocol has no election, an operator promotes another leader immediately. */
  @Override
  public void replaceLeader() {
    if (protocol == ProcessProtocol.REPLICATION) {
      Operator promoter = here.cluster().join(here.newName(), new Operator());
      here.cluster().await(promoter.promoteAfter(Duration.ZERO));
    }
  }

  @Override
  public void restart(String member) {
    start(member);
    judge();
  }

  /** Starts a member, and waits until it has caught up. */
  void start(String member) {
    processes.start(member);
    Outage.awaitSome(
        member + " does not catch up",
        () -> Optional.of(member).filter(name -> OperatorClient.isReady(data, name)));
  }

  /** Repeats an order that has stalled, as it may on a loaded machine, and notes each repeat. */
  static void order(String name, Runnable order, List<String> repeats) {
    for (int attempt = 1; ; attempt++) {
      try {
        order.run();
        return;
      } catch (IllegalStateException failed) {
        if (attempt == MAX_ORDERS || !(failed.getCause() instanceof TimeoutException)) {
          throw failed;
        }
        repeats.add(name + ": " + failed.getMessage());
      }
    }
  }

  /** Kills the leader, deletes its folder, and repairs the cluster as an operator would. */
  void wipeAndReplaceLeader() {
    String victim = leader();
    killing(victim).run();
    TemporaryFiles.delete(folder(victim));
    order("replace " + victim, () -> operator.replace(victim), repeats);
    if (protocol == ProcessProtocol.RAFT) { // so that the next reads come from the new folder
      order("transfer to " + victim, () -> operator.transfer(victim), repeats);
    }
  }

  /** Restarts one member after the other. A leader of Raft hands over first. */
  void restartInTurn() {
    for (String member : names) {
      boolean leads = leader().equals(member);
      if (leads && protocol == ProcessProtocol.RAFT) {
        order("transfer from " + member, () -> operator.transfer(follower()), repeats);
      }
      killing(member).run();
      if (leads) {
        replaceLeader();
      }
      start(member);
    }
  }

  Path folder(String member) {
    return data.resolve(member);
  }

  /** A client whose operations are not judged. */
  Client newClient() {
    return here.next();
  }

  @Override
  public EtcdComparison.Putter putter() {
    Client client = newClient();
    return (key, value) -> client
        .put(key, value)
        .compose(outcome ->
            outcome.isOk() ? Future.succeededFuture() : Future.failedFuture(outcome.toString()))
        .toCompletionStage();
  }

  /** Resumes a paused member, and returns how long it took until it followed the new leader. */
  Duration resume(String member) {
    long began = System.nanoTime();
    processes.member(member).resume();
    Outage.awaitSome(
        member + " does not follow again",
        () -> processes.member(member).status().filter(now -> now.role().equals("follower")));
    Duration taken = Duration.ofNanos(System.nanoTime() - began);
    judge();
    return taken;
  }

  @Override
  public Writer writer(int number) {
    String key = "round " + round + " key " + number % KEYS;
    return write -> write(clients.get(number), key, number + " wrote " + write);
  }

  private boolean write(Client client, String key, String value) {
    return call(client, new Command.Put(key, value)).isOk();
  }

  /** Executes an operation, and records what its client saw. */
  private Outcome<String> call(Client client, Command command) {
    int index;
    Operation<Command, String> operation;
    synchronized (this) {
      operation = new Operation<>(
          client.self(), ++calls, command, Outcome.unknown("no answer"), Duration.ZERO, null);
      index = history.begin(operation);
    }
    Outcome<String> outcome =
        client.execute(command).toCompletionStage().toCompletableFuture().join();
    synchronized (this) {
      acknowledged += outcome.isOk() && !command.isReadOnly() ? 1 : 0;
      history.end(
          index,
          new Operation<>(
              operation.client(),
              operation.number(),
              command,
              outcome,
              Duration.ZERO,
              Duration.ZERO));
    }
    return outcome;
  }

  /**
   * Checks everything that clients have seen since the last check, and the current values of the
   * keys.
   */
  void judge() {
    for (int i = 0; i < KEYS; i++) {
      String key = "round " + round + " key " + i;
      last.put(key, read(key));
    }
    round++;
    Verdict verdict = Linearizability.check(history.history());
    if (!(verdict instanceof Verdict.Linearizable)) {
      violations.add(Objection.of(verdict));
    }
    history = new History.Recorder<>();
  }

  private String read(String key) {
    for (int attempt = 1; ; attempt++) {
      Outcome<String> outcome = call(reader, new Command.Get(key));
      if (outcome instanceof Outcome.Ok<String> ok) {
        return ok.value();
      } else if (attempt == MAX_READS || outcome.cause() != Cause.TIMEOUT) {
        throw new IllegalStateException("nobody answers a read: " + outcome);
      }
      repeats.add("read of " + key + ": " + outcome);
    }
  }

  /** Reads all keys again, and notes each one that has changed since it was judged. */
  void judgeAllKeys() {
    last.forEach((key, value) -> {
      String now = read(key);
      if (!Objects.equals(now, value)) {
        violations.add(Objection.broken(
            key + " was '" + value + "' and is '" + now + "' after later failures"));
      }
    });
  }

  /** The acknowledged writes, the broken promises and the repeats so far. */
  synchronized ProcessDrill.Report findings() {
    return new ProcessDrill.Report(List.of(), acknowledged, new Objections(violations), repeats);
  }

  @Override
  public void close() {
    here.close();
    processes.close();
  }
}
