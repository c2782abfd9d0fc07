package dev.understudy.cluster;

import dev.understudy.cluster.internal.codec.Footprint;
import dev.understudy.cluster.internal.control.Events;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.List;
import java.util.stream.Collectors;

/** The last events before a failure, attached to it as a suppressed exception. */
public final class LastEvents extends RuntimeException {
  /** They are chosen among so many of the newest events, or fewer if these are large. */
  static final int MAX_SEARCHED = 20_000;

  private static final long MAX_SEARCHED_BYTES = 4L << 20;
  private static final long serialVersionUID = 1;
  private static final int MOST = 20;

  LastEvents(Events ofCluster) {
    this(ofCluster.newest(MAX_SEARCHED));
  }

  LastEvents(List<TraceEvent> events) {
    super(text(new Trace(0, searched(events), 0).last(MOST)), null, false, false);
  }

  private static List<TraceEvent> searched(List<TraceEvent> events) {
    int count = 0;
    long bytes = 0;
    while (count < Math.min(events.size(), MAX_SEARCHED)
        && (count < MOST || bytes < MAX_SEARCHED_BYTES)) {
      count++;
      bytes += Footprint.of(events.get(events.size() - count));
    }
    return events.subList(events.size() - count, events.size());
  }

  private static String text(List<TraceEvent> events) {
    return events.stream()
        .map(Trace::line)
        .collect(Collectors.joining("\n", "the last events were\n", ""));
  }
}
