package dev.understudy.display.internal.live;

import dev.understudy.display.internal.live.RowPainter.Style;
import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.live.Story.Label;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.List;

/** Draws the row of one node: its roles, its data, the faults that hit it, and what it has prevented. */
record NodeRowPainter(Moment moment, Svg svg, FoldedAxis axis, double middle) {
  private static final double MIN_VALUE = 12; // pixels

  static void addMarks(RowPainter row, Marks marks) {
    marks
        .spans
        .all()
        .forEach(
            mark -> row.add(mark, mark.state().label(), Style.of(mark.state().tone())));
  }

  void paint(RowPainter row, String name) {
    NodeRow node = moment.story().nodes.get(name);
    for (Span<NodeRow.State> role : joined(node.roles.all())) {
      NodeRow.State state = role.state();
      if (state.isLeading() && moment.isAlone()) {
        paintVolume(row, node, role);
      } else if (state.isLeading()) {
        String whole = state.name() + moment.story().term(state.term());
        row.add(role, new Label(whole, state.name()), Style.LEADER);
      } else if (!state.isDown() && !isStartUp(role) && axis.x(role.to()) > axis.x(role.from())) {
        paintMinor(row, role);
      }
    }
    addMarks(row, node.work);
    moment.story().copies.history().stream()
        .flatMap(history -> history.valuesOf(name).stream())
        .filter(value -> axis.x(value.to()) - axis.x(value.from()) >= MIN_VALUE)
        .forEach(value -> row.add(value, value.state(), Style.DATA));
    addFaults(row, node);
    for (Span<LogBar> lag : node.lag.spans.all()) {
      long behind = lag.state().behind();
      row.add(
          lag,
          new Label(
              lag.state().unit().inWords(behind) + " behind",
              Text.number((double) behind) + " behind"),
          Style.SYMPTOM);
    }
    addMarks(row, node.marks);
  }

  /** Before a single member leads, it is a follower for a moment. */
  private boolean isStartUp(Span<?> role) {
    return moment.isAlone() && role.to() - role.from() < FoldedAxis.SECOND;
  }

  /** A follower stays one line through all its epochs, and a lost disk takes in the crash just before it. */
  private static List<Span<NodeRow.State>> joined(List<Span<NodeRow.State>> roles) {
    List<Span<NodeRow.State>> joined = new ArrayList<>();
    for (Span<NodeRow.State> role : roles) {
      boolean goesOn = !joined.isEmpty() && isPartOf(joined.get(joined.size() - 1), role.state());
      long from = goesOn ? joined.remove(joined.size() - 1).from() : role.from();
      joined.add(new Span<>(from, role.to(), role.state()));
    }
    return joined;
  }

  private static boolean isPartOf(Span<NodeRow.State> before, NodeRow.State next) {
    return next.equals(NodeRow.NO_DISK)
        ? before.state().equals(NodeRow.DOWN) && before.to() - before.from() < NodeRow.AT_ONCE
        : !next.isLeading()
            && !next.isDown()
            && !before.state().isDown()
            && next.name().equals(before.state().name());
  }

  private void addFaults(RowPainter row, NodeRow node) {
    List<Span<NodeRow.State>> roles = joined(node.roles.all());
    List<Span<String>> pauses = new ArrayList<>(node.pauses.all());
    if (node.isPaused()) {
      pauses.add(node.pause());
    }
    for (Span<String> pause : pauses) {
      boolean leads = !moment.isAlone()
          && roles.stream()
              .anyMatch(it ->
                  it.state().isLeading() && it.from() <= pause.from() && pause.from() < it.to());
      row.add(
          pause,
          new Label(NodeRow.PAUSED + (leads ? " as leader" : ""), NodeRow.PAUSED),
          Style.FAULT);
    }
    for (Span<NodeRow.State> role : roles) {
      if (role.state().equals(NodeRow.FENCED)) {
        row.add(role, new Label(role.state().name(), "STONITH"), Style.PROTECTION);
      } else if (role.state().isDown()) {
        row.add(role, role.state().name(), Style.FAULT);
      }
    }
  }

  /** A follower is a line, which has the name of its role where there is room. */
  private void paintMinor(RowPainter row, Span<NodeRow.State> role) {
    boolean isPlain = role.state().equals(NodeRow.UP);
    String name = role.state().name();
    paintLine(role, isPlain ? Palette.PALE : moment.story().colourOf(name));
    row.add(role, isPlain ? "" : name, Style.ON_LINE);
  }

  private void paintLine(Span<?> span, String colour) {
    svg.line(
        axis.x(span.from()),
        middle,
        axis.x(span.to()),
        middle,
        "stroke",
        colour,
        "stroke-width",
        5);
  }

  /** A single member has no role worth drawing, so its row shows how much data it has. */
  private void paintVolume(RowPainter row, NodeRow node, Span<?> life) {
    List<Volume.Step> steps = node.volume.of(life);
    if (steps.isEmpty()) {
      paintLine(life, Palette.PALE);
      return;
    }
    double floor = middle + RowPainter.HEIGHT / 2;
    svg.line(
        axis.x(life.from()),
        floor,
        axis.x(life.to()),
        floor,
        "stroke",
        Palette.PALE,
        "stroke-width",
        2);
    double scale = RowPainter.HEIGHT / Math.max(1, node.volume.highest());
    StringBuilder outline = new StringBuilder(Svg.through(axis.x(steps.get(0).at()), floor));
    for (Volume.Step step : steps) {
      outline.append("H" + Text.coordinate(axis.x(step.at())) + "V"
          + Text.coordinate(floor - scale * step.data().count()));
    }
    outline.append("H" + Text.coordinate(axis.x(life.to())) + "V" + Text.coordinate(floor) + "z");
    svg.path(outline.toString(), "fill", BoxPainter.STORED);
    LogBar.Amount last = steps.get(steps.size() - 1).data();
    String verb = life.to() == Spans.OPEN ? "has " : "had ";
    row.add(
        life,
        new Label(verb + last.inWords(), verb + Text.number((double) last.count())),
        Style.AT_END);
  }
}
