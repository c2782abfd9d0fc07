package dev.understudy.notebook;

import dev.understudy.notebook.internal.trials.PrintedText;
import dev.understudy.notebook.internal.trials.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs trials one after the other, in the engine that has run their notebook. */
final class TrialRunner {
  /** The text that a step printed and showed, and what is wrong with it. */
  record Result(int cell, String output, Optional<String> problem) {}

  private final CellEngine engine;
  private final PrintedText printed;
  private final Duration cellLimit;

  /** The original code of the cells that the last trial changed, by their numbers. */
  private final SortedMap<Integer, String> changed = new TreeMap<>();

  TrialRunner(CellEngine engine, PrintedText printed, Duration cellLimit) {
    this.engine = engine;
    this.printed = printed;
    this.cellLimit = cellLimit;
  }

  /**
   * Undoes the changes of the previous trial, and runs the steps until one fails. It judges them
   * afterwards, so a live picture counts with its last frame, under the step that showed it.
   */
  List<Result> run(Trial trial) {
    changed.forEach((cell, original) -> engine.run(cell, original, cellLimit));
    changed.clear();
    printed.take();
    List<Supplier<Result>> verdicts = new ArrayList<>();
    for (Trial.Step step : trial.steps()) {
      if (step.changesCell()) {
        changed.put(step.cell(), step.original());
      }
      CellResult result = engine.run(step.cell(), step.source(), cellLimit);
      List<CellOutput> meanwhile = printed.take();
      verdicts.add(() -> judge(step, meanwhile, result));
      if (fails(step, result)) {
        break;
      }
    }
    return verdicts.stream().map(Supplier::get).toList();
  }

  private static boolean fails(Trial.Step step, CellResult result) {
    CellResult.Failure failure = result.asFailure();
    return failure != null && (!failure.isSentence() || step.shows().isEmpty());
  }

  private static Result judge(Trial.Step step, List<CellOutput> meanwhile, CellResult result) {
    StringBuilder output = new StringBuilder(PrintedText.text(meanwhile));
    if (result instanceof CellResult.Value value) {
      output.append(value.content().get("text/plain"));
    }
    CellResult.Failure failure = result.asFailure();
    if (failure != null) {
      output.append(String.join("\n", failure.traceback()));
    }
    String text = output.toString();
    return new Result(
        step.cell(), text, fails(step, result) ? Optional.of("fails") : mismatch(step, text));
  }

  private static Optional<String> mismatch(Trial.Step step, String output) {
    Stream<String> missing = step.shows().stream()
        .filter(text -> !words(output).contains(words(text)))
        .map(text -> "must show \"" + text + "\", but shows");
    Stream<String> unwanted = step.lacks().stream()
        .filter(text -> words(output).contains(words(text)))
        .map(text -> "must not show \"" + text + "\", but shows");
    return Stream.concat(missing, unwanted).findFirst();
  }

  private static String words(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
