package dev.understudy.lab;

import dev.understudy.cluster.Scenario;
import dev.understudy.lab.blueprint.BlueprintCommand;
import dev.understudy.lab.cli.AsTyped;
import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.PathConverter;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.drill.DetectorsCommand;
import dev.understudy.lab.drill.DrillCommand;
import dev.understudy.lab.drill.FencesCommand;
import dev.understudy.lab.drill.ReviewCommand;
import dev.understudy.lab.drill.StandbyCommand;
import dev.understudy.lab.drill.SystemsCommand;
import dev.understudy.lab.exercises.ExerciseDesk;
import dev.understudy.lab.exercises.ExercisesCommand;
import dev.understudy.lab.notebooks.ExamCommand;
import dev.understudy.lab.notebooks.JshellCommand;
import dev.understudy.lab.notebooks.KernelspecCommand;
import dev.understudy.lab.notebooks.NotebooksCommand;
import dev.understudy.lab.notebooks.OpenNotebooks;
import dev.understudy.lab.notebooks.SiteCommand;
import dev.understudy.lab.processes.ClassroomCommand;
import dev.understudy.lab.processes.ClientCommand;
import dev.understudy.lab.processes.ClusterCommand;
import dev.understudy.lab.processes.JournalCommand;
import dev.understudy.lab.processes.NodeCommand;
import dev.understudy.lab.processes.OwnStoreTour;
import dev.understudy.lab.runs.CheckHistoryCommand;
import dev.understudy.lab.runs.ExploreCommand;
import dev.understudy.lab.runs.FaultsCommand;
import dev.understudy.lab.runs.GuardCommand;
import dev.understudy.lab.runs.IncidentCommand;
import dev.understudy.lab.runs.PlayCommand;
import dev.understudy.lab.runs.ReplayCommand;
import dev.understudy.lab.runs.SimCommand;
import dev.understudy.lab.runs.SoakCommand;
import dev.understudy.lab.runs.ViewCommand;
import dev.understudy.lab.runs.ZooCommand;
import dev.understudy.lab.store.BackupCommand;
import dev.understudy.lab.store.StoreCommand;
import dev.understudy.museum.Incident;
import dev.understudy.zoo.Lessons;
import dev.understudy.zoo.guard.VirtualRuns;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** All commands, in the groups of {@code lab help all}. A new command gets one entry here. */
record Commands(
    Project project,
    Console console,
    Interruption interruption,
    List<Scenario> scenarios,
    Map<String, String> environment) {
  private record Entry(String name, String summary, Supplier<Object> command) {}

  private record Group(String name, List<Entry> entries) {}

  private List<Entry> toLearn() {
    return List.of(
        new Entry("tour", "open the tour of one hour", () -> new TourCommand(open())),
        new Entry(
            "notebooks",
            "open, run or check the notebooks",
            () -> new NotebooksCommand(project, console, interruption, open())),
        new Entry("exercises", "solve exercises, get hints, grade a class", this::exercises),
        new Entry("watch", "short for exercises watch", () -> ofExercises("watch")),
        new Entry("hint", "short for exercises hint", () -> ofExercises("hint")),
        new Entry("jshell", "try the library in the JDK's shell", () -> new JshellCommand(project)),
        new Entry(
            "sim",
            "play a scenario in virtual or real time",
            () -> new SimCommand(console, scenarios)),
        new Entry(
            "view",
            "step through a run on a page",
            () -> new ViewCommand(project, console, scenarios)),
        new Entry(
            "incident",
            "replay a real failure, then its repair",
            () -> new IncidentCommand(console, Incident.all())),
        new Entry(
            "text",
            "edit one text on several replicas",
            () -> new TextCommand(console, interruption)));
  }

  private List<Entry> toBreak() {
    return List.of(
        new Entry(
            "play",
            "break a live cluster in the browser",
            () -> new PlayCommand(project, console, interruption, desk()::usableParts)),
        new Entry(
            "explore",
            "try every order of events in a small cluster",
            () -> new ExploreCommand(console, interruption, Lessons.searches())),
        new Entry(
            "soak",
            "run random faults, and keep what fails",
            () -> new SoakCommand(project, console, interruption, Lessons.subjects(), scenarios)),
        new Entry(
            "replay",
            "repeat a saved schedule of faults",
            () -> new ReplayCommand(console, Lessons::subject)),
        new Entry(
            "zoo",
            "catch protocols that lack one rule",
            () -> new ZooCommand(console, interruption, Lessons.twins())),
        new Entry(
            "check-history",
            "check that a history is linearizable",
            () -> new CheckHistoryCommand(console)));
  }

  private List<Entry> toMeasure() {
    return List.of(
        new Entry(
            "blueprint",
            "combine the concepts, and compare designs",
            () -> new BlueprintCommand(console)),
        new Entry("bench", "run the benchmarks", () -> new BenchCommand(desk())),
        new Entry(
            "drill", "RPO and RTO of a failover", () -> new DrillCommand(console, interruption)),
        new Entry(
            "standby",
            "hot, warm and cold standbys, and regions",
            () -> StandbyCommand.over(console, interruption)),
        new Entry(
            "detectors",
            "detection time against false alarms",
            () -> new DetectorsCommand(console, interruption)),
        new Entry(
            "fences",
            "which fence stops an old leader",
            () -> new FencesCommand(console, interruption)),
        new Entry(
            "systems",
            "failovers of real systems in miniature",
            () -> new SystemsCommand(console, interruption)),
        new Entry(
            "review", "what failures cost in your own design", () -> new ReviewCommand(console)),
        new Entry("crdt", "merge a recorded editing history", () -> CrdtCommand.over(console)));
  }

  private List<Entry> toRun() {
    return List.of(
        new Entry(
            "cluster",
            "start, change and break a cluster of processes",
            () -> new ClusterCommand(console, desk()::warnOfFoundation)),
        new Entry(
            "node",
            "run one member in the foreground",
            () -> new NodeCommand(console, interruption)),
        new Entry("client", "read and write in such a cluster", () -> new ClientCommand(console)),
        new Entry("journal", "print a member's journal as text", () -> new JournalCommand(console)),
        new Entry(
            "store",
            "keep data in a store on this disk",
            () -> StoreCommand.over(console, interruption)),
        new Entry(
            "backup",
            "back up, verify and restore",
            () -> BackupCommand.over(project, console, interruption)),
        new Entry(
            "metrics",
            "run replicas with metrics for Prometheus",
            () -> new MetricsCommand(console, interruption)));
  }

  private List<Entry> toTeach() {
    return List.of(
        new Entry(
            "classroom",
            "make one cluster of the laptops of a class",
            () -> new ClassroomCommand(console, interruption)),
        new Entry(
            "site",
            "write the course as web pages",
            () -> new SiteCommand(project, console, interruption)),
        new Entry(
            "exam",
            "write an exam paper for each student",
            () -> new ExamCommand(project, console, interruption)),
        new Entry(
            "kernelspec", "install our Java kernel, or set up IJava or JJava", this::kernelspec));
  }

  /** No student or teacher needs these, so the overview leaves them out. */
  private List<Entry> toMaintain() {
    return List.of(
        new Entry(
            "guard",
            "check that a seed always gives the same run",
            () -> new GuardCommand(console, interruption, VirtualRuns.of(scenarios), environment)),
        new Entry(
            "faults",
            "list which faults are tested where",
            () -> new FaultsCommand(console, Lessons::faults)),
        new Entry(
            "class-archive", "make all commands start sooner", () -> new ClassArchive(project)));
  }

  private List<Group> groups() {
    return List.of(
        new Group("learn", toLearn()),
        new Group("break", toBreak()),
        new Group("measure", toMeasure()),
        new Group("run", toRun()),
        new Group("teach", toTeach()));
  }

  /**
   * Creates the command line. If the first argument names a command, the others are not created,
   * which shortens the start by a third. Options alone and the first help need none.
   */
  CommandLine line(String... arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    Stream<Entry> listed = groups().stream().flatMap(group -> group.entries().stream());
    List<Entry> all = Stream.concat(listed, toMaintain().stream()).toList();
    List<Entry> asked = all.stream().filter(entry -> entry.name().equals(first)).toList();
    CommandLine line = new CommandLine(new Lab(open()));
    boolean needsNone = List.of(arguments).equals(List.of("help"))
        || Stream.of(arguments).allMatch(word -> word.startsWith("-"));
    for (Entry entry : asked.isEmpty() && !needsNone ? all : asked) {
      line.addSubcommand(entry.name(), entry.command().get());
    }
    addHelp(line);
    UsageMessageSpec usage = line.getCommandSpec().usageMessage();
    usage.sectionKeys(List.of("synopsisHeading", "synopsis", "description"));
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> overview());
    Complaints complaints = new Complaints(console);
    return AsTyped.arguments(line)
        .registerConverter(Path.class, new PathConverter())
        .setOut(Console.helpTo(console.out()))
        .setErr(Console.helpTo(console.err()))
        .setParameterExceptionHandler(complaints)
        .setExecutionExceptionHandler(complaints);
  }

  private static void addHelp(CommandLine line) {
    CommandSpec command = line.getCommandSpec().versionProvider(new Lab.Version());
    if (command.findOption("--help") == null) {
      // With the standard mixin, picocli would skip the first parameters of a command that is a
      // method.
      command.addOption(OptionSpec.builder("-h", "--help")
          .usageHelp(true)
          .description("Show this help message and exit.")
          .build());
      command.addOption(OptionSpec.builder("-V", "--version")
          .versionHelp(true)
          .description("Print version information and exit.")
          .build());
    }
    line.getSubcommands().values().forEach(Commands::addHelp);
  }

  private String overview() {
    StringBuilder text = new StringBuilder();
    for (Group group : groups()) {
      String heading = group.name() + ":";
      for (Entry entry : group.entries()) {
        text.append("%-11s%-15s%s%n".formatted(heading, entry.name(), entry.summary()));
        heading = "";
      }
    }
    return text.toString();
  }

  private ExerciseDesk desk() {
    return new ExerciseDesk(project, console, interruption, environment);
  }

  private CommandLine exercises() {
    return ExercisesCommand.over(
        desk(), (source, data) -> new OwnStoreTour(console, data).run(source));
  }

  private Object ofExercises(String name) {
    return exercises().getSubcommands().get(name).getCommand();
  }

  private OpenNotebooks open() {
    return new OpenNotebooks(project, console, interruption);
  }

  private CommandLine kernelspec() {
    KernelspecCommand kernelspec = new KernelspecCommand(project, console);
    return new CommandLine(kernelspec).addSubcommand(new KernelspecCommand.Install(kernelspec));
  }
}
