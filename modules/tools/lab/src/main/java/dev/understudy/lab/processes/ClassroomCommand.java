package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DesignOptions;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.launch.Program;
import dev.understudy.service.Classroom;
import dev.understudy.service.LocalCluster;
import dev.understudy.service.ProcessProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The teacher's command for a class in which every laptop is a member. */
@Command(
    name = "classroom",
    description = "Makes the certificates and a folder to hand out, prints the command for each"
        + " student, and runs your member until Ctrl-C. The same command restarts it.",
    footer = {"", ProcessDesign.HELP})
public final class ClassroomCommand implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      split = ",",
      paramLabel = "NAME=HOST",
      description = "each laptop, yours first; at port 7001 unless you give HOST:PORT")
  private List<String> members;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      description = "a new folder for each class")
  private Path data;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "the election timeout of all members; as stored, or else 1s")
  private Duration timeout;

  @Mixin
  private final DesignOptions design = new DesignOptions();

  private final Console console;
  private final Interruption interruption;

  public ClassroomCommand(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() {
    Classroom room = Processes.told(this::prepare);
    console.answer(
        "Give each student a copy of " + room.handout() + ", and one of these commands:");
    for (String student : room.students()) {
      console.answer("  ./lab node " + student + " --data handout --classroom");
    }
    return Processes.told(() -> runWithFences(room.teacher()));
  }

  private Classroom prepare() {
    Optional<ClusterFile> stored = ClusterFile.last(data);
    String protocol = ProcessDesign.protocol(data, Optional.empty(), design)
        .or(() -> stored.map(ClusterFile::protocol))
        .orElse(ProcessProtocol.RAFT.word());
    ProcessDesign.checkFitsSeveralMachines(protocol);
    Duration usual = stored.map(ClusterFile::timeout).orElse(LocalCluster.TIMEOUT);
    return Classroom.prepare(data, members, Objects.requireNonNullElse(timeout, usual), protocol);
  }

  /** The fences run in the background, so that a failover can follow if the teacher's member is killed. */
  private int runWithFences(String teacher) {
    ClusterFile list = ClusterFile.last(data).orElseThrow();
    if (!list.attached().isEmpty() && !ClusterFile.existsIn(data)) {
      list.write(data); // after cluster stop
    }
    for (String name : list.attached()) {
      if (RunningMember.find(data, name).isEmpty()) {
        Processes.inBackground(data).start(name);
      }
      console.tell(
          name + " runs on this machine until ./lab cluster stop --data " + Program.quoted(data));
    }
    NodeCommand node = new NodeCommand(console, interruption);
    return CommandLine.populateCommand(node, teacher, "--data=" + data).call();
  }
}
