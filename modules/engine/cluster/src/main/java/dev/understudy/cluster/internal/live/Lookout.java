package dev.understudy.cluster.internal.live;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;

/** A live picture's access to one cluster. Any thread may call it, and no method waits. */
public interface Lookout {
  /** A service of the module {@code cluster}, so that {@link Cluster} needs no public method. */
  interface Source {
    Lookout of(Cluster cluster);
  }

  static Lookout of(Cluster cluster) {
    return ServiceLoader.load(Source.class, Cluster.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException(
                "the files in META-INF/services of understudy-cluster are missing: keep them when you merge jars"))
        .of(cluster);
  }

  /** Runs the reader on the event loop of each node that has started and is no client. */
  List<Future<Glance>> look(Function<Peek, Glance> reader);

  /** Like {@link Cluster#listen}, but also for messages and saved records. */
  void listen(Consumer<TraceEvent> listener);

  /** Tells all pictures of this cluster, also later ones. */
  void announce(Notice notice);

  /** Passes the latest announcements to the listener, and then each new one. */
  void onAnnouncement(Consumer<Notice> listener);
}
