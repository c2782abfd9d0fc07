package dev.understudy.chaos;

import dev.understudy.chaos.Chaos.Kind;
import dev.understudy.chaos.StaleReadProbes.Probe;
import dev.understudy.chaos.internal.Examiner;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A {@link Chaos} as a subject. Its schedules are shorter than those of {@link Swarm}, and have no
 * permanent faults, because the nodes need not be a protocol that gets by with a majority.
 */
final class ChaosSubject implements Subject, Examiner.Reporting {
  private static final int MOST_FAULTS = 4;
  private static final int MOST_SHRINKING_RUNS = 150;
  private static final Duration CLOSE = Duration.ofMillis(8);
  private static final Duration CALM = Duration.ofSeconds(1);

  private record Numbered(int action, int number) {}

  private final Chaos chaos;
  private final List<String> members;
  private final List<String> bystanders;
  private final List<String> servers; // the members that get a reader of their own
  private final Duration ready;
  private final LeaderSightings leaders = new LeaderSightings();

  /** Sets one cluster up, to learn who takes part. */
  ChaosSubject(Chaos chaos) {
    this.chaos = chaos;
    try (Cluster cluster = Cluster.simulated(1)) {
      chaos.setUp.accept(cluster);
      members = cluster.members();
      bystanders = cluster.trace().lanes().stream()
          .filter(name -> !members.contains(name))
          .toList();
      servers = chaos.hasKeyValueClients() ? StaleReadProbes.serversOf(cluster) : List.of();
      ready = cluster.now();
    }
    if (members.isEmpty()) {
      throw new IllegalArgumentException(
          "the search has no nodes: name some, as in Chaos.of(Store::new, \"athens\")");
    }
  }

  /** The ways to draw a schedule from a seed. Each is played only if the earlier ones find nothing. */
  List<LongFunction<Schedule>> passes() {
    return servers.size() > 1 ? List.of(this::draw, this::drawForStaleReads) : List.of(this::draw);
  }

  private Schedule draw(long seed) {
    return schedule(seed, drawSteps(new RandomStream(seed, "chaos")));
  }

  private Schedule schedule(long seed, List<Step> steps) {
    return new Schedule(name(), seed, members, ready.plus(chaos.length), List.of(), steps);
  }

  /** The faults come last. */
  private List<Step> drawSteps(RandomStream random) {
    List<Step> steps = new ArrayList<>();
    for (int action = 0; action < chaos.actions.size(); action++) {
      for (int left = 1 + random.nextInt(chaos.actions.get(action).mostTimes()); left > 0; left--) {
        steps.add(new Step.Act(moment(random, steps), new Numbered(action, steps.size() + 1)));
      }
    }
    Draw draw = new Draw(random, members, this);
    for (int left = chaos.kinds.isEmpty() ? 0 : 1 + random.nextInt(MOST_FAULTS); left > 0; left--) {
      Class<? extends Fault> kind = random.pick(chaos.kinds);
      if (!draw.knows(kind)) {
        throw new IllegalArgumentException("a " + kind.getSimpleName() + " is not possible among "
            + members + ": start more nodes, or leave it out");
      }
      Duration longest = random.nextBoolean() ? chaos.length : chaos.length.dividedBy(20);
      Duration lasting = Duration.ofMillis(1 + random.nextLong(1 + longest.toMillis()));
      steps.add(new Step.Break(moment(random, steps), draw.of(kind), lasting));
    }
    return steps;
  }

  /**
   * The cut takes the place of the last fault, so that a run has no more faults than others. The
   * writer mostly avoids the member that is cut off, whose reads might wait behind an open write.
   */
  private Schedule drawForStaleReads(long seed) {
    RandomStream random = new RandomStream(seed, "stale reads");
    List<Step> steps = drawSteps(random);
    String avoided = "";
    if (chaos.kinds.contains(Fault.Partition.class) || chaos.kinds.contains(Fault.Isolate.class)) {
      String lonely = random.pick(servers);
      List<String> all = Stream.concat(members.stream(), bystanders.stream()).toList();
      steps.removeLast();
      steps.add(StaleReadProbes.drawCut(random, lonely, all, ready, chaos.length));
      avoided = random.nextInt(3) == 0 ? "" : lonely;
    }
    Duration end = ready.plus(chaos.length);
    steps.addAll(StaleReadProbes.draw(random, servers, avoided, steps, ready, end));
    return schedule(seed, steps);
  }

  /** Half of the steps follow another one closely, while its messages are still in flight. */
  private Duration moment(RandomStream random, List<Step> steps) {
    Duration end = ready.plus(chaos.length);
    Duration at = steps.isEmpty() || random.nextBoolean()
        ? random.nextDuration(ready, end)
        : random.pick(steps).at().plus(random.nextDuration(Duration.ZERO, CLOSE));
    return at.compareTo(end) < 0 ? at : end;
  }

  /** What the runs have tried, and how to try more, in sentences. */
  List<String> bounds() {
    List<String> kinds =
        chaos.kinds.stream().map(Class::getSimpleName).distinct().toList();
    String faults = kinds.isEmpty()
        ? "no faults"
        : "1 to " + MOST_FAULTS + " faults (" + String.join(", ", kinds) + ")";
    return List.of(
        "Each had " + faults + " within " + chaos.length.toMillis() + " ms, then " + CALM.toMillis()
            + " ms of calm.",
        "To search further, add faults(...), or set during(...) to several times your longest timeout.");
  }

  /** Why the runs so far, if none has failed, prove nothing. */
  List<String> doubts() {
    return leaders.doubts();
  }

  /** Shrinks a run that has failed. */
  BrokenRun shrink(Schedule failing) {
    ChaosRun.Result whole = ChaosRun.of(this, failing);
    if (whole.violation().isEmpty()) {
      throw BrokenRun.notRepeatable();
    }
    Schedule small = Shrinking.of(this, whole, MOST_SHRINKING_RUNS).schedule();
    try (Cluster cluster = Cluster.simulated(small.seed())) {
      Violation broken =
          ChaosRun.in(cluster, this, small).violation().orElseThrow(BrokenRun::notRepeatable);
      String steps = small.steps().isEmpty()
          ? "Seed " + small.seed() + " needs no fault and no action."
          : "Seed " + failing.seed() + steps(failing, small, broken);
      return new BrokenRun(
          steps,
          broken,
          cluster.trace(),
          cluster.view(),
          chaos.checks().stream()
              .noneMatch(check ->
                  check.kind() != Kind.ALWAYS && check.promise().equals(broken.promise())));
    }
  }

  /** Unlike a {@link Report}, it has no number of nodes: the set-up starts all, however it is shrunk. */
  @Override
  public String report(Schedule whole, Schedule shrunk, Violation violation) {
    return violation.words() + "\nWith seed " + whole.seed()
        + (shrunk.steps().isEmpty()
            ? ", this needs no fault and no action."
            : steps(whole, shrunk, violation));
  }

  private String steps(Schedule whole, Schedule shrunk, Violation violation) {
    int before = whole.steps().size();
    int after = shrunk.steps().size();
    return (after < before ? ", shrunk to " + after + " of its " + before + " steps:\n" : ":\n")
        + String.join("\n", new Report(this, asPlayed(shrunk), violation).steps());
  }

  /** A fault that would outlast the schedule really lasts until all is healed. */
  private static Schedule asPlayed(Schedule schedule) {
    return schedule.withSteps(schedule.steps().stream()
        .map(step -> step instanceof Step.Break fault
                && fault.lasting() != null
                && fault.at().plus(fault.lasting()).compareTo(schedule.length()) > 0
            ? new Step.Break(fault.at(), fault.fault(), null)
            : step)
        .toList());
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.keep(Keep.EVENTS); // a promise may read the trace
    chaos.setUp.accept(cluster);
    List<Chaos.Check> checks = chaos.checks();
    StaleReadProbes probes = new StaleReadProbes(cluster, servers);
    Play play = new Play() {
      @Override
      public void act(Record act) {
        if (act instanceof Numbered(int action, int number)) {
          chaos.actions.get(action).perform().accept(cluster, number);
        } else {
          probes.perform((Probe) act);
        }
      }

      @Override
      public void check() {
        checks.stream()
            .filter(check -> check.kind() == Kind.ALWAYS)
            .forEach(check -> leaders.watch(cluster, () -> check.verify().accept(cluster)));
      }

      @Override
      public void judge(List<String> core) {
        cluster.heal();
        cluster.runFor(CALM);
        if (chaos.isSafetyOnly && chaos.hasKeyValueClients()) {
          KeyValueClients.readLast(cluster);
        }
        checks.forEach(check -> check.verify().accept(cluster));
        leaders.afterRun(cluster);
      }
    };
    cluster.afterEachTurn(play::check);
    return play;
  }

  @Override
  public String name() {
    return "your-nodes";
  }

  @Override
  public List<Integer> sizes() {
    return List.of(members.size());
  }

  @Override
  public List<String> bystanders() {
    return bystanders;
  }

  @Override
  public Budget budget() {
    return Budget.unlimited();
  }

  @Override
  public Class<?> acts() {
    return Numbered.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    throw new UnsupportedOperationException("this subject draws whole schedules");
  }

  @Override
  public String words(Record act) {
    return act instanceof Numbered(int action, int number)
        ? chaos.actions.get(action).words().replace("%d", String.valueOf(number))
        : Subject.super.words(act);
  }

  @Override
  public List<String> hopes() {
    return List.of();
  }
}
