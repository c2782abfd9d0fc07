package dev.understudy.lab.cli;

import dev.understudy.coach.ExerciseException;
import dev.understudy.http.Accounts.UnknownAccountException;
import dev.understudy.launch.internal.LogLine;
import dev.understudy.notebook.NotebookException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints wrong usage and wrong input as one line each. Only an error of the program itself has a
 * stack trace.
 */
public final class Complaints implements IParameterExceptionHandler, IExecutionExceptionHandler {
  private final Console console;

  public Complaints(Console console) {
    this.console = console;
  }

  @Override
  public int handleParseException(ParameterException problem, String[] arguments) {
    String line = problem instanceof UnmatchedArgumentException unmatched
        ? unknown(unmatched)
        : problem.getMessage();
    if (line.startsWith("Expected parameter for positional")) {
      line += ": give the options first, and write -- before a text that looks like one";
    }
    String command = problem.getCommandLine().getCommandSpec().qualifiedName();
    return complain(
        line + " (see ./" + command + (command.equals("lab") ? " help all)" : " --help)"));
  }

  @Override
  public int handleExecutionException(Exception problem, CommandLine command, ParseResult parsed)
      throws Exception {
    Optional<RuntimeException> known = KnownFailures.of(problem);
    if (known.isPresent()) {
      complain(known.get().getMessage());
      return known.get() instanceof WrongInput ? Exit.WRONG_INPUT : Exit.DOES_NOT_HOLD;
    }
    if (problem instanceof NoVerdict) {
      complain(Judgement.UNKNOWN.line(problem.getMessage()));
      return Exit.UNKNOWN;
    }
    if (problem instanceof NotebookException
        || problem instanceof ExerciseException
        || problem instanceof UnknownAccountException) {
      return complain(problem.getMessage());
    }
    if (problem instanceof InterruptedException) {
      return Exit.INTERRUPTED;
    }
    return error(problem);
  }

  /**
   * Prints an error of this program, or a hint if Java has run out of memory, and returns the exit
   * code.
   */
  public int error(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError) {
        return complain("this needs more memory than the "
            + (Runtime.getRuntime().maxMemory() >> 20)
            + " MiB that Java has; give it less to do, or more by JAVA_TOOL_OPTIONS=-Xmx8g");
      }
    }
    problem.printStackTrace(console.err());
    complain("this is an error of lab itself: it says nothing about any promise");
    return Exit.ERROR;
  }

  private int complain(String line) {
    console.tell(LogLine.complaint(
        line.strip().replaceAll("\\s*\\R\\s*", " ").replaceAll("\\p{Cntrl}", "?")));
    return Exit.WRONG_INPUT;
  }

  private static String unknown(UnmatchedArgumentException problem) {
    String typed = problem.getUnmatched().get(0);
    CommandLine command = problem.getCommandLine();
    Set<String> commands = command.getSubcommands().keySet();
    if (typed.startsWith("-")) {
      return "there is no option " + typed
          + NearMisses.of(typed, command.getCommandSpec().optionsMap().keySet());
    } else if (commands.isEmpty()) {
      return "one argument too many: " + typed;
    }
    String meant = lackingWord(command, typed)
        .map(start -> "./" + start + " " + String.join(" ", problem.getUnmatched()))
        .collect(Collectors.joining(" or "));
    List<String> names =
        Stream.concat(commands.stream(), Stream.of("--help", "--version")).toList();
    return "there is no command " + typed
        + (meant.isEmpty() ? NearMisses.of(typed, names) : "; did you mean " + meant + "?");
  }

  /** The commands that the user may have left out before this word, as in "run 01" or "01". */
  private static Stream<String> lackingWord(CommandLine command, String typed) {
    boolean isNumber = typed.matches("\\p{Alpha}?\\d+b?");
    return command.getSubcommands().values().stream()
        .filter(sub -> isNumber
            ? sub.getCommandName().matches("notebooks|run|watch")
            : sub.getSubcommands().containsKey(typed))
        .map(sub -> sub.getCommandSpec().qualifiedName());
  }
}
