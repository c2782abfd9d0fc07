package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.trace.Trace;
import dev.understudy.display.DiagramOptions;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.display.internal.scene.Composition;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Draws a diagram from back to front: heading, bands, lanes, arrows, marks and finally all text.
 */
public final class DiagramPainter {
  public static final int USUAL_EVENTS = 400;
  private static final String NOTHING = "Nothing happened: the trace has no events here.";
  private static final double SCREEN = 700;
  private static final double SLIDE = 464; // below the heading, for labels of 18 pixels
  private static final double NAMES = 30;
  private static final double TALL = 620;
  private static final double LINE = 16;
  private static final List<Double> SQUEEZES = List.of(1.0, 0.9, 0.8, 0.7, 0.62);
  private static final double SCREEN_SQUEEZE = 0.7; // beyond that, messages are left out

  /** The vertical positions of the parts of a picture. */
  private record Frame(
      Layout layout, Legend legend, double names, TimeScale time, List<String> footer) {
    boolean isTall() {
      return time.bottom() - time.top() > TALL;
    }

    double height() {
      return time.bottom() + (isTall() ? NAMES : 0) + LINE * footer.size() + 6;
    }
  }

  private final DiagramOptions options;
  private final Wording words;
  private final boolean isInFull;
  private final Composition drawn;

  public DiagramPainter(Trace trace, DiagramOptions options, Selection selection) {
    this.options = options;
    this.words = new Wording(trace, selection);
    this.isInFull = selection.isInFull || options.maximumEvents() != USUAL_EVENTS;
    Composer composer = new Composer(trace, options, selection);
    this.drawn = isInFull
        ? composer.inFull()
        : composer.fitting(
            part -> isBlank(part) || fitsSlide(frame(part)),
            part -> isBlank(part) || frame(part).height() <= SCREEN);
  }

  public String inWords() {
    if (isBlank(drawn)) {
      return NOTHING;
    }
    List<String> lines = new ArrayList<>(List.of(new DiagramWords(drawn, words).text()));
    lines.addAll(leftOut(drawn.scene()));
    return String.join("\n", lines);
  }

  public String paint() {
    if (isBlank(drawn)) {
      return paintNothing();
    }
    Frame frame = frame(drawn);
    Layout layout = frame.layout();
    Svg svg = new Svg(
        layout.width(),
        frame.height(),
        title().isEmpty() ? "Space-time diagram" : title(),
        "data-lanes",
        layout.lanes().size(),
        "data-legend",
        frame.legend().size());
    double footer = frame.height() - LINE * frame.footer().size() - 6;
    Labels labels = new Labels(layout.axis() + 2, layout.width(), footer + 3);
    labels.block(Area.upright(0, 0, layout.width(), frame.names()));
    Stage stage = new Stage(drawn.scene(), layout, frame.time(), svg, labels, words);
    paintHeading(svg, layout.width());
    svg.group("font-size", Labels.SIZE, "font-family", Labels.FONT);
    frame.legend().paint(svg, frame.names() - frame.legend().height());
    paintBody(stage, drawn, frame.names());
    LanePainter lanes = new LanePainter(stage);
    lanes.paintNames(frame.names());
    if (frame.isTall()) {
      lanes.paintNames(frame.time().bottom() + 4);
    }
    for (String line : frame.footer()) {
      footer += LINE;
      svg.text(16, footer, line, "font-style", "italic", "fill", Palette.RUST);
    }
    labels.paint(svg);
    return svg.endGroup().finish(inWords());
  }

  private static boolean isBlank(Composition what) {
    return what.scene().isEmpty() || what.moments().isEmpty();
  }

  /** Moves the rows closer together if the picture then fits a slide, or else a screen. */
  private Frame frame(Composition what) {
    Scene scene = what.scene();
    Layout layout = Layout.of(scene, words, AxisPainter.width(what), options.width());
    boolean isBroken = scale(0, what, 1, layout).breaks().stream().anyMatch(TimeScale.Break::isCut);
    Legend legend = new Legend(scene, what.ticking(), words, isBroken, 16, layout.width() - 10);
    if (!isInFull) {
      legend.shorten();
    }
    double names = headingHeight(layout) + 4 + legend.height();
    List<String> footer = footer(scene, layout.width());
    Function<Double, Frame> squeezed =
        by -> new Frame(layout, legend, names, scale(names + 20, what, by, layout), footer);
    Frame usual = squeezed.apply(1.0);
    if (isInFull) {
      return usual;
    }
    return SQUEEZES.stream()
        .map(squeezed)
        .filter(this::fitsSlide)
        .findFirst()
        .orElseGet(() -> usual.height() <= SCREEN ? usual : squeezed.apply(SCREEN_SQUEEZE));
  }

  private boolean fitsSlide(Frame frame) {
    return frame.height() - headingHeight(frame.layout()) <= SLIDE;
  }

  private double headingHeight(Layout layout) {
    return title().isEmpty() ? 0 : 12 + 20 * heading(layout.width()).size();
  }

  private static List<String> footer(Scene scene, double width) {
    List<String> parts = leftOut(scene);
    return parts.isEmpty()
        ? parts
        : Text.wrap(String.join("  ·  ", parts), Labels.MEASURE, width - 24, 4);
  }

  private static List<String> leftOut(Scene scene) {
    List<String> parts = new ArrayList<>(scene.outside().forgotten());
    parts.add(events(scene.outside().earlier(), "earlier"));
    parts.add(events(scene.outside().later(), "later"));
    scene.lanes().stream()
        .filter(Lane::isShared)
        .forEach(lane -> parts.add(lane.name() + ": " + String.join(", ", lane.nodes())));
    List<String> notDrawn = scene.outside().notDrawn();
    parts.add(notDrawn.isEmpty() ? "" : "not drawn: " + String.join(", ", notDrawn));
    parts.removeIf(String::isEmpty);
    return parts;
  }

  private static String events(int count, String when) {
    return count == 0 ? "" : Text.number(count) + (count == 1 ? " event " : " events ") + when;
  }

  private static TimeScale scale(double top, Composition what, double squeeze, Layout layout) {
    return new TimeScale(
        top,
        what,
        squeeze,
        m -> 16 + 7.0 * Math.abs(layout.index(m.from()) - layout.index(m.to())));
  }

  private static void paintBody(Stage stage, Composition what, double names) {
    FaultPainter faults = new FaultPainter(stage);
    LanePainter lanes = new LanePainter(stage);
    AxisPainter axis = new AxisPainter(stage);
    MessagePainter messages =
        new MessagePainter(stage, what.ticking(), what.highlighted().orElse(null));
    faults.paintBands();
    stage.scene().bands().forEach(lanes::paintBand);
    axis.paintTimes(Ticks.of(what), names);
    lanes.paintLines();
    axis.paintBreaks();
    messages.paintHighlight();
    new CallPainter(stage).paint();
    messages.paint();
    faults.paintSigns();
    lanes.paintMarks();
  }

  private String title() {
    return options.title();
  }

  private List<String> heading(double width) {
    return Text.wrap(title(), 15 * 1.14, width - 32, 3); // bold is wider
  }

  private void paintHeading(Svg svg, double width) {
    if (!title().isEmpty()) {
      double y = 26;
      for (String line : heading(width)) {
        svg.text(16, y, line, "font-size", 15, "font-weight", "bold");
        y += 20;
      }
    }
  }

  private String paintNothing() {
    Svg svg = new Svg(420, 90, title().isEmpty() ? "Space-time diagram" : title());
    paintHeading(svg, 420);
    return svg.text(16, 58, NOTHING, "font-size", 12, "fill", Palette.MUTED).finish(NOTHING);
  }
}
