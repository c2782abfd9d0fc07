package dev.understudy.display;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.display.internal.diagram.Composer;
import dev.understudy.display.internal.diagram.DiagramPainter;
import dev.understudy.display.internal.markup.Figure;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Culprit;
import dev.understudy.display.internal.scene.Highlight;
import dev.understudy.display.internal.scene.Lanes;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.ShortText;
import dev.understudy.display.internal.scene.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A trace as a picture, with a lane for every node and client. Time flows downward, and messages
 * are arrows whose slant shows how long they took (Lamport's space-time diagram, turned upside
 * down).
 *
 * <p>Time is not to scale: idle periods are compressed, and long ones are cut out.
 * Periodic messages are counted instead of drawn if nothing else happened. A label without enough
 * room is omitted, unless its arrow is highlighted or named; {@link #text()} contains everything.
 *
 * <p>The picture fits on a screen: 700 pixels in height, six lanes, six entries in the legend. If
 * the trace needs more, it omits repetitions, then what does not lead to the highlighted arrow, then
 * what is far from it, and says so in its last line.
 *
 * <p>A node's note {@code "lease for 250 ms"} is drawn as a band on its lane, for that time on the
 * node's clock. Another such note renews the lease; {@code "lease ends"} or a crash ends it early.
 *
 * <p>Methods that take names throw {@link IllegalArgumentException} for one that the trace lacks.
 */
public final class SpaceTimeDiagram implements Picture {
  private static final int TEXT_LINES = 200;

  private final Trace trace;
  private final DiagramOptions options;
  private final Selection selection;

  private SpaceTimeDiagram(Trace trace, DiagramOptions options, Selection selection) {
    this.selection = selection;
    this.trace = Objects.requireNonNull(trace, "trace");
    this.options = Objects.requireNonNull(options, "options");
  }

  /** Creates the picture of a trace. It is drawn only when it is shown. */
  public static SpaceTimeDiagram of(Trace trace, DiagramOptions options) {
    return new SpaceTimeDiagram(trace, options, new Selection());
  }

  /**
   * A copy that highlights the last arrow whose description contains all these texts, if there is one.
   * A description reads {@code #7 athens -> byzantium Copy[key=d]}, followed by {@code lost} if the
   * message was. Of a long trace, the part around that arrow is drawn, unless the options name another.
   */
  public SpaceTimeDiagram highlight(String... texts) {
    return with(copy -> copy.highlight = new Highlight(List.of(texts), false));
  }

  /** Like {@link #highlight}, for the first such arrow. */
  public SpaceTimeDiagram highlightFirst(String... texts) {
    return with(copy -> copy.highlight = new Highlight(List.of(texts), true));
  }

  /**
   * A copy that shows the moment at which a promise was broken, and highlights its message. That is
   * where a node stopped with this failure; else the {@link DiagramOptions#moment} if something
   * happened then; else the last message that the failure quotes; else the last unusual event.
   * If it quotes two, as in "A replaced B", it is the first delivery of A after one of B.
   * The last fault before it is shown too, if there is room.
   *
   * @param failure the words of the failure; null counts as none
   */
  public SpaceTimeDiagram explaining(String failure) {
    Culprit culprit = Culprit.of(trace.events(), failure == null ? "" : failure, options.moment());
    return new SpaceTimeDiagram(
        trace, culprit.moment().map(options::around).orElse(options), selection.with(copy -> {
          copy.highlight = culprit.arrow();
          copy.faultAt = culprit.faultAt();
        }));
  }

  /**
   * A copy that ends with the highlighted arrow, and has only the events that lead to it, the roles
   * and the faults. If no arrow is highlighted, nothing is left out.
   */
  public SpaceTimeDiagram causes() {
    return with(copy -> copy.isCausesOnly = true);
  }

  /**
   * A copy with the messages of these types only, such as {@code "Ack"}, and without idle lanes. It
   * has {@code "disk writes"} only if they are named, too.
   */
  public SpaceTimeDiagram only(String... types) {
    check(
        "message type",
        List.of(types),
        Stream.concat(types().stream(), Stream.of(Selection.DISK)).toList());
    return with(copy -> copy.only.addAll(List.of(types)));
  }

  /**
   * A copy without some nodes, types of messages or kinds of faults ({@code "loss"}), or without
   * {@code "calls"}, {@code "disk writes"}, {@code "notes"} or {@code "roles"}. The highlighted arrow
   * and its lanes stay.
   */
  public SpaceTimeDiagram without(String... names) {
    List<String> known = new ArrayList<>(nodes());
    known.addAll(types());
    known.addAll(Selection.PARTS);
    Stream.of(FaultKind.values())
        .map(FaultKind::words)
        .filter(List.of(names)::contains)
        .forEach(known::add);
    check("node, message type or kind of fault", List.of(names), known);
    return with(copy -> copy.without.addAll(List.of(names)));
  }

  /** A copy in which these nodes share one lane. Their roles and messages to each other are omitted. */
  public SpaceTimeDiagram fold(String lane, String... nodes) {
    check("node", List.of(nodes), nodes());
    return with(copy -> List.of(nodes).forEach(node -> copy.laneOfNode.put(node, lane)));
  }

  /** A copy that shows only what happened between two moments, both inclusive. */
  public SpaceTimeDiagram between(Duration first, Duration last) {
    return new SpaceTimeDiagram(trace, options.between(first, last), selection);
  }

  /** A copy with other labels on the arrows of one type. */
  public <M> SpaceTimeDiagram label(Class<M> type, Function<? super M, String> label) {
    return with(copy -> copy.labels.put(type, message -> label.apply(type.cast(message))));
  }

  /** A copy with a band on a node's lane, for the time in which it holds a lease, a lock or the like. */
  public SpaceTimeDiagram band(String node, Duration from, Duration to, String name) {
    check("node", List.of(node), nodes());
    if (to.compareTo(from) < 0) {
      throw new IllegalArgumentException("the band ends before it begins: give from <= to");
    }
    return with(copy -> copy.bands.add(new Scene.Band(node, from.toNanos(), to.toNanos(), name)));
  }

  /** A copy that takes the room that it needs, for up to {@link DiagramOptions#maximumEvents} events. */
  public SpaceTimeDiagram inFull() {
    return with(copy -> copy.isInFull = true);
  }

  /** A copy for a trace that has only some events of its run. It says so, and calls no gap idle. */
  public SpaceTimeDiagram asExcerpt() {
    return with(copy -> copy.isExcerpt = true);
  }

  private SpaceTimeDiagram with(Consumer<Selection> change) {
    return new SpaceTimeDiagram(trace, options, selection.with(change));
  }

  private List<String> nodes() {
    return Lanes.of(trace).stream().map(Scene.Lane::name).toList();
  }

  private List<String> types() {
    return trace.events().stream()
        .filter(Sent.class::isInstance)
        .map(event -> ShortText.type(String.valueOf(((Sent) event).message())))
        .distinct()
        .toList();
  }

  private static void check(String what, List<String> names, List<String> known) {
    for (String name : names) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(
            "the trace has no " + what + " \"" + name + "\"; give one of " + known);
      }
    }
  }

  @Override
  public String title() {
    return options.title();
  }

  @Override
  public String svg() {
    return new DiagramPainter(trace, options, selection).paint();
  }

  @Override
  public String inWords() {
    return new DiagramPainter(trace, options, selection).inWords();
  }

  @Override
  public String html() {
    DiagramPainter painter = new DiagramPainter(trace, options, selection); // composes only once
    return Figure.html(title(), painter.paint(), painter.inWords());
  }

  /**
   * The trace as text, with one event per line: at most 200 lines, and one that counts the rest.
   */
  @Override
  public String text() {
    List<String> lines = trace.events().stream()
        .filter(e -> isIn(Duration.ofNanos(e.atNanos())))
        .map(new Wording(trace, selection)::line)
        .toList();
    String head = options.title().isEmpty() ? "" : options.title() + "\n";
    if (!selection.highlight.equals(Highlight.NONE)) {
      head += "highlighted: "
          + new Composer(trace, options, selection)
              .highlighted()
              .map(Highlight::describe)
              .orElse("nothing")
          + "\n";
    }
    if (lines.isEmpty()) {
      return head + "nothing happened";
    }
    String body = String.join("\n", lines.subList(0, Math.min(TEXT_LINES, lines.size())));
    int rest = lines.size() - TEXT_LINES;
    return head + body + (rest > 0 ? "\n… " + Text.number(rest) + " more events" : "");
  }

  @Override
  public String toString() {
    return text();
  }

  private boolean isIn(Duration at) {
    return at.compareTo(options.from()) >= 0 && at.compareTo(options.to()) <= 0;
  }
}
