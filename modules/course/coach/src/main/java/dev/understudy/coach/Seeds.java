package dev.understudy.coach;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Selects the seeds of a suite. */
public final class Seeds {
  /** The system property with the seeds, separated by commas. */
  static final String PROPERTY = "understudy.seeds";

  /** The environment variable with an instructor's secret seeds, which run after those. */
  public static final String SECRET_VARIABLE = "UNDERSTUDY_SEEDS";

  private Seeds() {}

  /** The seeds requested for this run, or else the seeds from 1 to {@code many}; then the secret ones. */
  static List<Long> chosenOrFirst(int many) {
    String text = System.getProperty(PROPERTY, "");
    List<Long> chosen = text.isEmpty() ? List.of() : parse(PROPERTY, text);
    Stream<Long> first =
        chosen.isEmpty() ? LongStream.rangeClosed(1, many).boxed() : chosen.stream();
    return Stream.concat(first, Search.current().secretSeeds.stream())
        .distinct()
        .toList();
  }

  /** The end of a picture's title. A title may be wrapped, so a secret cannot be removed later. */
  static String caption(long seed) {
    return Search.current().secretSeeds.contains(seed) ? "" : ", seed " + seed;
  }

  /**
   * Reads whole numbers, separated by commas.
   *
   * @param where the source of the text, for the error message
   * @throws ExerciseException if the text is anything else
   */
  public static List<Long> parse(String where, String text) {
    List<Long> seeds = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      try {
        seeds.add(Long.valueOf(part.strip()));
      } catch (NumberFormatException notANumber) {
        throw new ExerciseException(where + ": '" + part.strip()
            + "' is not a seed: give whole numbers, separated by commas, such as 17,4,1999");
      }
    }
    return List.copyOf(seeds);
  }

  static String text(List<Long> seeds) {
    return seeds.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
