package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.OtherManagers;
import dev.understudy.distributed.ProcessCluster;
import dev.understudy.drills.DrilledManager;
import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DesignOptions;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.PathConverter;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.internal.LogLine;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.ProcessProtocol;
import dev.understudy.service.StoreMember;
import dev.understudy.service.internal.BlueprintProtocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one member of a cluster of processes in the foreground. */
@Command(
    name = "node",
    mixinStandardHelpOptions = true,
    description = {
      "Runs one member of a cluster until Ctrl-C: to restart a killed one, or to start each by"
          + " hand.",
      "",
      "Without --members the member joins the cluster that runs in the folder. On several machines"
          + " each gets the same --members; any address but 127.0.0.1 needs mutual TLS, with tls.crt,"
          + " tls.key and ca.crt in DIR/tls.",
      "",
      ProcessDesign.HELP
    },
    footer = {
      "",
      "Exit code: 0 it was told to end, 1 it cannot go on, 2 refused, 3 its heap is full, 130 interrupted."
    })
public final class NodeCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "NAME", description = "which member")
  private String name;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      description = "the folder of the cluster; the member's data are in DIR/NAME")
  private Path data;

  @Option(
      names = "--members",
      paramLabel = "NAME=HOST:PORT",
      split = ",",
      description = "all members, the same list for each of them")
  private Map<String, String> members;

  @Option(
      names = "--clients",
      paramLabel = "NAME=HOST:PORT",
      split = ",",
      description = "with --members: the addresses for clients")
  private Map<String, String> clients = Map.of();

  @Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description = "with --members: raft or replication; as stored, or else raft")
  private String protocol;

  @Mixin
  private final DesignOptions design = new DesignOptions();

  @Option(
      names = "--bind",
      paramLabel = "HOST",
      description = "where to listen, if not at the host of the list")
  private String bind;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "where to answer HTTP, 0 for a free port; its own port + 1000 unless given")
  private Integer httpPort;

  @Option(
      names = "--classroom",
      description =
          "let the clients of the list cut, pause and kill this member, as a teacher does")
  private boolean classroom;

  @Option(names = "--child", hidden = true, description = "ends with the process that started it")
  private boolean child;

  @Option(
      names = "--for",
      hidden = true,
      converter = DurationConverter.class,
      description = "ends after this time")
  private Duration lifetime;

  @Option(
      names = "--manager",
      hidden = true,
      defaultValue = DrilledManager.FIXED,
      description = "finds the other processes")
  private String manager;

  @Option(
      names = "--vertx-ha",
      hidden = true,
      description = "also runs Vert.x with its own high availability, and this quorum")
  private Integer quorum;

  private final Console console;
  private final Interruption interruption;

  public NodeCommand(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
  }

  /** Runs a member as a child of another process, without loading the other commands. */
  public static void main(String[] arguments) {
    Logger.getLogger("").setLevel(Level.WARNING);
    Console console = Console.ofThisProcess(() -> {});
    Interruption interruption = Interruption.ofThisProcess(console);
    Complaints complaints = new Complaints(console);
    int status = new CommandLine(new NodeCommand(console, interruption))
        .registerConverter(Path.class, new PathConverter())
        .setParameterExceptionHandler(complaints)
        .setExecutionExceptionHandler(complaints)
        .execute(arguments);
    interruption.disarm();
    System.exit(status);
  }

  @Override
  public Integer call() {
    return Processes.told(this::run);
  }

  private int run() {
    ClusterFile cluster = list();
    if (!cluster.isLocal()) {
      ProcessDesign.checkFitsSeveralMachines(cluster.protocol());
    }
    Optional<BlueprintProcess> part = ProcessDesign.choiceIn(cluster.protocol())
        .map(choice -> new BlueprintProcess(choice, data, name, cluster, this::log));
    JoinOptions options = part.map(BlueprintProcess::options)
        .orElseGet(() -> StoreMember.options(data, name, cluster))
        .boundTo(Optional.ofNullable(bind))
        .managedBy(DrilledManager.of(manager, cluster, name));
    StoreMember store = new StoreMember(data, options);
    Optional.ofNullable(httpPort).ifPresent(store.http()::at);
    MemberProcess member = members == null && (cluster.isLocal() || ClusterFile.existsIn(data))
        ? store.process()
        : store.process().bringingItsList();
    if (quorum != null) {
      OtherManagers.load().joinHa(DrilledManager.meeting(cluster, name), quorum);
    }
    String inTerm = part.isPresent() ? " in epoch " : " in term ";
    member.telling(status -> log("is " + status.role() + inTerm + status.term()));
    if (classroom) {
      member.obeyingClients();
    }
    if (child) {
      member.endingWith(System.in);
    }
    if (lifetime != null) {
      member.endingAfter(lifetime);
    }
    Interruption.Duty duty = interruption.duty(() -> member.end("it was interrupted"));
    healIfFirst(cluster);
    Runnable onReady = () -> announce(cluster, store.http().url());
    String end = part.isPresent() ? part.get().run(store, onReady) : store.run(onReady);
    duty.done();
    console.tell(LogLine.end(name, end));
    return Exit.of(!member.hasFailed());
  }

  /** If all members are here and none runs, this start is that of the cluster, which ends its cuts. */
  private void healIfFirst(ClusterFile cluster) {
    ClusterFolder folder = new ClusterFolder(data);
    Set<String> names = cluster.members().keySet();
    if (names.stream().map(data::resolve).allMatch(Files::exists) && !folder.isInUse(cluster)) {
      names.forEach(folder::heal);
    }
  }

  private void announce(ClusterFile cluster, String url) {
    console.answer(
        ProcessCluster.READY + ": " + name + " runs " + ProcessDesign.nameOf(cluster.protocol())
            + " at " + cluster.members().get(name) + ", and answers at " + url);
    for (String other : new ClusterFolder(data).cutsOf(name)) {
      log("still has its cut to " + other + ": ./lab cluster heal ends it");
    }
    if (members != null && !cluster.attached().contains(name)) {
      for (String other : cluster.attached()) {
        console.tell("this design also needs ./lab node " + other + " at "
            + cluster.members().get(other));
      }
    }
  }

  private void log(String text) {
    console.tell(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + name + " " + text);
  }

  private ClusterFile list() {
    String runs = ProcessDesign.protocol(data, Optional.ofNullable(protocol), design)
        .or(() -> ClusterFile.last(data).map(ClusterFile::protocol))
        .orElse(ProcessProtocol.RAFT.word());
    if (members != null) {
      Duration timeout =
          ClusterFile.last(data).map(ClusterFile::timeout).orElse(LocalCluster.TIMEOUT);
      ClusterFile given =
          new ClusterFile(runs, timeout, new TreeMap<>(members), new TreeMap<>(clients));
      SortedMap<String, String> all =
          BlueprintProtocol.withAttached(runs, members, given.members().firstKey());
      return new ClusterFolder(data)
          .reconcile(new ClusterFile(runs, timeout, all, given.clients()));
    }
    if (!clients.isEmpty()) {
      console.tell(
          LogLine.complaint("--clients has no effect without --members: the stored list is used"));
    }
    ClusterFile stored = ClusterFile.last(data)
        .filter(last -> !last.isLocal()) // cluster start cannot bring it back after a stop
        .map(new ClusterFolder(data)::reconcile)
        .orElseGet(() -> ClusterFile.read(data));
    if (!runs.equals(stored.protocol())) {
      throw new WrongInput("the cluster in " + data + " runs "
          + BlueprintProtocol.inWords(stored.protocol()) + ": leave out --protocol " + runs);
    }
    return stored;
  }
}
