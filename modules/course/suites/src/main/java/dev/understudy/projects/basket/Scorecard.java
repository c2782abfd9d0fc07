package dev.understudy.projects.basket;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.projects.basket.Shop.Wish;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Supplier;

/** What a basket costs, in virtual time. */
final class Scorecard {
  private static final int ITEMS = 100;
  private static final int CHANGES = 200;
  private static final int SAMPLES = 10;

  private Scorecard() {}

  static String of(Supplier<Node> yours) {
    return """
        Scorecard: a basket of 100 items, and 200 changes at 10 a second, in virtual time
                               bytes between regions       ms to agree, after     bytes on
                           idle second  change    refill   a change  a partition  one disk
        """
        + row("yours", yours)
        + row("OrSet, CrdtNode", CourseBasket::new)
        + "A change includes the gossip of its 100 ms. A refill is all traffic until an empty region"
        + " agrees.";
  }

  private static String row(String name, Supplier<Node> basket) {
    try (Cluster cluster = Cluster.simulated(1).offloadTime(OffloadTime.FIXED)) {
      cluster.keep(Keep.NOTHING);
      Run run = new Run(cluster, basket, line -> {});
      String region = Shop.REGIONS.get(0);
      run.customers.shop(Shop.REGIONS, ITEMS, Customers.MAX_PER_SECOND, ITEMS);
      run.settle();
      long idle = run.wire.bytesDuring(() -> cluster.runFor(Duration.ofSeconds(10))) / 10;
      long change = run.wire.bytesDuring(() -> run.customers.shop(Shop.REGIONS, CHANGES, 10, ITEMS))
          / CHANGES;
      long disk = cluster.diskBytes(region);
      run.settle();
      long afterChange = 0;
      long afterPartition = 0;
      for (int sample = 0; sample < SAMPLES; sample++) {
        Duration pause = Duration.ofMillis(2_000 + 317L * sample); // not in step with any timer
        cluster.runFor(pause);
        run.change(List.of(Wish.add(region, "sample-" + sample)));
        afterChange += millisToAgree(run);
        run.begin(Harm.ISOLATE, region);
        run.change(List.of(Wish.remove(region, "sample-" + sample)));
        cluster.runFor(pause);
        run.heal();
        afterPartition += millisToAgree(run);
      }
      run.begin(Harm.WIPE, region);
      long refill = run.wire.bytesDuring(() -> {
        run.heal();
        millisToAgree(run);
      });
      return String.format(
          Locale.ROOT,
          "  %-16s %,11d %,7d %,9d %,10d %,12d %,9d\n",
          name,
          idle,
          change,
          refill,
          afterChange / SAMPLES,
          afterPartition / SAMPLES,
          disk);
    }
  }

  /** Ends at the latest when the regions must agree, because a look then throws. */
  private static long millisToAgree(Run run) {
    Duration start = run.cluster.now();
    while (run.look(Shop.REGIONS).stream()
            .map(look -> new TreeSet<>(look.items()))
            .distinct()
            .count()
        > 1) {
      run.cluster.runFor(Duration.ofMillis(8));
    }
    return run.cluster.now().minus(start).toMillis();
  }
}
