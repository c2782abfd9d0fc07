package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Node;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.node.Failpoints;
import dev.understudy.cluster.internal.node.HeldMessages;
import dev.understudy.cluster.internal.node.MessageIds;
import dev.understudy.cluster.internal.node.NodeCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A member or client of a cluster, or a node attached to it, through all its incarnations. */
public final class Member {
  /** The kinds of participants. */
  public enum Part {
    /** Known to all participants. */
    MEMBER,
    /** Knows the members but is unknown to them; restarts after a crash like a member. */
    ATTACHED,
    /** Sends requests from outside, and does not restart after a crash. */
    CLIENT
  }

  /** Stands for a crash that has ended while the node still has no power. */
  static final long WITHOUT_POWER = -1;

  private static final double SLOWEST = 0.002;
  private static final double FASTEST = 500;

  public final String name;
  final boolean isMember;
  final boolean client;
  volatile Supplier<? extends Node> factory;
  volatile Journal journal;
  volatile NodeCore node;
  MessageIds ids; // shared by all nodes, unless each has its own
  int incarnation;
  int disk = 1; // how many it has had, this one included

  /** The number of the crash that keeps it down, {@link #WITHOUT_POWER}, or 0 if it is up. */
  volatile long crash;

  // The combined effect of all its current faults; guarded by this.
  int pauses;
  long nanosPerEvent;
  Duration skew = Duration.ZERO;
  final List<Double> rates = new ArrayList<>();

  int powerOffs;
  long switchedOff; // the number of the one among them that a restart ends

  final Failpoints failpoints = new Failpoints();
  final Failpoints pausepoints = new Failpoints();
  final HeldMessages held = new HeldMessages();
  final MemberWatches watches = new MemberWatches(this);

  Member(
      String name, Part part, Supplier<? extends Node> factory, Journal journal, MessageIds ids) {
    this.name = name;
    isMember = part == Part.MEMBER;
    client = part == Part.CLIENT;
    this.factory = factory;
    this.journal = journal;
    this.ids = ids;
  }

  /** The current incarnation; null until the first one is created. */
  public NodeCore node() {
    return node;
  }

  public int incarnation() {
    return incarnation;
  }

  public Journal journal() {
    return journal;
  }

  public MessageIds ids() {
    return ids;
  }

  /** Gives it counters of its own for the ids of messages, also after a restart. */
  public void countOn(MessageIds own) {
    ids = own;
    node.runtime().outbox().countOn(own);
  }

  /** True from the loss of its disk until its next start. */
  public boolean hasEmptyDisk() {
    return hasCrashed() && node != null && node.disk() < disk;
  }

  /** Lets another factory create its incarnations, for as long as it has its present disk. */
  public void restartAs(Supplier<? extends Node> other) {
    Supplier<? extends Node> usual = factory;
    int present = disk;
    factory = () -> disk == present ? other.get() : usual.get();
  }

  public boolean hasCrashed() {
    return crash != 0;
  }

  public boolean isRunning() {
    return !hasCrashed()
        && node != null
        && !node.life().isKilled()
        && node.life().hasStarted();
  }

  synchronized NodeView.Status status() {
    if (!isRunning()) {
      return NodeView.Status.DOWN;
    }
    return pauses > 0 ? NodeView.Status.PAUSED : NodeView.Status.UP;
  }

  /** The current incarnation or, until that has loaded its data, the one before it. */
  public NodeCore lastStarted() {
    return node == null ? null : node.lastStarted();
  }

  /** The speed of its clock with all drifts combined, within the limits of a clock. */
  double rate() {
    double product = rates.stream().reduce(1.0, (one, other) -> one * other);
    return Math.max(SLOWEST, Math.min(FASTEST, product));
  }
}
