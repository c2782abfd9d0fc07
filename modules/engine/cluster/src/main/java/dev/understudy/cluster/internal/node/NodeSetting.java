package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.internal.diagnostics.MessageLimit;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.trace.Recorder;
import java.time.Clock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * What a cluster gives a node for one start.
 *
 * @param ids the last ids of messages, of this node or of the whole cluster
 * @param world carries its messages
 */
public record NodeSetting(
    Identity identity,
    Machine machine,
    InjectedFaults faults,
    Monitors monitors,
    MessageIds ids,
    NodeWorld world) {

  /**
   * What a protocol knows about its own node.
   *
   * @param incarnation the number of its starts, including this one
   * @param disk the number of its disk, counted from 1
   * @param isClient whether it is a client and not a member of the cluster
   */
  public record Identity(String name, int incarnation, int disk, boolean isClient, Peers peers) {}

  /**
   * What the protocol would otherwise take from the operating system.
   *
   * @param nanos a monotonic clock
   * @param wallClock may be wrong
   */
  public record Machine(
      LongSupplier nanos, Clock wallClock, RandomGenerator random, Journal journal) {}

  /**
   * The faults for which a turn has to look.
   *
   * @param failpoints the points at which the node crashes
   * @param pausepoints the points at which it pauses
   * @param held its messages that the network holds back
   */
  public record InjectedFaults(Failpoints failpoints, Failpoints pausepoints, HeldMessages held) {}

  /** What the cluster needs to watch its nodes. All of them report to the same objects. */
  public record Monitors(
      Recorder recorder,
      Endings endings,
      Leaderships leaderships,
      MessageLimit limit,
      Warnings warnings) {}
}
