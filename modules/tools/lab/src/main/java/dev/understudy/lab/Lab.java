package dev.understudy.lab;

import dev.understudy.lab.cli.Complaints;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WindowsArguments;
import dev.understudy.lab.notebooks.OpenNotebooks;
import dev.understudy.lab.notebooks.OpenOptions;
import dev.understudy.launch.internal.LogLine;
import dev.understudy.zoo.Lessons;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The main program. Without a command it opens the notebooks. */
@Command(
    name = "lab",
    customSynopsis = "lab [COMMAND] [--help] [--version]",
    description = """
        High availability to run, break and repair.

        ./lab, ./lab tour    open the notebooks, beginning with a tour of one hour
        ./lab watch          solve the exercises in order: judges whenever you save
        ./lab play           break a live cluster in the browser

        ./lab notebooks 00   open one notebook; likewise ./lab watch 01, ./lab play 1
        ./lab exercises      list the exercises, and how far you are with each
        ./lab hint 01        get a hint; each time a stronger one
        ./lab help COMMAND   explain one command
        ./lab help all       list all commands and exit codes

        For the notebooks: --embedded (no Jupyter), --jupyter, --port P, --no-browser""",
    optionListHeading = "%n./lab help COMMAND explains one. ./lab alone opens the notebooks:%n",
    footer = {
      "%nExit code: 0 holds or done, 1 does not hold, 2 wrong input, 3 unknown (a search",
      "or client gave up) or full heap (node), 70 error of lab, 130 interrupted"
    })
public final class Lab implements Callable<Integer> {
  @Mixin
  private OpenOptions options;

  @Spec
  private CommandSpec spec;

  private final OpenNotebooks open;

  Lab(OpenNotebooks open) {
    this.open = open;
  }

  /** Runs a command and ends the JVM, even if threads of the command are still running. */
  public static void main(String[] given) throws InterruptedException {
    String[] arguments = WindowsArguments.restored(given);
    Logger.getLogger("").setLevel(Level.WARNING); // Vert.x logs every start
    Thread goodbye = new Thread(() -> System.exit(Exit.INTERRUPTED), "goodbye");
    Console console = Console.ofThisProcess(goodbye::start);
    Interruption interruption = Interruption.ofThisProcess(console);
    CommandLine line = new Commands(
            Project.ofThisProcess(), console, interruption, Lessons.scenarios(), System.getenv())
        .line(arguments);
    int status = run(line, console, arguments);
    boolean isAnswered = console.isAnswered();
    goodbye.join(); // if nobody reads the output any more, it ends the process
    interruption.disarm();
    if (!isAnswered) {
      console.tell(
          LogLine.complaint("the answer could not be written completely; is the disk full?"));
    }
    System.exit(isAnswered ? status : Exit.WRONG_INPUT);
  }

  /** Runs a command in this JVM, and returns its exit code. */
  static int run(CommandLine line, Console console, String... arguments) {
    try {
      return line.execute(arguments);
    } catch (Error problem) { // exceptions have been reported by now
      return new Complaints(console).error(problem);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    return open.call(options, List.of());
  }

  @Command(name = "help", description = "Explains a command; ./lab help all lists them.")
  void help(@Parameters(paramLabel = "COMMAND") List<String> names) {
    CommandLine line = spec.commandLine();
    boolean isAll = List.of("all").equals(names);
    if (isAll) {
      spec.usageMessage()
          .sectionKeys(List.of("commandList", "optionListHeading", "optionList", "footer"));
    }
    for (String name : isAll || names == null ? List.<String>of() : names) {
      if (line.getSubcommands().containsKey(name)) {
        line = line.getSubcommands().get(name);
      } else if (!takesWords(line)) {
        throw new UnmatchedArgumentException(line, List.of(name));
      }
    }
    line.usage(line.getOut());
  }

  /** The help of such a command explains its arguments too, as that of "bench modes" does. */
  private boolean takesWords(CommandLine line) {
    return line.getParent() != null
        && line.getSubcommands().isEmpty()
        && !line.getCommandSpec().positionalParameters().isEmpty();
  }

  /** The version in the manifest of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Lab.class.getPackage().getImplementationVersion();
      return new String[] {
        "Understudy " + (version == null ? "from its sources" : version) + ", Java "
            + Runtime.version().feature()
      };
    }
  }
}
