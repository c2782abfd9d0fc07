package dev.understudy.chaos;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.cluster.fault.Fault.DiskLost;
import dev.understudy.cluster.fault.Fault.PauseAt;
import dev.understudy.cluster.fault.Fault.PowerOff;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The faults that a subject's promises cover: a set of kinds, and never more than a minority of
 * disks that are lost or corrupted.
 */
public final class Budget {
  private static final List<Class<? extends Fault>> EVERY = List.copyOf(permitted());

  private final Map<Class<? extends Fault>, String> left = new LinkedHashMap<>();

  private boolean isUnlimited;

  private Budget() {}

  /** Covers every schedule, even one in which all disks are lost. */
  static Budget unlimited() {
    Budget any = new Budget();
    any.isUnlimited = true;
    return any;
  }

  /**
   * Computed only once, because reflection looks them up again on every call and every schedule
   * needs them.
   */
  private static List<Class<? extends Fault>> permitted() {
    List<Class<? extends Fault>> kinds = new ArrayList<>();
    Arrays.stream(Fault.class.getPermittedSubclasses())
        .forEach(kind -> kinds.add(kind.asSubclass(Fault.class)));
    return kinds;
  }

  /** Every kind of fault. */
  public static Budget all() {
    return new Budget();
  }

  /** Crashes and pauses between turns stand for their finer forms, {@link PowerOff} and {@link PauseAt}. */
  public static Budget basic() {
    String reason = "the subject is held to plain crashes and pauses";
    return all().without(PauseAt.class, reason).without(PowerOff.class, reason);
  }

  /** A copy that also covers this kind. */
  public Budget with(Class<? extends Fault> kind) {
    Budget more = new Budget();
    more.left.putAll(left);
    more.left.remove(kind);
    return more;
  }

  /** A copy without a kind. The reason, in one sentence, appears in the table of faults. */
  public Budget without(Class<? extends Fault> kind, String reason) {
    Budget less = new Budget();
    less.left.putAll(left);
    less.left.put(kind, reason);
    return less;
  }

  /** The kinds that are covered, in the order in which {@link Fault} declares them. */
  public List<Class<? extends Fault>> kinds() {
    return every().stream().filter(this::covers).toList();
  }

  /** True if this kind is covered. */
  public boolean covers(Class<? extends Fault> kind) {
    return !left.containsKey(kind);
  }

  /** Why a kind is not covered, or "" if it is. */
  public String whyNot(Class<? extends Fault> kind) {
    return left.getOrDefault(kind, "");
  }

  /**
   * True if the promises cover everything in this schedule: all kinds are covered, and only a
   * minority of nodes has a permanent fault or a lost or corrupted disk.
   */
  public boolean covers(Schedule schedule) {
    return covers(schedule.nodes().size(), schedule.forGood(), schedule.faults());
  }

  /** The same check for these faults among {@code nodes} nodes. */
  boolean covers(int nodes, List<Fault> forGood, List<Fault> faults) {
    long lost = Stream.concat(forGood.stream(), faults.stream().filter(Budget::isOfWholeDisk))
        .flatMap(fault -> fault.nodes().stream())
        .distinct()
        .count();
    return (isUnlimited || 2 * lost < nodes)
        && faults.stream().allMatch(fault -> covers(fault.getClass()));
  }

  private static boolean isOfWholeDisk(Fault fault) {
    return fault instanceof DiskLost || fault instanceof BitRot;
  }

  /** All kinds of faults. */
  public static List<Class<? extends Fault>> every() {
    return EVERY;
  }
}
