package dev.understudy.chaos.hunt;

import dev.understudy.checker.Median;
import java.util.List;
import java.util.Optional;

/**
 * The result of a hunt.
 *
 * @param exhibit the hunted twin
 * @param seeds how many seeds each search needed, or {@link #NOT_FOUND}
 * @param finding the shrunk run of the first successful search
 * @param soundBroke the promise that the correct class broke, with the seed; "" if it broke none
 */
public record Quarry(
    Exhibit exhibit, List<Integer> seeds, Optional<Finding> finding, String soundBroke) {
  /** More seeds than any search tries. */
  public static final int NOT_FOUND = Integer.MAX_VALUE;

  /** Copies the list. */
  public Quarry {
    seeds = List.copyOf(seeds);
  }

  /** The median of the needed seeds, or {@link #NOT_FOUND} if most searches failed. */
  public int median() {
    return Median.of(seeds).orElse(NOT_FOUND);
  }

  /** True if most searches found the twin, and the correct class broke no promise. */
  public boolean isCaught() {
    return median() != NOT_FOUND && soundBroke.isEmpty();
  }

  /** The number of steps of the smallest known run, or 0 if nothing was found. */
  public int steps() {
    return finding.map(Finding::steps).orElse(0);
  }

  /** Why the twin does not count as caught, in words. */
  public String why() {
    if (!soundBroke.isEmpty()) {
      return "its sound twin fails too, " + soundBroke;
    }
    long found = seeds.stream().filter(count -> count != NOT_FOUND).count();
    return found + " of " + seeds.size() + " searches found it";
  }
}
