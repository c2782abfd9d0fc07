package dev.understudy.display.internal.live;

import static dev.understudy.display.internal.live.FrameSize.TEXT;

import dev.understudy.display.internal.live.Story.News;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.List;

/** Draws a member as a box with its role, and with its log or its values. All have the same size. */
final class BoxPainter {
  static final double WIDTH = 184;

  private static final String WHITE = "#ffffff";
  static final String STORED = "#bfe1f6";
  private static final String TO_DROP = "#f4ab85";
  private static final double HEAD = 54; // the name and the role
  private static final double LINE = 20;
  private static final double BAR = WIDTH - 16;
  private static final double MIN_PART = 4; // of a bar, so that one entry of many is seen

  private final Moment moment;
  private final long longestLog;
  private final int lines; // below the role

  BoxPainter(Moment moment) {
    this.moment = moment;
    List<LogBar> logs =
        moment.drawn().stream().flatMap(name -> moment.log(name).stream()).toList();
    longestLog = logs.stream().mapToLong(log -> log.data().count()).reduce(1, Math::max);
    boolean hasValues = !moment.story().copies.shown().isEmpty();
    lines = hasValues || !logs.isEmpty() ? 2 : 0;
  }

  double height() {
    return HEAD + lines * LINE;
  }

  /** Takes the centre of the box. */
  void paint(Svg svg, String name, double x, double y) {
    NodeRow node = moment.story().nodes.get(name);
    double top = y - height() / 2;
    boolean isStill = node.isDown() || node.isPaused() || node.waking != null;
    boolean leads = node.leads() && !moment.isAlone();
    String edge = isStill || node.leads()
        ? Palette.INK
        : moment.story().colourOf(node.state().name());
    svg.group(
        "fill", isStill ? Palette.FAINT : leads ? Palette.ORANGE : WHITE,
        "stroke", node.is(NodeRow.FENCED) ? Tone.PROTECTION.colour : edge,
        "stroke-width", 3,
        "stroke-dasharray", isStill ? "7 5" : "none");
    svg.rect(x - WIDTH / 2, top, WIDTH, height(), "rx", 10).endGroup();
    svg.group("text-anchor", "middle");
    svg.text(
        x, top + 24, Text.cutName(name, 23, WIDTH - 6), "font-size", 21, "font-weight", "bold");
    String state = moment.state(name);
    if (Text.width(state, TEXT) > WIDTH) {
      state = node.isPaused()
          ? NodeRow.PAUSED
          : node.is(NodeRow.FENCED) ? "switched off" : node.state().name();
    }
    svg.text(x, top + 43, Text.cut(state, TEXT, WIDTH));
    String alert = isStill || leads ? Palette.INK : Palette.RUST; // legible on the fill
    moment.log(name).ifPresent(log -> paintLog(svg, log, x, top + HEAD - 4, alert));
    paintValues(svg, moment.values(name), x, top + HEAD + 11, alert);
    svg.endGroup();
  }

  private void paintLog(Svg svg, LogBar log, double x, double top, String alert) {
    double left = x - BAR / 2;
    double length = widthOf(log.data().count());
    double toDrop = log.data().unit() == log.unit() ? widthOf(log.toDrop()) : 0;
    svg.rect(left, top, BAR, LINE, "fill", WHITE);
    svg.rect(left, top, length, LINE, "fill", STORED);
    svg.rect(left + length - toDrop, top, toDrop, LINE, "fill", TO_DROP);
    svg.rect(left, top, BAR, LINE, "fill", "none", "stroke", Palette.MUTED);
    List<String> parts = log.parts();
    int inBar = parts.size() > 2 ? 1 : 0; // of three numbers, the length matters least
    svg.text(x, top + 15.5, parts.get(inBar));
    if (parts.size() > 1) {
      svg.text(x, top + LINE + 17, parts.get(inBar + 1), "fill", alert);
    }
  }

  /** A single value may take both lines. */
  private void paintValues(Svg svg, List<News> values, double x, double top, String alert) {
    double y = top;
    for (News value : values) {
      for (String line : Text.wrap(value.text(), TEXT, WIDTH - 4, lines / values.size())) {
        svg.text(x, y, line, "fill", value.tone() == Tone.HARM ? alert : Palette.INK);
        y += LINE;
      }
    }
  }

  private double widthOf(long entries) {
    return entries == 0 ? 0 : Math.max(MIN_PART, BAR * entries / longestLog);
  }
}
