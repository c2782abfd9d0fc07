package dev.understudy.cluster;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.sim.Network;
import java.time.Duration;

/**
 * The methods of a {@link Cluster} that break and repair it. {@link #begin} takes any {@link Fault};
 * the others are shortcuts for the common ones.
 */
public abstract sealed class BreakableCluster extends ReadableCluster permits Cluster {
  BreakableCluster(ClusterWorld world) {
    super(world);
  }

  /**
   * Begins a fault, and returns its number in the trace, or 0 if it has no effect, such as a crash
   * of a crashed node. No time passes. Faults add up: each lasts until it ends, even if there are
   * others of the same kind. They may begin and end in any order.
   *
   * @throws IllegalArgumentException if the fault names unknown nodes or is not available in this
   *     world
   */
  public long begin(Fault fault) {
    return core.faults.begin(fault);
  }

  /**
   * Ends the fault with this number; does nothing if it has ended. A node that restarts for this
   * reason starts while time passes.
   */
  public void end(long fault) {
    core.faults.end(fault);
  }

  /** Ends all network faults. */
  public void heal() {
    core.faults.heal();
  }

  // Faults of nodes

  /**
   * Crashes a node. It loses its memory, and data that it had not flushed may be lost. It has no
   * effect on a node that has crashed already.
   */
  public void crash(String name) {
    core.faults.begin(new Fault.Crash(name, null));
  }

  /**
   * Crashes a node unless it is down, and keeps it down until {@link #restart}, even if an earlier
   * crash ends. It may be repeated, so it is the outlet for a power switch.
   */
  public void powerOff(String name) {
    core.faults.powerOff(name);
  }

  /**
   * Restarts a crashed node with what its disk kept. A simulated fault may stop it again before it
   * has started: see {@link #isRunning} and {@link #failure}.
   */
  public void restart(String name) {
    core.faults.restart(name);
  }

  /**
   * Crashes a node, and restarts it after this time. It has no effect on a node that is down, and no
   * further one once something else has restarted the node. A client stays down.
   */
  public void reboot(String name, Duration down) {
    core.faults.reboot(name, down);
  }

  /** Destroys the disk of a crashed node, which then restarts with an empty one. */
  public void loseDisk(String name) {
    core.faults.loseDisk(name);
  }

  /** Pauses a node until it is resumed. The node does not notice. It has no effect on a crashed node. */
  public void pause(String name) {
    core.faults.pause(name);
  }

  /** Pauses a node for this long. It has no effect on a crashed node. */
  public void pause(String name, Duration duration) {
    core.faults.pause(name, duration);
  }

  /** Resumes a paused node. It now handles everything that became due in the meantime. */
  public void resume(String name) {
    core.faults.resume(name);
  }

  /** Makes a node take this long for each event; zero restores full speed. A crashed node is left as it is. */
  public void slow(String name, Duration perEvent) {
    core.members.get(name);
    core.faults.set("slow " + name, !perEvent.isZero(), () -> new Fault.Slow(name, perEvent));
  }

  /** Sets a node's wall clock off by this much; zero corrects it. */
  public void skew(String name, Duration by) {
    core.members.get(name);
    core.faults.set("skew " + name, !by.isZero(), () -> new Fault.Skew(name, by));
  }

  // Faults of the network

  /** Cuts all links of a node, in both directions. */
  public void isolate(String name) {
    core.faults.replace("alone " + name, new Fault.Isolate(name));
  }

  /**
   * Lets messages pass only within each group; a node that is in no group reaches all nodes. A
   * group is a list of names, separated by blanks: {@code partition("athens", "byzantium cyrene")}.
   * Replaces the partition of an earlier call.
   */
  public void partition(String... groups) {
    core.faults.partition(groups);
  }

  /** Cuts a member off from the other members. It still reaches clients and attached nodes. */
  public void cutOff(String member) {
    core.faults.cutOff(member);
  }

  /**
   * Keeps the sender's further messages of this type in the network until {@link #heal}. Others
   * overtake them. They arrive in their order, even if the sender has crashed by then.
   */
  public void hold(String sender, Class<? extends Record> type) {
    core.faults.hold(sender, Require.given("type", type).getSimpleName());
  }

  /** Loses everything that {@code from} sends to {@code to}. The way back stays open. */
  public void cut(String from, String to) {
    core.faults.cut(from, to);
  }

  /** Undoes a {@link #cut} between these nodes. */
  public void mend(String from, String to) {
    core.faults.mend(from, to);
  }

  /** Loses each message with this probability; 0 ends it. */
  public void lose(double probability) {
    core.faults.set("loss", probability != 0, () -> new Fault.Loss(Traffic.ALL, probability));
  }

  /** Duplicates each message with this probability; 0 ends it. */
  public void duplicate(double probability) {
    core.faults.set(
        "duplication", probability != 0, () -> new Fault.Duplication(Traffic.ALL, probability));
  }

  /** Allows messages of one link to overtake each other. That happens only if latencies vary. */
  public void reorder(boolean allowed) {
    core.faults.set("reordering", allowed, () -> new Fault.Reordering(Traffic.ALL));
  }

  /** The network, to set latencies. A fault that begins here does not appear in the trace. */
  public Network network() {
    return world.network();
  }
}
