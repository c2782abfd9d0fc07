package dev.understudy.lab.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Plays one round for each seed and reports the progress. After Ctrl-C it finishes the current
 * round, and answers with the rounds so far, whose verdict is unknown unless a promise broke.
 *
 * @param task the name of the command
 * @param unit what the rounds are called, such as "runs"
 */
public record Rounds(Output output, Interruption interruption, String task, String unit) {
  /**
   * Plays the rounds, and returns the exit code.
   *
   * @param round adds the round of a seed to the result so far
   * @param answer prints the result of at least one round, and returns its {@link Output#overall} verdict
   */
  public <T> int play(
      List<Long> seeds, T empty, BiFunction<T, Long, T> round, Function<T, Judgement> answer) {
    try (Stoppable stoppable = new Stoppable(interruption)) {
      Console console = output.console();
      Progress progress = new Progress(console);
      T result = empty;
      int done = 0;
      do {
        result = round.apply(result, seeds.get(done++));
        progress.count(task, done, seeds.size(), unit);
      } while (done < seeds.size() && !stoppable.isStopped());
      if (stoppable.isStopped()) {
        console.tell(
            "lab: interrupted; the report is about " + done + " of " + seeds.size() + " " + unit);
      }
      if (done < seeds.size()) {
        output.cutShort();
      }
      Judgement judgement = answer.apply(result);
      return stoppable.isStopped() ? Exit.INTERRUPTED : judgement.exit();
    }
  }

  /** Plays independent rounds, and answers with the list of their results. */
  public <T> int collect(
      List<Long> seeds, LongFunction<T> round, Function<List<T>, Judgement> answer) {
    return play(
        seeds,
        new ArrayList<>(),
        (results, seed) -> {
          results.add(round.apply(seed));
          return results;
        },
        answer);
  }
}
