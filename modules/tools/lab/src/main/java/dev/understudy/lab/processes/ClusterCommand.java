package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.FaultMessage;
import dev.understudy.distributed.FaultMessage.Kill;
import dev.understudy.distributed.FaultMessage.Pause;
import dev.understudy.distributed.FaultMessage.Resume;
import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.cli.Choice;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DesignOptions;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import dev.understudy.service.Certificates;
import dev.understudy.service.ClusterOperator;
import dev.understudy.service.Curl;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.OwnNode;
import dev.understudy.service.ProcessProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** A cluster of real processes on this machine. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Runs the members of a cluster as processes on this machine, which can be killed, paused and"
          + " cut off.",
      "",
      "They run in the background until ./lab cluster stop, but end after 12 hours, or when their"
          + " folder is gone. ./lab cluster start also brings back those that were killed."
    },
    footer = {"", "Exit code: 0 done, 1 a member does not do it, 2 wrong usage or input."})
public final class ClusterCommand {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      scope = ScopeType.INHERIT,
      description = "the folder of the cluster")
  private Path data;

  private final Console console;
  private final Consumer<Path> review;

  /** Creates the command; {@code review} may warn about the file of {@code --node}. */
  public ClusterCommand(Console console, Consumer<Path> review) {
    this.console = console;
    this.review = review;
  }

  @Command(
      description =
          "Starts the members, and returns when each can be reached. A cluster that was stopped"
              + " continues with its data. One that runs gets back its missing members.",
      footer = {"", ProcessDesign.HELP})
  int start(
      @Option(names = "--nodes", paramLabel = "N", description = "how many; as stored, or else 3")
          Optional<Integer> nodes,
      @Option(
              names = "--protocol",
              paramLabel = "PROTOCOL",
              description = "raft or replication; as stored, or else raft")
          Optional<String> protocol,
      @Mixin DesignOptions design,
      @Option(
              names = "--timeout",
              paramLabel = "TIME",
              converter = DurationConverter.class,
              description =
                  "the election timeout of raft, a blueprint or your node; as stored, or else 1s")
          Optional<Duration> timeout,
      @Option(
              names = "--node",
              paramLabel = "FILE.java",
              description = "run your own node instead of a protocol, such as that of exercise 12")
          Optional<Path> source) {
    if (source.isPresent() && (protocol.isPresent() || design.choice().isPresent())) {
      String other = design.modeAlone().isPresent() ? "--mode" : "the options of a design";
      throw new WrongInput("--node and " + (protocol.isPresent() ? "--protocol" : other)
          + " both say what runs: give one of them");
    }
    return done(() -> {
      protocol.ifPresent(ProcessProtocol::named);
      Optional<String> runs = ProcessDesign.protocol(data, protocol, design);
      Optional<OwnNode> own = source.map(file -> OwnNode.compile(file, console::tell));
      source.ifPresent(review);
      Optional<String> asked = own.map(OwnNode::protocol).or(() -> runs);
      MissingMembers.in(data)
          .filter(missing -> missing.agreesWith(nodes, asked, timeout))
          .filter(missing -> own.stream().allMatch(node -> node.isSavedIn(data)))
          .ifPresentOrElse(
              missing -> missing.start(console::answer),
              () -> startWhole(local().plan(nodes, asked, timeout), own, timeout.isPresent()));
    });
  }

  private void startWhole(ClusterFolder.Plan plan, Optional<OwnNode> own, boolean hasTimeout) {
    own.ifPresent(node -> {
      node.create(plan.list().timeout()); // fails before anything is written
      node.saveIn(data);
    });
    if (hasTimeout) {
      warnIfUnused(plan.list().protocol());
    }
    local().start(plan);
    console.answer(String.join(", ", plan.list().members().keySet()) + " run "
        + ProcessDesign.nameOf(plan.list().protocol())
        + "; try ./lab client put KEY VALUE --data "
        + Program.quoted(data));
    Curl.put(data, plan.list().members().firstKey()).ifPresent(console::answer);
  }

  /** The connections between the processes use the timeout in any case, so it is not refused. */
  private void warnIfUnused(String protocol) {
    String warning = "lab: --timeout applies only to the connections between the members: ";
    if (OwnNode.runs(protocol) && !OwnNode.in(data).takesTimeout()) {
      console.tell(warning + "to pass it to your node, add a constructor that takes a Duration");
    } else if (ProcessProtocol.modeOf(protocol).isPresent()) {
      console.tell(warning + "replication has no elections");
    } else if (ProcessDesign.choiceIn(protocol).orElse(null) instanceof Choice.Leaderless) {
      console.tell(warning + "active-active has no elections");
    }
  }

  @Command(description = "Adds a member to Raft, and returns when it has caught up and votes.")
  int add(
      @Parameters(
              paramLabel = "NAME[=HOST:PORT]",
              arity = "0..1",
              description = "the next city at a free port unless given")
          Optional<String> member) {
    return done(() -> {
      String[] parts =
          member.or(operator()::learner).orElseGet(local()::nextName).split("=", 2);
      change(
          parts[0] + " is added",
          parts.length == 1 ? it -> it.add(parts[0]) : it -> it.add(parts[0], parts[1]));
    });
  }

  @Command(description = "Removes a member from Raft, and ends its process.")
  int remove(@Parameters(paramLabel = "NAME", description = "which member") String name) {
    return done(() -> change(name + " is removed", it -> it.remove(name)));
  }

  @Command(
      description =
          "Rebuilds a member from the others, in a new folder. A cluster that is stopped is started.")
  int replace(
      @Parameters(
              paramLabel = "NAME[=HOST:PORT]",
              description = "which member, and its new address if it moves")
          String member) {
    String[] parts = member.split("=", 2);
    return done(() -> {
      local().startOthers(parts[0]);
      change(
          parts[0] + " is replaced",
          parts.length == 1 ? it -> it.replace(parts[0]) : it -> it.replace(parts[0], parts[1]));
    });
  }

  @Command(description = "Hands the leadership of Raft to another member.")
  int transfer(
      @Parameters(
              paramLabel = "NAME",
              arity = "0..1",
              description = "the new leader; any follower that is up to date unless given")
          Optional<String> name) {
    return done(() -> {
      String successor = name.orElseGet(operator()::successor);
      operator().transfer(successor);
      console.answer(successor + " leads");
    });
  }

  /** Runs an action that either succeeds or throws, and returns the exit code. */
  private static int done(Runnable action) {
    return Processes.told(() -> {
      action.run();
      return Exit.HOLDS;
    });
  }

  private void change(String what, Consumer<ClusterOperator> change) {
    ClusterOperator operator = operator();
    change.accept(operator);
    List<String> voters = new ArrayList<>(ClusterFile.read(data).members().keySet());
    voters.removeAll(operator.learners());
    console.answer(what + "; the members are " + String.join(", ", voters));
    for (String name : operator.learners()) {
      console.tell(name + " is a learner without a vote: remove it, or finish with ./lab cluster"
          + " add " + name + " --data " + Program.quoted(data));
    }
  }

  private LocalCluster local() {
    return Processes.inBackground(data);
  }

  private ClusterOperator operator() {
    return new ClusterOperator(data, local()::start, console::tell);
  }

  @Command(description = "Shows the role, the version and the cuts of each member.")
  int status(@Option(names = "--json", description = "print one JSON object a line") boolean json) {
    return done(() -> new ClusterStatus(data, console).print(json));
  }

  @Command(description = "Kills the process of a member (SIGKILL).")
  int kill(@Parameters(paramLabel = "NAME", description = "which member") String name) {
    return order(name, RunningMember::kill, new Kill());
  }

  @Command(description = "Pauses the process of a member (SIGSTOP).")
  int pause(@Parameters(paramLabel = "NAME", description = "which member") String name) {
    return order(name, RunningMember::pause, new Pause());
  }

  @Command(description = "Resumes a paused member (SIGCONT).")
  int resume(@Parameters(paramLabel = "NAME", description = "which member") String name) {
    return order(name, RunningMember::resume, new Resume());
  }

  @Command(
      description = "Loses everything that one member sends to another; the way back stays open.")
  int cut(
      @Parameters(paramLabel = "FROM", description = "who sends") String from,
      @Parameters(paramLabel = "TO", description = "the member that receives nothing from it")
          String to) {
    return done(() -> faults().cut(from, to));
  }

  @Command(
      description = "Cuts a member from the others, both ways. Clients and fences still reach it.")
  int isolate(@Parameters(paramLabel = "NAME", description = "which member") String name) {
    return done(() -> faults().isolate(name));
  }

  @Command(description = "Ends every cut.")
  int heal() {
    return done(() -> faults().heal(console::tell));
  }

  @Command(
      description = "Replaces the leader of replication, which elects none itself. In mode sync,"
          + " writes no longer wait for members that are down.")
  int promote() {
    return done(() -> console.answer(operator().promote() + " leads"));
  }

  @Command(
      description = "Ends all members. Their data stay, and the next start continues with them.")
  int stop() {
    return done(() -> local().stop());
  }

  @Command(description = "Makes the certificates that a cluster on several machines needs.")
  int certificates(
      @Parameters(
              paramLabel = "HOST",
              arity = "1..*",
              description = "the name or address of each machine")
          List<String> hosts) {
    return done(() -> {
      Certificates.create(data, hosts);
      console.answer("give " + data.resolve("tls") + " to every member and client, and keep "
          + data.resolve("operator") + " to yourself: it changes the members");
    });
  }

  @Command(description = "Renews the certificates. The members then restart one at a time.")
  int renew(
      @Parameters(paramLabel = "HOST", arity = "0..*", description = "a further name or address")
          List<String> hosts) {
    return done(() -> {
      console.answer(
          Certificates.renew(data, hosts == null ? List.of() : hosts)
              ? "the certificates are valid for " + Certificates.DAYS + " days"
              : "only the operator's certificate is renewed: get tls/tls.crt from your own authority");
      console.answer("give " + data.resolve("tls") + " to every client and then to every member;"
          + " restart one member at a time, and wait until it is ready");
    });
  }

  private int order(String name, Consumer<RunningMember> here, FaultMessage elsewhere) {
    return done(() -> faults().order(name, here, elsewhere));
  }

  private ClusterFaults faults() {
    return new ClusterFaults(data, ClusterFile.read(data));
  }
}
