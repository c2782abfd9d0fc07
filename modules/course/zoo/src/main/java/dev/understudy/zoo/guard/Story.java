package dev.understudy.zoo.guard;

import dev.understudy.cluster.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * Something that runs in virtual time and must give the same result for the same seed.
 *
 * @param name its name on the command line
 * @param play runs it with a seed
 */
public record Story(String name, LongFunction<Told> play) {
  /**
   * One run of a story.
   *
   * @param trace everything that happened, if the story has a trace
   * @param outcome the result in words
   */
  public record Told(Trace trace, String outcome) {
    /** A number that is equal for equal runs. */
    public String mark() {
      return String.format(Locale.ROOT, "%016x", trace.hash() * 31 + outcome.hashCode());
    }

    /** All events, followed by the outcome. */
    public List<String> lines() {
      List<String> lines = new ArrayList<>(trace.exactLines());
      lines.add("outcome: " + outcome.replaceAll("\\R", "\\\\n"));
      return lines;
    }
  }

  /** Runs the story. */
  public Told tell(long seed) {
    return play.apply(seed);
  }
}
