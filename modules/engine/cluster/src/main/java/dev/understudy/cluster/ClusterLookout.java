package dev.understudy.cluster;

import dev.understudy.cluster.internal.live.Glance;
import dev.understudy.cluster.internal.live.Lookout;
import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.cluster.internal.live.Peek;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the live pictures of one cluster. */
final class ClusterLookout implements Lookout {
  private static final int MAX_ANNOUNCEMENTS = 300;

  /** Public only because a service must be. */
  public static final class Provider implements Lookout.Source {
    @Override
    public Lookout of(Cluster cluster) {
      return cluster.lookout;
    }
  }

  private final ClusterWorld world;
  private final Members members;
  private final Map<Class<?>, Class<?>> seenStates =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final Recorder recorder;
  private final Deque<Notice> announcements = new ArrayDeque<>(); // guarded by this
  private final List<Consumer<Notice>> listeners = new ArrayList<>(); // guarded by this

  ClusterLookout(ClusterWorld world, Members members, Recorder recorder) {
    this.world = world;
    this.members = members;
    this.recorder = recorder;
  }

  @Override
  public List<Future<Glance>> look(Function<Peek, Glance> reader) {
    List<Future<Glance>> glances = new ArrayList<>();
    for (Member member : members.all()) {
      Node node = member.lastStarted();
      if (!member.client && node != null && node.life.hasStarted()) {
        glances.add(read(node, () -> reader.apply(new NodePeek(node, seenStates))));
      }
    }
    return glances;
  }

  @Override
  public void listen(Consumer<TraceEvent> listener) {
    recorder.listenToAll(listener);
  }

  @Override
  public synchronized void announce(Notice notice) {
    announcements.add(notice);
    if (announcements.size() > MAX_ANNOUNCEMENTS) {
      announcements.remove();
    }
    listeners.forEach(listener -> listener.accept(notice));
  }

  @Override
  public synchronized void onAnnouncement(Consumer<Notice> listener) {
    announcements.forEach(listener);
    listeners.add(listener);
  }

  private Future<Glance> read(Node node, Supplier<Glance> reader) {
    try {
      return world.inspectLater(node, reader);
    } catch (RuntimeException | AssertionError thrown) { // a picture must not fail a run
      return Future.failedFuture(thrown);
    }
  }
}
