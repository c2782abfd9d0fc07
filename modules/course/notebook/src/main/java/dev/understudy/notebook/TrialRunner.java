package dev.understudy.notebook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

  /** Undoes the changes of the previous trial, and runs the steps until one has a problem. */
  List<Result> run(Trial trial) {
    changed.forEach((cell, original) -> engine.run(cell, original, cellLimit));
    changed.clear();
    printed.take();
    List<Result> results = new ArrayList<>();
    for (Trial.Step step : trial.steps()) {
      Result result = run(step);
      results.add(result);
      if (result.problem().isPresent()) {
        break;
      }
    }
    return results;
  }

  private Result run(Trial.Step step) {
    if (step.changesCell()) {
      changed.put(step.cell(), step.original());
    }
    CellResult result = engine.run(step.cell(), step.source(), cellLimit);
    StringBuilder output = new StringBuilder(printed.takeText());
    if (result instanceof CellResult.Value value) {
      output.append(value.content().get("text/plain"));
    }
    CellResult.Failure failure = result.asFailure();
    if (failure != null) {
      output.append(String.join("\n", failure.traceback()));
    }
    String text = output.toString();
    boolean fails = failure != null && (!failure.isSentence() || step.shows().isEmpty());
    return new Result(step.cell(), text, fails ? Optional.of("fails") : mismatch(step, text));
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
