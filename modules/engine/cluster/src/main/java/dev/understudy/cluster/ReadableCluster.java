package dev.understudy.cluster;

import dev.understudy.cluster.internal.control.ClusterCore;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The methods of a {@link Cluster} that read its nodes and its trace. No virtual time passes in them. */
public abstract sealed class ReadableCluster permits BreakableCluster {
  final ClusterWorld world;
  final ClusterCore core;

  ReadableCluster(ClusterWorld world) {
    this.world = world;
    core = new ClusterCore(world);
  }

  /** The time since this cluster was created. */
  public Duration now() {
    return Duration.ofNanos(world.nowNanos());
  }

  /** The names of the members, in the order in which they were started. */
  public List<String> members() {
    return core.members.names();
  }

  /** True if the cluster runs in virtual time. */
  public boolean isSimulated() {
    return world.isSimulated();
  }

  /** False while a node is down or starting, and after a disk error has made it stop. */
  public boolean isRunning(String name) {
    return core.members.get(name).isRunning();
  }

  /** Why a node has stopped by itself, such as a full disk or a refused folder; else empty. */
  public Optional<Throwable> failure(String name) {
    return Optional.ofNullable(core.members.get(name).node().life().failure().result());
  }

  /**
   * The running nodes whose last traced role {@linkplain NodeView#isLeading leads}, the highest epoch
   * first. One that was replaced counts until it finds out.
   */
  public List<String> leaders() {
    return core.inspector.leaders();
  }

  /**
   * Returns the current state of a node, or the last state of a crashed one. It includes changes
   * that are not yet flushed. To see what survives a crash, crash and restart the node first. For
   * the type of your state machine's state, it returns a copy of what this member has applied.
   *
   * @throws IllegalStateException if the node has not started yet
   */
  public <S extends Record> S state(String name, Class<S> type) {
    return core.inspector.state(name, type);
  }

  /** The same for a state machine whose state is no record, as in {@code state(name, Map.class)}. */
  public <S> S state(CharSequence name, Class<S> type) {
    // With a String, this method would have the same erased parameters as the one for records.
    return core.inspector.state(name.toString(), type);
  }

  /**
   * Reads from a node between two of its turns, or from the last memory of one that is down. The
   * reader should copy a collection that it returns.
   */
  public <N extends Node, T> T read(String name, Class<N> type, Function<? super N, T> reader) {
    return core.inspector.read(name, type, reader);
  }

  /**
   * Reads from every running node of this class. The values are by name, in the order of start.
   *
   * @throws IllegalArgumentException if no node has this class, whether it runs or not
   */
  public <N extends Node, T> Map<String, T> read(Class<N> type, Function<? super N, T> reader) {
    return core.inspector.read(type, reader);
  }

  /** The nodes and the faults as they are now. */
  public ClusterView view() {
    return new ClusterView(now(), core.inspector.views(), core.faults.inWords());
  }

  /** The {@link #view} as text. A cluster of processes, whose data may be private, names its members. */
  @Override
  public String toString() {
    try {
      return world.placement().isPresent()
          ? "a cluster of " + members()
          : view().toString();
    } catch (RuntimeException unreadable) {
      return "a cluster of " + members() + ", which cannot be read: " + unreadable.getMessage();
    }
  }

  /**
   * Returns the files in which this node set data aside for its operator before it deleted it, by
   * name. Call it while the node is not flushing, or after {@link Cluster#runFor}.
   */
  public List<SetAside> setAside(String name) {
    return core.members.get(name).journal().setAside();
  }

  /**
   * The size of all files on a node's disk, synced or not. Replaced records count until snapshots
   * have made them unnecessary.
   *
   * @throws UnsupportedOperationException in real time
   */
  public long diskBytes(String name) {
    return world.disk(core.members.get(name).name).disk().used();
  }

  // The trace

  /**
   * Everything that has happened so far. In real time the trace has two bounds, unless {@link #keep}
   * was called. Messages, timers, saves and notes may take a sixteenth of the heap, up to 64 MiB.
   * Calls, roles and faults may take an eighth. The running clusters of a JVM share both bounds.
   * Beyond one, the trace forgets the oldest of these events, and begins with a note that says so.
   *
   * @see Trace#hasShortenedHistory
   */
  public Trace trace() {
    return core.events.trace();
  }

  /** Adds a remark to the trace, on the lane of this node: what a test did to it, for example. */
  public void note(String name, String remark) {
    core.members.checkKnown(name);
    core.events.recorder.add(new TraceEvent.Noted(now().toNanos(), name, remark));
  }

  /**
   * Sets how much of the trace is kept from now on, and lifts the bounds of a {@link #trace} in real
   * time. What was forgotten before does not come back. If calls were dropped since the last {@code
   * keep(EVENTS)}, a check says "unknown" instead of "linearizable". {@code HASH} and {@code NOTHING}
   * drop calls too. What was dropped before the last {@code keep(EVENTS)} counts as a warm-up, which
   * no check sees, so give it keys of its own.
   */
  public void keep(Recorder.Keep much) {
    core.events.keep(much);
  }

  /**
   * Adds a listener for every further event, even if the trace does not keep it: changes of
   * roles, calls of clients and their outcomes, faults. Sent and delivered messages and saved and
   * flushed records are not reported. In real time the event loops of the nodes call the listener.
   */
  public void listen(Consumer<TraceEvent> listener) {
    core.events.listen(listener);
  }
}
