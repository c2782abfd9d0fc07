package dev.understudy.projects.basket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * A move that lets time pass, and then looks at the basket in some regions.
 *
 * @param isClose true to look in between too: often at first, when a wrong answer may be brief
 */
record Watch(Duration duration, List<String> regions, boolean isClose) implements Consumer<Run> {
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  @Override
  public void accept(Run run) {
    if (!regions.isEmpty()) {
      run.tell(
          "shoppers look in %s %s %d ms",
          String.join(", ", regions), isClose ? "during the next" : "after", duration.toMillis());
    }
    Duration left = duration;
    for (Duration step = Shop.ONE_MESSAGE; isClose && !left.isZero(); step = step.multipliedBy(2)) {
      run.look(regions);
      step = Collections.min(List.of(step, MAX_INTERVAL, left));
      run.cluster.runFor(step);
      left = left.minus(step);
    }
    run.cluster.runFor(left);
    run.look(regions);
  }

  /** Versions for a clearer diagram, the simplest first. */
  List<Consumer<Run>> withFewerLooks() {
    List<Consumer<Run>> fewer = new ArrayList<>();
    if (regions.size() > 1) {
      fewer.add(new Watch(duration, List.of(), false));
      regions.forEach(region -> fewer.add(new Watch(duration, List.of(region), false)));
    }
    if (isClose) {
      fewer.add(new Watch(duration, regions, false));
    }
    return fewer;
  }
}
