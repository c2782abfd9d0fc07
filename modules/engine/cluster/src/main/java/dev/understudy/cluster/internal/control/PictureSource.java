package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.cluster.internal.live.Endings;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.NodeReader;
import dev.understudy.cluster.internal.world.ClusterWorld;
import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.WriteTally;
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

/** What the live pictures of one cluster read from it. Any thread may call it, and no method waits. */
public final class PictureSource {
  private static final int MAX_ANNOUNCEMENTS = 300;

  private record Tallied(NodeCore start, WriteTally tally) {}

  private final ClusterWorld world;
  private final Members members;
  private final Map<Class<?>, Class<?>> seenStates =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final Map<String, Tallied> tallies = Collections.synchronizedMap(new LinkedHashMap<>());
  private final Recorder recorder;
  private final Deque<Notice> announcements = new ArrayDeque<>(); // guarded by this
  private final List<Consumer<Notice>> listeners = new ArrayList<>(); // guarded by this
  private final Map<String, List<LostWrites>> losses = new LinkedHashMap<>(); // guarded by this

  PictureSource(ClusterWorld world, Members members, Recorder recorder) {
    this.world = world;
    this.members = members;
    this.recorder = recorder;
  }

  /** Runs the reader on the event loop of each node that has started and is no client. */
  public List<Future<NodeSummary>> look(Function<InspectedNode, NodeSummary> reader) {
    List<Future<NodeSummary>> summaries = new ArrayList<>();
    for (Member member : members.all()) {
      NodeCore node = member.lastStarted();
      if (!member.client && node != null && node.life().hasStarted()) {
        summaries.add(read(
            node, () -> reader.apply(new NodeReader(node, seenStates, () -> tallyOf(node)))));
      }
    }
    return summaries;
  }

  /** Like {@link Cluster#listen}, but also for messages and saved records. */
  public void listen(Consumer<TraceEvent> listener) {
    recorder.listenToAll(listener);
  }

  /** The causes behind the events that end a node. */
  public Endings endings() {
    return members.endings;
  }

  /** Keeps the stretches of a client's lost writes. The trace has only their sum. */
  public synchronized void noteLosses(String client, List<LostWrites> stretches) {
    losses.put(client, stretches);
  }

  /** The lost writes of this client that the latest audit has found. */
  public synchronized List<LostWrites> lossesOf(String client) {
    return losses.getOrDefault(client, List.of());
  }

  /** Tells all pictures of this cluster, also later ones. */
  public synchronized void announce(Notice notice) {
    announcements.add(notice);
    if (announcements.size() > MAX_ANNOUNCEMENTS) {
      announcements.remove();
    }
    listeners.forEach(listener -> listener.accept(notice));
  }

  /** Passes the latest announcements to the listener, and then each new one. */
  public synchronized void onAnnouncement(Consumer<Notice> listener) {
    announcements.forEach(listener);
    listeners.add(listener);
  }

  private WriteTally tallyOf(NodeCore node) {
    return tallies
        .compute(
            node.self(),
            (name, old) ->
                old != null && old.start().equals(node) ? old : new Tallied(node, new WriteTally()))
        .tally();
  }

  private Future<NodeSummary> read(NodeCore node, Supplier<NodeSummary> reader) {
    try {
      return world.inspectLater(node, reader);
    } catch (RuntimeException | AssertionError thrown) { // a picture must not fail a run
      return Future.failedFuture(thrown);
    }
  }
}
