package dev.understudy.lab.processes;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.service.Classroom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The teacher's command for a class in which every laptop is a member. */
@Command(
    name = "classroom",
    description = "Makes the certificates and a folder to hand out, prints the command for each"
        + " student, and runs your member until Ctrl-C. The same command restarts it.")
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

  private final Console console;
  private final Interruption interruption;

  public ClassroomCommand(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() {
    Classroom room = Processes.told(() -> timeout == null ? Classroom.prepare(data, members) : Classroom.prepare(data, members, timeout));
    console.answer(
        "Give each student a copy of " + room.handout() + ", and one of these commands:");
    for (String student : room.students()) {
      console.answer("  ./lab node " + student + " --data handout --classroom");
    }
    NodeCommand node = new NodeCommand(console, interruption);
    return CommandLine.populateCommand(node, room.teacher(), "--data=" + data).call();
  }
}
