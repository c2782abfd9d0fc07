package dev.understudy.projects.basket;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.projects.basket.Shop.Wish;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;

/** Steady shopping, of new items that are soon removed, and its two budgets. */
final class Customers {
  /** The size of a small basket. The items of other moves bring it to at most 30. */
  static final int FEW = 24;

  static final int MAX_PER_SECOND = 20;

  private static final long BYTES_PER_SECOND = 6_000;
  private static final long BYTES_PER_CHANGE = 4_000;
  private static final long MAX_DISK_BYTES = 100_000;
  private static final int CHANGES_TO_FORGET = 1_000;
  private static final long MIN_WINDOW_MILLIS = 30_000;
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  /** The totals of a run up to a moment. */
  private record Reading(long millis, long changes, long bytes) {
    long budget() {
      return BYTES_PER_SECOND * millis / 1000 + BYTES_PER_CHANGE * changes;
    }

    long unspent() {
      return budget() - bytes;
    }
  }

  boolean hasBudgets;
  private final Run run;
  private final RandomStream random = new RandomStream(1, "customers");
  private final List<String> basket = new ArrayList<>(); // the oldest item first
  private final Queue<Reading> recent = new ArrayDeque<>(); // too young to begin a window
  private Reading worstStart; // of the windows that end now; null if there is none
  private Duration lastFault = Duration.ZERO;
  private int allChanges;
  private int calmChanges; // in a row, with a small basket and all regions in touch

  Customers(Run run) {
    this.run = run;
  }

  /** Makes changes at this rate, towards a basket of this size. */
  void shop(List<String> regions, int changes, int perSecond, int size) {
    run.tell(
        "%,d changes begin in %s, %d a second: new items are added, and the oldest beyond %d removed",
        changes, String.join(", ", regions), perSecond, size);
    repeat(changes, perSecond, () -> change(regions, size));
  }

  /** Makes the same few changes in turn. */
  void again(List<Wish> changes, int times, int perSecond) {
    run.tell("%,d changes begin, %d a second, in turn:", times, perSecond);
    changes.forEach(change -> run.tell("  %s is asked to %s", change.region(), change.words()));
    repeat(times, perSecond, () -> run.change(List.of(changes.get(allChanges % changes.size()))));
  }

  /** Looks for each of many changes at the moment when it is due, over the slowest links. */
  void chase(String from, String to) {
    run.tell(
        "messages now take 100 ms; %s takes 20 changes a second, and %s is looked at", from, to);
    run.cluster.network().latency(Duration.ofMillis(100), Duration.ofMillis(100));
    repeat(210, MAX_PER_SECOND, () -> {
      change(List.of(from), 60);
      run.look(List.of(to));
    });
  }

  /** Removes all items that the region lists. */
  void clear(String region) {
    for (Call look : run.look(List.of(region))) {
      run.tell("%s is asked to remove all its %d items", region, look.items().size());
      Queue<String> left = new ArrayDeque<>(look.items());
      repeat(
          left.size(),
          MAX_PER_SECOND,
          () -> run.change(List.of(Wish.remove(region, left.remove()))));
      basket.removeAll(look.items());
    }
  }

  /** Nobody shops for a while, and for up to four hours while a disk grows towards its budget. */
  void rest(int minutes) {
    run.tell("nobody shops");
    long peak = 0;
    for (int second = 1, end = 60 * minutes; second <= Math.min(end, 4 * 3_600); second++) {
      run.cluster.runFor(Duration.ofSeconds(1));
      checkBudgets();
      long bytes = Shop.REGIONS.stream().mapToLong(run.cluster::diskBytes).sum();
      if (bytes > peak && calmChanges >= CHANGES_TO_FORGET) {
        peak = bytes;
        end = second + 600;
      }
    }
  }

  private void repeat(int changes, int perSecond, Runnable change) {
    for (int i = 1; i <= changes; i++) {
      Duration next = run.cluster.now().plusMillis(1000 / perSecond);
      change.run();
      if (i % 250 == 101) { // first after 5 s, when the news of the start is due
        run.look(Shop.REGIONS);
      }
      if (next.compareTo(run.cluster.now()) > 0) {
        run.cluster.runFor(next.minus(run.cluster.now()));
      }
      calmChanges = run.areAllInTouch() && basket.size() <= FEW ? calmChanges + 1 : 0;
      allChanges++;
      checkBudgets();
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
    StringBuilder item = new StringBuilder(); // of full length, and not to be compressed
    random.ints(20, 0, LETTERS.length()).forEach(i -> item.append(LETTERS.charAt(i)));
    basket.add(item.toString());
    run.change(List.of(Wish.add(up.get(first), item.toString())));
  }

  void onFault() {
    calmChanges = 0;
    lastFault = run.cluster.now();
    recent.clear();
    worstStart = null;
  }

  private void checkBudgets() {
    Duration now = run.cluster.now();
    if (hasBudgets && run.areAllInTouch() && now.minus(lastFault).compareTo(Run.AGREEMENT) >= 0) {
      checkBandwidth(new Reading(now.toMillis(), allChanges, run.wire.bytes()));
      if (calmChanges >= CHANGES_TO_FORGET) {
        Shop.REGIONS.forEach(this::checkDisk);
      }
    }
  }

  /** Checks all windows that end now. The worst begins when the most of the budget was unspent. */
  private void checkBandwidth(Reading now) {
    recent.add(now);
    while (now.millis() - recent.element().millis() >= MIN_WINDOW_MILLIS) {
      Reading start = recent.remove();
      if (worstStart == null || start.unspent() > worstStart.unspent()) {
        worstStart = start;
      }
    }
    InvariantBroken.unless(
        worstStart == null || now.unspent() >= worstStart.unspent(),
        "BA6 the regions keep to the budget for bandwidth",
        () -> String.format(
            Locale.ROOT,
            "they sent %,d bytes in the last %d s, with %d changes to a basket of about %d items,"
                + " and the budget is %,d. Send only what the other region lacks",
            now.bytes() - worstStart.bytes(),
            (now.millis() - worstStart.millis()) / 1000,
            now.changes() - worstStart.changes(),
            basket.size(),
            now.budget() - worstStart.budget()));
  }

  private void checkDisk(String region) {
    long bytes = run.cluster.diskBytes(region);
    InvariantBroken.unless(
        bytes <= MAX_DISK_BYTES,
        "BA7 the regions keep to the budget for tombstones",
        () -> String.format(
            Locale.ROOT,
            "the disk of %s holds %,d bytes for at most 30 items, after %,d changes without a fault"
                + " and %,d in all. The budget is %,d: forget what no region needs, and"
                + " write snapshots",
            region,
            bytes,
            calmChanges,
            allChanges,
            MAX_DISK_BYTES));
  }
}
