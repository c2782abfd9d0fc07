package dev.understudy.sockets.internal.traffic;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.cluster.trace.TraceEvent.Dropped;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.Display;
import dev.understudy.display.Rendered;
import dev.understudy.display.SpaceTimeDiagram;
import dev.understudy.sim.HttpDiagram;
import dev.understudy.sim.SocketLayer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Draws what an {@link HttpLog} had at one moment. */
public final class Drawing implements HttpDiagram, Rendered {
  /** The layer that made it. */
  public final SocketLayer layer;

  private final HttpLog log;
  private final Trace trace;
  private final UnaryOperator<SpaceTimeDiagram> choice;

  public Drawing(SocketLayer layer, HttpLog log) {
    this(layer, log, log.trace(), null);
  }

  /** Without a choice, it shows what is near the last event. */
  private Drawing(
      SocketLayer layer, HttpLog log, Trace trace, UnaryOperator<SpaceTimeDiagram> choice) {
    this.layer = layer;
    this.log = log;
    this.trace = trace;
    this.choice = choice;
  }

  @Override
  public HttpDiagram between(Duration first, Duration last) {
    return then(diagram -> diagram.between(first, last));
  }

  @Override
  public HttpDiagram highlight(String... texts) {
    return then(diagram -> diagram.highlight(texts));
  }

  private Drawing then(UnaryOperator<SpaceTimeDiagram> next) {
    return new Drawing(
        layer, log, trace, choice == null ? next : all -> next.apply(choice.apply(all)));
  }

  @Override
  public HttpDiagram without(String text) {
    List<TraceEvent> rest =
        trace.events().stream().filter(event -> !label(event).contains(text)).toList();
    return new Drawing(layer, log, new Trace(trace.seed(), rest, trace.hash()), choice);
  }

  private static String label(TraceEvent event) {
    if (event instanceof Sent sent) {
      return sent.message().toString();
    } else if (event instanceof Delivered delivered) {
      return delivered.message().toString();
    }
    return event instanceof Dropped dropped ? dropped.message().toString() : "";
  }

  @Override
  public boolean isEmpty() {
    return trace.events().stream().noneMatch(Sent.class::isInstance);
  }

  @Override
  public String last(int events) {
    return trace.events().stream()
        .skip(Math.max(0, trace.events().size() - events))
        .map(Trace::line)
        .collect(Collectors.joining("\n"));
  }

  @Override
  public String report() {
    return log.story();
  }

  private SpaceTimeDiagram diagram() {
    DiagramOptions options =
        DiagramOptions.titled("HTTP requests and answers, seed " + trace.seed());
    if (choice != null) {
      return choice.apply(Display.diagram(trace, options));
    }
    long endNanos = trace.events().stream().mapToLong(TraceEvent::atNanos).max().orElse(0);
    return Display.diagram(trace, options.around(Duration.ofNanos(endNanos)));
  }

  @Override
  public String svg() {
    return diagram().svg();
  }

  @Override
  public String html() {
    return diagram().html();
  }

  @Override
  public String text() {
    return diagram().text();
  }

  @Override
  public Map<String, String> mimeBundle() {
    return diagram().mimeBundle();
  }

  @Override
  public String toString() {
    return text();
  }
}
