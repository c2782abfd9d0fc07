package dev.understudy.display.internal.live;

import static dev.understudy.display.internal.live.FoldedAxis.SECOND;
import static dev.understudy.display.internal.live.FrameSize.TEXT;

import dev.understudy.cluster.internal.LostWrites;
import dev.understudy.display.internal.live.FoldedAxis.Part;
import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.live.Story.Label;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Draws the past of a {@link Moment}: rows for the faults and backups, and one for each node, client and alarm. */
public final class StripPainter {
  private static final String WHITE = "#ffffff";
  private static final String BLUSH = "#fbe3d4";
  private static final double LEFT = 146;
  private static final double RIGHT = FrameSize.WIDTH - FrameSize.MARGIN;
  private static final double MIN_ROW = 20;
  private static final double MAX_ROW = 28;
  private static final double AXIS = 26;
  private static final double LEGEND = 24;
  private static final double MIN_DETAILS = 240; // pixels, for a part of a fault's details
  private static final int MAX_FAULT_ROWS = 3;
  private static final long MILLI = 1_000_000;

  private final Moment moment;
  private final Story story;
  private final FoldedAxis axis;
  private final List<List<Span<Label>>> faultRows = new ArrayList<>(List.of(new ArrayList<>()));
  private final int rows;
  private final double pitch; // the height of a row
  private int hiddenFaults;
  private Svg svg;
  private double y;

  /** Many rows move together, to fit into this height if they can. */
  public StripPainter(Moment moment, double room) {
    this.moment = moment;
    story = moment.story();
    axis = new FoldedAxis(moment, LEFT, RIGHT);
    // The longest first, because these matter most if there are too many.
    Stream.concat(story.endedFaults.all().stream(), story.faults.values().stream())
        .filter(fault -> fault.to() >= axis.start())
        .sorted(Comparator.comparingLong(fault -> fault.from() - Math.min(fault.to(), story.now())))
        .forEach(this::place);
    int backupRows = story.backups.spans.isEmpty() ? 0 : 1;
    rows = faultRows.size()
        + backupRows
        + moment.rows().size()
        + story.clients.size()
        + story.alarms.size();
    pitch = Math.max(MIN_ROW, Math.min(MAX_ROW, Math.floor((room - AXIS - LEGEND) / rows)));
  }

  public double height() {
    return rows * pitch + AXIS + (story.clients.isEmpty() ? 0 : LEGEND);
  }

  public void paint(Svg into, double top) {
    svg = into;
    y = top;
    paintFolds(rows * pitch);
    for (int i = 0; i < faultRows.size(); i++) {
      faultRows.get(i).forEach(this::paintFault);
      boolean saysMore = hiddenFaults > 0 && i == faultRows.size() - 1;
      endRow(i == 0 ? "faults" : saysMore ? "and " + hiddenFaults + " more" : "");
    }
    if (!story.backups.spans.isEmpty()) {
      paintMarks(story.backups, Palette.BLUE);
      endRow("backups");
    }
    moment.rows().forEach(this::paintNode);
    story.clients.forEach(this::paintClient);
    story.alarms.forEach(this::paintAlarm);
    paintAxis(top);
    if (!story.clients.isEmpty()) {
      paintLegend();
    }
  }

  private void place(Span<Label> fault) {
    for (List<Span<Label>> row : faultRows) {
      if (row.stream().allMatch(it -> it.to() <= fault.from() || fault.to() <= it.from())) {
        row.add(fault);
        return;
      }
    }
    if (faultRows.size() < MAX_FAULT_ROWS) {
      faultRows.add(new ArrayList<>(List.of(fault)));
    } else {
      hiddenFaults++;
    }
  }

  /** A short bar names only the kind, which says more than the first letters of a node. */
  private void paintFault(Span<Label> fault) {
    double room = axis.x(fault.to()) - axis.x(fault.from()) - 4;
    boolean isShort = room < Math.min(MIN_DETAILS, Text.width(fault.state().whole(), TEXT));
    bar(fault, isShort ? fault.state().brief() : fault.state().whole(), BLUSH, Palette.RUST);
  }

  private void paintNode(String name) {
    NodeRow node = story.nodes.get(name);
    List<Span<String>> pauses = new ArrayList<>(node.pauses.all());
    if (node.isPaused()) {
      pauses.add(node.pause());
    }
    for (Span<NodeRow.State> role : node.roles.all()) {
      NodeRow.State state = role.state();
      if (state.isLeading()) {
        long covered = pauses.stream() // the label must end before that
            .mapToLong(Span::from)
            .filter(from -> from >= role.from())
            .reduce(role.to(), Math::min);
        if (covered < role.to()) {
          bar(role, "", Palette.ORANGE, Palette.INK);
        }
        bar(
            role.until(covered),
            new Label(state.name() + story.term(state.term()), state.name()),
            Palette.ORANGE,
            Palette.INK);
      } else if (state.isDown()) {
        bar(role, state.name(), Palette.FAINT, Palette.INK);
      } else if (axis.x(role.to()) > axis.x(role.from())) {
        paintMinor(role);
      }
    }
    pauses.forEach(pause -> bar(pause, NodeRow.PAUSED, WHITE, Palette.INK));
    paintMarks(node.marks, Palette.RUST);
    endRow(name);
  }

  /** A mark has its label inside, or on the right, or else on the left, if there is room. */
  private void paintMarks(Marks marks, String colour) {
    List<Span<String>> visible =
        marks.spans.all().stream().filter(it -> it.to() >= axis.start()).toList();
    double free = LEFT;
    for (int i = 0; i < visible.size(); i++) {
      Span<String> mark = visible.get(i);
      double width = Text.width(mark.state(), TEXT);
      double before = axis.x(mark.from()) - 2 - width;
      double after = axis.x(mark.to()) + 6;
      double next = i + 1 < visible.size() ? axis.x(visible.get(i + 1).from()) : RIGHT;
      double left = after + width <= next ? after : before;
      boolean isOutside = left >= free && axis.x(mark.to()) - axis.x(mark.from()) < width + 4;
      bar(mark, isOutside ? "" : mark.state(), colour, WHITE);
      if (isOutside) {
        svg.rect(left, y + pitch / 2 - 10, width, 20, "fill", WHITE);
        svg.text(left + 2, y + pitch / 2 + 5.5, mark.state(), "fill", colour);
      }
      free = Math.max(after, left + width);
    }
  }

  /** A follower is a plain line. A role that is less usual has its name on the line. */
  private void paintMinor(Span<NodeRow.State> role) {
    String name = role.state().name();
    String colour = role.state().equals(NodeRow.UP) ? Palette.PALE : Palette.role(name);
    double from = axis.x(role.from());
    double to = axis.x(role.to());
    double middle = y + pitch / 2;
    svg.line(from, middle, to, middle, "stroke", colour, "stroke-width", 5);
    double width = Text.width(name, TEXT);
    if (!List.of(Palette.PALE, Palette.SKY).contains(colour) && from + width + 16 < to) {
      svg.rect(from + 8, middle - 10, width, 20, "fill", WHITE);
      svg.text(from + 8 + width / 2, middle + 5.5, name, "text-anchor", "middle");
    }
  }

  private void paintClient(String name, ClientRow client) {
    for (Span<Long> wait : client.longWaits(story.now())) {
      String length = Story.seconds(wait.state());
      bar(wait, new Label("waits " + length, length), WHITE, Palette.RUST);
    }
    List<Span<String>> visible =
        client.outcomes.all().stream().filter(it -> it.to() >= axis.start()).toList();
    StringBuilder served = new StringBuilder();
    StringBuilder unserved = new StringBuilder();
    double free = 0; // marks do not overlap
    for (Span<String> stretch : visible) {
      double from = axis.x(stretch.from());
      double to = axis.x(stretch.to());
      if (stretch.state().equals(ClientRow.OK)) {
        served.append(Svg.through(from - 1, y + pitch / 2, to + 1, y + pitch / 2));
        continue;
      }
      for (double x = Math.max(from, free); x <= to; x = free) {
        unserved.append(mark(stretch.state(), x, y + pitch / 2));
        free = x + 14;
      }
    }
    svg.path(served.toString(), "stroke", Palette.GREEN, "stroke-width", 12);
    svg.path(unserved.toString(), "stroke", Palette.RUST, "stroke-width", 2.5, "fill", WHITE);
    client.lost().filter(lost -> lost.count() > 0).ifPresent(this::paintLoss);
    endRow(name);
  }

  private void paintLoss(LostWrites lost) {
    var span = new Span<>(lost.firstMillis() * MILLI, lost.lastMillis() * MILLI, lost);
    bar(span, lost.count() + " lost", Palette.RUST, WHITE);
  }

  private void paintAlarm(String name, AlarmRow alarm) {
    for (Span<AlarmRow.State> span : alarm.states.all()) {
      if (span.state().kind() == AlarmRow.Kind.FIRES) {
        bar(span, span.state().label(), Palette.RUST, WHITE);
      } else if (span.state().kind() == AlarmRow.Kind.UNCHECKED) {
        bar(span, span.state().label(), Palette.FAINT, Palette.INK);
      }
    }
    endRow(name);
  }

  private void paintFolds(double height) {
    for (int i = 1; i < axis.parts.size(); i++) {
      double from = axis.x(axis.parts.get(i - 1).to());
      svg.rect(from, y, axis.x(axis.parts.get(i).from()) - from, height, "fill", "#eceff1");
    }
  }

  /** A fold has its length as its label, where other parts have the time. */
  private void paintAxis(double top) {
    long step = Stream.of(1, 2, 5, 10, 30, 60, 120, 300, 600, 3600)
        .map(seconds -> seconds * SECOND)
        .filter(nanos -> axis.pixelsPerSecond * nanos / SECOND >= 64)
        .findFirst()
        .orElse(Long.MAX_VALUE / 2);
    svg.group("text-anchor", "middle", "fill", Palette.MUTED);
    for (int i = 0; i < axis.parts.size(); i++) {
      Part part = axis.parts.get(i);
      double from = axis.x(part.from());
      double first = i == 0 ? from : from + 24;
      double last = i == axis.parts.size() - 1 ? RIGHT - 16 : axis.x(part.to()) - 24;
      for (long at = -Math.floorDiv(-part.from(), step) * step; at <= part.to(); at += step) {
        svg.line(axis.x(at), y, axis.x(at), y + 5, "stroke", Palette.PALE);
        if (axis.x(at) >= first && axis.x(at) <= last) {
          svg.text(axis.x(at), y + 20, at / SECOND + " s");
        }
      }
      long before = i == 0 ? part.from() : axis.parts.get(i - 1).to();
      if (from - axis.x(before) > 40) {
        long seconds = Math.round((double) (part.from() - before) / SECOND);
        String length = seconds < 100 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
        svg.text((from + axis.x(before)) / 2, y + 20, "+" + length, "fill", Palette.INK);
      }
    }
    svg.endGroup();
    if (!moment.isLast()) {
      double now = axis.x(story.now());
      svg.line(now, top, now, y + 5, "stroke", Palette.INK, "stroke-width", 2);
    }
    y += AXIS;
  }

  private void paintLegend() {
    double x = LEFT;
    double middle = y + 10;
    for (String outcome : ClientRow.OUTCOMES) {
      if (outcome.equals(ClientRow.OK)) {
        svg.line(x, middle, x + 14, middle, "stroke", Palette.GREEN, "stroke-width", 12);
      } else {
        String mark = mark(outcome, x + 7, middle);
        svg.path(mark, "stroke", Palette.RUST, "stroke-width", 2.5, "fill", WHITE);
      }
      long count =
          story.clients.values().stream().mapToLong(it -> it.count(outcome)).sum();
      x += entry(x, Text.number((double) count) + " " + outcome);
    }
    List<LostWrites> audits =
        story.clients.values().stream().flatMap(it -> it.lost().stream()).toList();
    long lost = audits.stream().mapToLong(LostWrites::count).sum();
    if (lost > 0) {
      svg.rect(x + 2, middle - 10, 10, 20, "rx", 3, "fill", Palette.RUST);
      entry(x, Text.number((double) lost) + " lost");
    }
  }

  /** Returns the width of the entry. */
  private double entry(double x, String text) {
    svg.text(x + 20, y + 16, text);
    return Text.width(text, TEXT) + 36;
  }

  private static String mark(String outcome, double x, double y) {
    return Svg.through(x, y)
        + (outcome.equals(ClientRow.FAILED) ? "m-5-5l10 10m0-10l-10 10" : "m0-7l6 7l-6 7l-6-7z");
  }

  private void endRow(String name) {
    svg.text(
        LEFT - 8, y + pitch / 2 + 5.5, Text.cutName(name, TEXT, LEFT - 8), "text-anchor", "end");
    y += pitch;
    svg.line(LEFT, y, RIGHT, y, "stroke", Palette.FAINT);
  }

  private void bar(Span<?> span, String text, String fill, String ink) {
    bar(span, new Label(text, text), fill, ink);
  }

  private void bar(Span<?> span, Label label, String fill, String ink) {
    if (span.to() < axis.start()) {
      return;
    }
    double x = axis.x(span.from());
    double width = Math.max(4, axis.x(span.to()) - x);
    svg.rect(
        x,
        y + pitch / 2 - 10,
        width,
        20,
        "rx",
        3,
        "fill",
        fill,
        "stroke",
        ink.equals(WHITE) ? fill : ink);
    String text = Text.width(label.whole(), TEXT) <= width - 4 ? label.whole() : label.brief();
    if (Text.width(text, TEXT) <= width - 4 || width > 64) {
      svg.text(x + 4, y + pitch / 2 + 5.5, Text.cut(text, TEXT, width - 4), "fill", ink);
    }
  }
}
