package dev.understudy.chaos;

import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.fault.Fault.Crash;
import dev.understudy.cluster.fault.Fault.Isolate;
import dev.understudy.cluster.fault.Fault.Pause;
import dev.understudy.sim.WakeOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Everything that will happen in one run, as data. Together with the code of its subject it
 * determines the run.
 *
 * @param subject the name of the {@link Subject}
 * @param seed the seed of the world, which decides everything else
 * @param nodes the names of the members
 * @param length how long faults may happen; then they end
 * @param forGood the permanent faults afterwards: crashes, pauses and isolations of a minority
 * @param steps what happens before that, earliest first
 * @param wakeOrder what a node runs first after a pause or an overload
 * @param offloadTime how long the work takes that a node offloads
 */
public record Schedule(
    String subject,
    long seed,
    List<String> nodes,
    Duration length,
    List<Fault> forGood,
    List<Step> steps,
    WakeOrder wakeOrder,
    OffloadTime offloadTime) {

  /** The longest time during which faults may happen. */
  public static final Duration LONGEST = Duration.ofHours(1);

  /** Orders steps by time. Steps at the same time stay in the given order. */
  public static final Comparator<Step> BY_TIME = Comparator.comparing(Step::at);

  public Schedule {
    nodes = List.copyOf(nodes);
    forGood = List.copyOf(forGood);
    steps = steps.stream().sorted(BY_TIME).toList();
    refuse(nodes.isEmpty(), () -> "a schedule needs a node");
    refuse(
        length.isNegative() || length.compareTo(LONGEST) > 0,
        () -> "a schedule lasts " + length + ": give a time from 0 to " + LONGEST);
    Map<String, Fault> broken = new LinkedHashMap<>();
    for (Fault fault : forGood) {
      String node = nodeBrokenBy(fault);
      refuse(
          !nodes.contains(node),
          () -> "'" + node + "' has a permanent fault, but there is no such node");
      refuse(broken.put(node, fault) != null, () -> "'" + node + "' has two permanent faults");
    }
    int members = nodes.size();
    refuse(
        2 * broken.size() >= members,
        () -> broken.size() + " of " + members + " nodes have permanent faults: leave a majority");
    for (Step step : steps) {
      refuse(
          step.at().isNegative() || step.at().compareTo(length) > 0,
          () -> "a step is at " + step.at() + ", which is not between 0 and the end at " + length);
    }
  }

  /** Creates a schedule in which the seed decides the wake order and the offload time. */
  public Schedule(
      String subject,
      long seed,
      List<String> nodes,
      Duration length,
      List<Fault> forGood,
      List<Step> steps) {
    this(subject, seed, nodes, length, forGood, steps, WakeOrder.SEEDED, OffloadTime.SEEDED);
  }

  private static void refuse(boolean isWrong, Supplier<String> why) {
    if (isWrong) {
      throw new IllegalArgumentException(why.get());
    }
  }

  private static String nodeBrokenBy(Fault fault) {
    refuse(
        !(fault instanceof Crash || fault instanceof Isolate || fault instanceof Pause),
        () -> fault + " cannot be permanent: only a crash, a pause or an isolation can");
    return fault.nodes().get(0);
  }

  /**
   * The nodes that must work in the end. A node with a corrupted disk is not among them, because it
   * may refuse to start.
   */
  public List<String> core() {
    List<String> broken = Stream.concat(
            forGood.stream(), faults().stream().filter(BitRot.class::isInstance))
        .flatMap(fault -> fault.nodes().stream())
        .toList();
    return nodes.stream().filter(node -> !broken.contains(node)).toList();
  }

  /** All faults, temporary and permanent. */
  public List<Fault> faults() {
    List<Fault> faults = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Step.Break breaking) {
        faults.add(breaking.fault());
      }
    }
    faults.addAll(forGood);
    return faults;
  }

  /** A copy with other steps. */
  public Schedule withSteps(List<Step> others) {
    return new Schedule(subject, seed, nodes, length, forGood, others, wakeOrder, offloadTime);
  }

  /** A copy with another seed. */
  public Schedule withSeed(long other) {
    return new Schedule(subject, other, nodes, length, forGood, steps, wakeOrder, offloadTime);
  }

  /** A copy with another length. Steps after the new end are moved to it. */
  public Schedule withLength(Duration other) {
    List<Step> within = steps.stream()
        .map(step -> step.at().compareTo(other) > 0 ? step.at(other) : step)
        .toList();
    return new Schedule(subject, seed, nodes, other, forGood, within, wakeOrder, offloadTime);
  }

  /** A copy with other permanent faults. */
  public Schedule withForGood(List<Fault> others) {
    return new Schedule(subject, seed, nodes, length, others, steps, wakeOrder, offloadTime);
  }

  /** A copy with another wake order. */
  public Schedule withWakeOrder(WakeOrder other) {
    return new Schedule(subject, seed, nodes, length, forGood, steps, other, offloadTime);
  }

  /** A copy with another offload time. */
  public Schedule withOffloadTime(OffloadTime other) {
    return new Schedule(subject, seed, nodes, length, forGood, steps, wakeOrder, other);
  }
}
