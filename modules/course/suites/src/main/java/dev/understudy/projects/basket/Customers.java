package dev.understudy.projects.basket;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.projects.basket.Shop.Wish;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Steady shopping, of new items that are soon removed, and its two budgets. */
final class Customers {
  /** The size of a small basket. The items of other moves bring it to at most 30. */
  static final int FEW = 20;

  static final int MAX_PER_SECOND = 20;

  private static final long BYTES_PER_SECOND = 6_000;
  private static final long BYTES_PER_CHANGE = 4_000;
  private static final long MAX_DISK_BYTES = 100_000;
  private static final int CHANGES_TO_FORGET = 1_000;

  private final Run run;
  private final RandomStream random = new RandomStream(1, "customers");
  private final List<String> basket = new ArrayList<>(); // the oldest item first
  private int added;
  private int calmChanges; // in a row, with a small basket and all regions in touch

  Customers(Run run) {
    this.run = run;
  }

  /** Makes changes at this rate, towards a basket of this size. */
  void shop(List<String> regions, int changes, int perSecond, int size) {
    repeat(changes, perSecond, () -> change(regions, size));
  }

  /** Adds one item again and again, in all regions. */
  void addAgain(String item, int times) {
    run.tell("the shoppers add %s " + times + " times", item);
    repeat(
        times,
        MAX_PER_SECOND,
        () -> run.change(List.of(Wish.add(Shop.REGIONS.get(random.nextInt(3)), item))));
  }

  private void repeat(int changes, int perSecond, Runnable change) {
    for (int i = 1; i <= changes; i++) {
      Duration next = run.cluster.now().plusMillis(1000 / perSecond);
      change.run();
      if (i % 250 == 0) {
        run.look(Shop.REGIONS);
      }
      if (next.compareTo(run.cluster.now()) > 0) {
        run.cluster.runFor(next.minus(run.cluster.now()));
      }
      calmChanges = run.areAllInTouch() && basket.size() <= FEW ? calmChanges + 1 : 0;
      if (calmChanges >= CHANGES_TO_FORGET) {
        Shop.REGIONS.forEach(this::checkDisk);
      }
    }
  }

  /** Adds a new item or, if the basket is full, removes the oldest one that the region knows. */
  void change(List<String> regions, int size) {
    List<String> up = regions.stream().filter(run::isUp).toList();
    if (up.isEmpty()) {
      return;
    }
    int first = random.nextInt(up.size());
    for (int i = 0; i < up.size() && basket.size() >= size; i++) {
      String region = up.get((first + i) % up.size());
      for (String item : basket) {
        if (run.knowledge.knows(region, item)) {
          basket.remove(item);
          run.change(List.of(Wish.remove(region, item)));
          return;
        }
      }
    }
    String item = "article-" + (100_000_000_000L + ++added);
    basket.add(item);
    run.change(List.of(Wish.add(up.get(first), item)));
  }

  /** Measures 30 s of shopping at this rate, which may be 0, after all faults have ended. */
  void checkBandwidth(int perSecond, int size) {
    run.settle();
    int changes = 30 * perSecond;
    Duration start = run.cluster.now();
    long bytes = run.wire.bytesDuring(() -> {
      shop(Shop.REGIONS, changes, perSecond, size);
      run.cluster.runFor(Duration.ofSeconds(perSecond == 0 ? 30 : 0));
    });
    long millis = run.cluster.now().minus(start).toMillis();
    long budget = BYTES_PER_SECOND * millis / 1000 + BYTES_PER_CHANGE * changes;
    InvariantBroken.unless(
        bytes <= budget,
        "BA6 the regions keep to the budget for bandwidth",
        () -> String.format(
            Locale.ROOT,
            "they sent %,d bytes in %d s with %d changes to a basket of about %d items, and the"
                + " budget is %,d. Send only what the other region lacks",
            bytes,
            millis / 1000,
            changes,
            size,
            budget));
  }

  void onFault() {
    calmChanges = 0;
  }

  private void checkDisk(String region) {
    long bytes = run.cluster.diskBytes(region);
    InvariantBroken.unless(
        bytes <= MAX_DISK_BYTES,
        "BA7 the regions keep to the budget for tombstones",
        () -> String.format(
            Locale.ROOT,
            "the disk of %s holds %,d bytes for about %d items, after %,d changes without a fault"
                + " and %,d removes in all. The budget is %,d: forget what no region needs, and"
                + " write snapshots",
            region,
            bytes,
            FEW,
            calmChanges,
            added - basket.size(),
            MAX_DISK_BYTES));
  }
}
