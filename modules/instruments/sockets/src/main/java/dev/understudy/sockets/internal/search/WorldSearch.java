package dev.understudy.sockets.internal.search;

import dev.understudy.chaos.Findings;
import dev.understudy.chaos.Shrinker;
import dev.understudy.chaos.StorylineRun.Broken;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.internal.Unexpected;
import dev.understudy.cluster.ClusterView;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.WakeOrder;
import dev.understudy.sim.internal.StepLog;
import dev.understudy.sockets.internal.traffic.NodeStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Draws the faults of each seed, plays them, and shrinks a run that fails. */
public final class WorldSearch<S> {
  private static final int MAX_FAULTS = 4;
  private static final int MAX_SHRINKING_RUNS = 100;

  private record Failed(long seed, List<Outage> outages, Violation violation) {}

  private final SearchPlan<S> plan;
  private final WakeOrder order;

  private WorldSearch(SearchPlan<S> plan, WakeOrder order) {
    this.plan = plan;
    this.order = order;
  }

  /** Plays this many seeds, or else what the JVM's option names. */
  public static Findings of(SearchPlan<?> plan, int seeds) {
    String chosen = System.getProperty(ReplayLine.PROPERTY);
    if (chosen == null) {
      return new WorldSearch<>(plan, WakeOrder.SEEDED)
          .search(LongStream.rangeClosed(1, seeds), null);
    }
    ReplayLine line = ReplayLine.parse(chosen, plan.targets().size());
    Findings findings =
        new WorldSearch<>(plan, line.order()).search(LongStream.of(line.seed()), line.outages());
    var _ = findings.report(); // plays the shrunk run
    return findings;
  }

  /** Plays these outages, or else draws those of each seed. */
  private Findings search(LongStream seeds, List<Outage> given) {
    Tally tally = new Tally(plan.targets());
    List<Failed> failed = new ArrayList<>();
    List<String> untested = new ArrayList<>();
    AtomicReference<WorldRun<S>> shown = new AtomicReference<>();
    long[] all = seeds.toArray();
    for (long seed : all) {
      List<Outage> outages = given == null ? draw(seed, tally) : given;
      WorldRun<S> run = given == null ? play(seed, outages) : playInFull(seed, outages);
      shown.set(given == null ? null : run);
      if (given != null) {
        run.missedFaults().ifPresent(untested::add);
      }
      tally.add(run);
      if (run.violation != null) {
        failed.add(new Failed(seed, outages, run.violation));
      }
    }
    List<String> warnings = tally.warnings();
    untested.addAll(tally.untested());
    Findings findings = Findings.of(
        all.length,
        plan.promises().stream().map(SearchPlan.Promise::words).toList(),
        Stream.concat(bounds(tally), warnings.stream()).toList(),
        failed.stream().map(Failed::violation).toList(),
        () -> {
          Failed first = Collections.min(
              failed,
              Comparator.comparingInt((Failed it) -> it.outages().size())
                  .thenComparing(it -> it.violation().at()));
          return describe(
              first.seed(),
              shown.updateAndGet(run -> run == null ? shrink(first, warnings) : run),
              warnings);
        },
        () -> shown.get().inside.log().story() + "\nreplay: -D" + ReplayLine.PROPERTY + "="
            + shown.get().line());
    return findings.unknownBecause(untested);
  }

  /** Half of the faults follow a step, and half of them are short. */
  private List<Outage> draw(long seed, Tally tally) {
    RandomStream random = new RandomStream(seed, "outages");
    List<Outage> outages = new ArrayList<>();
    WorldRun<S> rehearsal = null; // until a fault needs it
    for (int left = plan.targets().isEmpty() ? 0 : 1 + random.nextInt(MAX_FAULTS);
        left > 0;
        left--) {
      int target = random.nextInt(plan.targets().size());
      int kind = Outage.CLOCK;
      long count = random.nextLong(plan.length().toMillis());
      long longest = (plan.length().toMillis() - count) / (random.nextBoolean() ? 1 : 20);
      if (random.nextBoolean()) {
        rehearsal = rehearsal == null ? WorldRun.rehearse(plan, order, seed) : rehearsal;
        tally.addRehearsal(rehearsal);
        Map<List<String>, Integer> steps =
            rehearsal.steps.get(plan.targets().get(target).node());
        if (!steps.isEmpty()) {
          List<String> words = NodeStep.draw(List.copyOf(steps.keySet()), random);
          kind = words.hashCode();
          count = 1L + random.nextInt(steps.get(words));
        }
      }
      outages.add(new Outage(
          random.pick(plan.mishaps()),
          target,
          kind,
          count,
          1 + random.nextLong(Math.max(1, longest))));
    }
    return outages;
  }

  private WorldRun<S> play(long seed, List<Outage> outages) {
    return WorldRun.play(plan, order, seed, outages, world -> {});
  }

  private WorldRun<S> playInFull(long seed, List<Outage> outages) {
    return WorldRun.play(
        plan, order, seed, outages, world -> plan.inside().apply(world).log().keepMore());
  }

  private WorldRun<S> shrink(Failed failed, List<String> warnings) {
    Predicate<List<Outage>> fails = outages -> {
      Violation again = play(failed.seed(), outages).violation;
      return again != null && again.isLike(failed.violation());
    };
    List<Outage> few =
        new Shrinker<Outage>(Outage::shorter, fails, MAX_SHRINKING_RUNS).shrink(failed.outages());
    WorldRun<S> run = playInFull(failed.seed(), few);
    if (run.violation == null) {
      throw notRepeatable(failed, few, warnings);
    }
    return run;
  }

  private Broken describe(long seed, WorldRun<S> run, List<String> warnings) {
    List<String> story = new ArrayList<>(warnings);
    story.add("Seed " + seed + (run.faults.isEmpty() ? " needs no fault." : ", shrunk:"));
    story.addAll(run.faults);
    Unexpected.in(run.thrown).stream()
        .flatMap(root -> Stream.of(root.getStackTrace()))
        .limit(3)
        .forEach(frame -> story.add("  thrown at " + frame));
    ClusterView noNodes = new ClusterView(run.violation.at(), List.of(), List.of());
    return new Broken(run.violation, story, run.inside.log().trace(), noNodes, run.thrown);
  }

  private Stream<String> bounds(Tally tally) {
    String faults =
        plan.targets().isEmpty() ? "no faults" : "1 to " + MAX_FAULTS + " faults " + plan.mishaps();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Each had " + faults + " within " + plan.length().toMillis() + " ms, then as much calm.");
    lines.add(tally.counts());
    lines.addAll(tally.rows());
    lines.add(
        "To search further, add faults(...), or set during(...) to several times your longest timeout.");
    return lines.stream();
  }

  private IllegalStateException notRepeatable(
      Failed failed, List<Outage> outages, List<String> warnings) {
    List<StepLog> runs = new ArrayList<>();
    WorldRun.play(plan, order, failed.seed(), outages, world -> runs.add(new StepLog(world)));
    WorldRun<S> last =
        WorldRun.play(plan, order, failed.seed(), outages, world -> runs.add(new StepLog(world)));
    return new IllegalStateException("seed " + failed.seed() + " broke the promise \""
        + failed.violation().words() + "\" once, but not when it was played again. Its faults: "
        + last.faults + ". Two more runs were compared. " + runs.get(0).comparedTo(runs.get(1))
        + "\n" + String.join("\n", warnings));
  }
}
