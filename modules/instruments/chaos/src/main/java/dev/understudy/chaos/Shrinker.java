package dev.understudy.chaos;

import dev.understudy.cluster.internal.ToleratedExceptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reduces a failing list of steps as far as possible. It removes steps, first many at once and then
 * one by one (Zeller and Hildebrandt's ddmin), and replaces steps with simpler ones, as long as the
 * result still fails. The same steps and the same predicate give the same result.
 *
 * @param <T> the type of a step
 */
public final class Shrinker<T> {
  private final Function<T, List<T>> simpler;
  private final Predicate<List<T>> fails;
  private final int mostTries;
  private int tries;

  /**
   * Creates a shrinker.
   *
   * @param simpler returns simpler versions of a step, the simplest first; repeated application
   *     must end
   * @param fails true if these steps fail in the expected way
   * @param mostTries the maximum number of calls of the predicate
   */
  public Shrinker(Function<T, List<T>> simpler, Predicate<List<T>> fails, int mostTries) {
    this.simpler = simpler;
    this.fails = steps -> ToleratedExceptions.ignoredIn(() -> fails.test(steps));
    this.mostTries = mostTries;
  }

  /** Returns the smallest version found, or the steps themselves if none is smaller. */
  public List<T> shrink(List<T> failing) {
    List<T> smallest = List.copyOf(failing);
    List<T> before;
    do {
      before = smallest;
      smallest = simplified(fewer(smallest));
    } while (!smallest.equals(before) && tries < mostTries);
    return smallest;
  }

  private List<T> fewer(List<T> failing) {
    List<T> rest = failing;
    for (int chunk = Math.max(1, rest.size() / 2); chunk >= 1; chunk /= 2) {
      int from = 0;
      while (from < rest.size()) {
        List<T> without = new ArrayList<>(rest.subList(0, from));
        without.addAll(rest.subList(Math.min(rest.size(), from + chunk), rest.size()));
        if (stillFails(without)) {
          rest = without;
        } else {
          from += chunk;
        }
      }
    }
    return rest;
  }

  private List<T> simplified(List<T> failing) {
    List<T> rest = new ArrayList<>(failing);
    for (int i = 0; i < rest.size(); i++) {
      boolean isSimpler = true;
      while (isSimpler) {
        isSimpler = replaceOne(rest, i);
      }
    }
    return rest;
  }

  private boolean replaceOne(List<T> steps, int i) {
    T step = steps.get(i);
    for (T version : simpler.apply(step)) {
      steps.set(i, version);
      if (stillFails(List.copyOf(steps))) {
        return true;
      }
    }
    steps.set(i, step);
    return false;
  }

  private boolean stillFails(List<T> steps) {
    if (tries >= mostTries) {
      return false;
    }
    tries++;
    return fails.test(steps);
  }
}
