package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The trace of a cluster, the listeners to its events, and the actions that run when it closes. */
public final class Events {
  public final Recorder recorder;
  private final ClusterWorld world;
  private final List<TraceEvent> all = new ArrayList<>(); // those of a simulation
  private final BoundedEvents bounded = new BoundedEvents(); // those of real time
  private List<Runnable> closeActions = new ArrayList<>(); // null once closed; guarded by this

  Events(ClusterWorld world) {
    this.world = world;
    recorder = new Recorder(world.seed(), world.isSimulated() ? all::add : bounded::add);
  }

  public Trace trace() {
    return recorder.trace(world.isSimulated() ? all : bounded.all());
  }

  /** At least this many of the newest events, if there are so many. */
  public List<TraceEvent> newest(int count) {
    return world.isSimulated() ? all : bounded.newest(count);
  }

  public void keep(Recorder.Keep much) {
    recorder.keep(much);
    bounded.lift();
  }

  /**
   * Adds a listener, which runs in the turns of nodes. If it adds further listeners, these belong to
   * the caller of this method and not to the node, so they outlive that node's crash.
   */
  public void listen(Consumer<TraceEvent> listener) {
    Objects.requireNonNull(listener);
    ListenerOwner owner = ListenerOwner.current();
    recorder.listen(event -> owner.runFor(() -> listener.accept(event)));
  }

  public void onClose(Runnable action) {
    Require.given("action", action);
    synchronized (this) {
      if (closeActions != null) {
        closeActions.add(action);
        return;
      }
    }
    run(action);
  }

  /** Runs the actions once, in the order in which they were added. */
  public void close() {
    List<Runnable> actions;
    synchronized (this) {
      actions = closeActions == null ? List.of() : closeActions;
      closeActions = null;
    }
    actions.forEach(Events::run);
    bounded.close();
  }

  private static void run(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException thrown) { // the cluster must close all the same
      System.getLogger(Cluster.class.getName())
          .log(System.Logger.Level.WARNING, "An action of onClose has failed", thrown);
    }
  }
}
