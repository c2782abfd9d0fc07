package dev.understudy.notebook;

import dev.understudy.launch.internal.QuizReply;
import dev.understudy.notebook.internal.trials.Answers;
import dev.understudy.notebook.internal.trials.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Finds problems that make a notebook depend on a particular kernel, a machine, or the order in
 * which its cells were run.
 */
public final class NotebookLint {
  /**
   * The longest line of code, in characters: a longer one is cut off in print and on a projector.
   */
  private static final int MOST_CHARACTERS = 100;

  private static final Pattern MAGIC = Pattern.compile("(?m)^\\s*(?!%jars\\s)%{1,2}\\w+");
  private static final Pattern KERNEL_FUNCTION =
      Pattern.compile("(?<![.\\w])(render|updateDisplay)\\s*\\(");
  private static final Pattern ABSOLUTE_PATH = Pattern.compile(
      "(?<![\\w.:/])(/(home|Users|root|tmp|var|opt|mnt|usr|work)/[^\\s\"')]*|[A-Za-z]:\\\\\\\\?[^\\s\"')]*)");
  private static final Pattern RECORD = Pattern.compile("\\brecord\\s+(\\w+)\\s*(<[^(]*>\\s*)?\\(");
  private static final Pattern COMMENT_OR_STRING = Pattern.compile(
      "'\\\\?.'|//[^\\n]*|(?s:/\\*.*?\\*/)|(?s:\"\"\".*?\"\"\")|\"(?:\\\\.|[^\"\\\\\\n])*\"");
  private static final Pattern PROMPT = Pattern.compile("\\*\\*((?:Try it|Question) \\d+)");

  private final Path path;
  private final List<LintProblem> problems = new ArrayList<>();

  private NotebookLint(Path path) {
    this.path = path;
  }

  /** All problems of a file, in the order of its cells; empty if there are none. */
  public static List<LintProblem> check(Path path) {
    NotebookLint lint = new NotebookLint(path);
    try {
      Notebook notebook = Notebook.read(path);
      lint.checkKernel(notebook.metadata().path("kernelspec"));
      lint.checkIds(notebook.cells());
      lint.checkCode(notebook.codeCells());
      lint.checkPredictions(notebook.codeCells());
      lint.checkTrials(notebook);
    } catch (NotebookException problem) {
      lint.report(0, problem.getMessage(), "give a notebook in nbformat 4.5");
    }
    return List.copyOf(lint.problems);
  }

  private void checkKernel(JsonNode kernelspec) {
    Map<String, String> plain = Map.of("name", "java", "display_name", "Java", "language", "java");
    plain.keySet().stream().sorted().forEach(field -> {
      String found = kernelspec.path(field).asString("");
      if (!found.equals(plain.get(field))) {
        report(
            0,
            "metadata.kernelspec." + field + " is \"" + found + "\"",
            "write \"" + plain.get(field) + "\", which every Java kernel answers to");
      }
    });
  }

  private void checkIds(List<NotebookCell> cells) {
    Set<String> seen = new HashSet<>();
    for (NotebookCell cell : cells) {
      if (!cell.id().matches("[A-Za-z0-9_-]{1,64}")) {
        report(
            cell.number(),
            "the id \"" + cell.id() + "\" is not 1 to 64 letters, digits, - or _",
            "give it a valid id");
      } else if (!seen.add(cell.id())) {
        report(
            cell.number(),
            "the id \"" + cell.id() + "\" is there twice",
            "give each cell an id of its own");
      }
    }
  }

  private void checkCode(List<NotebookCell> cells) {
    Map<String, Integer> records = new HashMap<>();
    for (NotebookCell cell : cells) {
      String code = COMMENT_OR_STRING.matcher(cell.source()).replaceAll("\"\"");
      find(MAGIC, cell.source(), cell, "a magic of one kernel", "write it in plain Java");
      find(
          KERNEL_FUNCTION,
          code,
          cell,
          "a function of one kernel",
          "end the cell with the value to show");
      find(
          ABSOLUTE_PATH,
          cell.source(),
          cell,
          "an absolute path",
          "use one that is relative to the project");
      checkLines(cell);
      Matcher record = RECORD.matcher(topLevel(code));
      while (record.find()) {
        Integer before = records.putIfAbsent(record.group(1), cell.number());
        if (before != null && before != cell.number() && !cell.hasTag(NotebookCell.REDECLARES)) {
          report(
              cell.number(),
              "the record " + record.group(1) + " is declared in cell " + before + " too",
              "declare it once, or tag the cell " + NotebookCell.REDECLARES
                  + ": values of the first are not values of the second");
        }
      }
      if (Answers.isQuestion(cell.source()) && !isUnanswered(cell)) {
        report(
            cell.number(),
            "a question that is not shipped unanswered",
            "put a placeholder before " + Answers.MARK + ", for which it says \""
                + QuizReply.unanswered() + "\"");
      }
      if (cell.executionCount() == 0) {
        report(cell.number(), "was never executed", "let the runner write the outputs");
      } else if (cell.executionCount() != cell.number()) {
        report(cell.number(), "was not executed in its order", "let the runner write the outputs");
      }
    }
  }

  private void checkPredictions(List<NotebookCell> cells) {
    for (NotebookCell cell : cells) {
      if (cell.answersPrediction() && !cell.hidesOutputs()) {
        report(
            cell.number(),
            "shows the answer to a prediction before it has run",
            "let the runner write the outputs, which hides them");
      }
    }
  }

  /** The code outside of all braces. */
  private static String topLevel(String code) {
    String outer = code.replaceAll("\\{[^{}]*}", " ");
    return outer.equals(code) ? code : topLevel(outer);
  }

  private void checkTrials(Notebook notebook) {
    Path file = TrialFile.of(notebook);
    if (!Files.exists(file)) {
      return;
    }
    List<Trial> trials;
    try {
      trials = TrialFile.read(file, notebook);
    } catch (NotebookException malformed) {
      report(0, malformed.getMessage(), "correct that file");
      return;
    }
    trials.stream()
        .filter(trial -> !trial.expectsOutput())
        .forEach(trial ->
            report(0, "\"" + trial.title() + "\" expects nothing", "add a line shows TEXT"));
    notebook.cells().stream()
        .flatMap(cell -> PROMPT.matcher(cell.source()).results())
        .map(found -> found.group(1))
        .filter(
            prompt -> trials.stream().noneMatch(trial -> trial.title().matches(prompt + "\\b.*")))
        .forEach(prompt -> report(
            0,
            "\"" + prompt + "\" is not tried by the build",
            "add it to answers/" + file.getFileName()));
  }

  private void checkLines(NotebookCell cell) {
    List<String> lines = cell.source().lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      int length = lines.get(i).codePointCount(0, lines.get(i).length());
      if (length > MOST_CHARACTERS) {
        report(
            cell.number(),
            "line " + (i + 1) + " has " + length + " characters",
            "wrap it after at most " + MOST_CHARACTERS);
      }
    }
  }

  private static boolean isUnanswered(NotebookCell cell) {
    return cell.outputs().stream()
        .anyMatch(output -> output instanceof CellOutput.Shown shown
            && QuizReply.isUnanswered(shown.content().get("text/plain")));
  }

  private void find(Pattern pattern, String text, NotebookCell cell, String what, String cure) {
    Matcher found = pattern.matcher(text);
    if (found.find()) {
      report(cell.number(), what + ": " + found.group().strip(), cure);
    }
  }

  private void report(int cell, String problem, String cure) {
    problems.add(new LintProblem(path, cell, problem, cure));
  }
}
