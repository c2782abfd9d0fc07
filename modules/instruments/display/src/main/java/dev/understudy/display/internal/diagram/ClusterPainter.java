package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.NodeView.Entry;
import dev.understudy.cluster.NodeView.Status;
import dev.understudy.cluster.internal.FaultText;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.RoleColours;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Draws a row for each node, narrow enough for a phone. Entries with one index share a column. */
public final class ClusterPainter {
  private static final double WIDTH = 440;
  private static final double LEFT = 20;
  private static final double ROOM = WIDTH - LEFT - 8;
  private static final double WIDEST_CELL = 82;
  private static final double CELL_HEIGHT = 32;
  private static final int MOST_COLUMNS = 12;

  private final ClusterView view;
  private final RoleColours colours;
  private final long first; // the index in the first column
  private final long last;
  private final double cell;
  private Svg svg;
  private double y;

  public ClusterPainter(ClusterView view) {
    this.view = view;
    colours = new RoleColours(view.nodes().stream().map(NodeView::role).toList());
    last = view.nodes().stream()
        .flatMap(node -> node.log().stream())
        .mapToLong(Entry::index)
        .max()
        .orElse(0);
    first = Math.max(1, last - MOST_COLUMNS + 1);
    cell = Math.min(WIDEST_CELL, ROOM / Math.max(1, last - first + 1));
  }

  public String paint(String title) {
    paintAll(title, 0); // a draft, to learn the height
    paintAll(title, y + 8);
    return svg.finish(inWords());
  }

  public String inWords() {
    List<String> lines = new ArrayList<>();
    lines.add("The nodes at " + Text.duration(view.now().toNanos()) + ".");
    for (NodeView node : view.nodes()) {
      String details = node.details().isEmpty() ? "" : "; " + node.details();
      lines.add(node.name() + ": " + node.headline() + details);
      if (!node.log().isEmpty()) {
        String entries =
            shown(node).stream().map(e -> inWords(node, e)).collect(Collectors.joining("; "));
        lines.add(entries.isEmpty() ? end(node) : "log of " + node.name() + ": " + entries);
      }
    }
    view.faults().forEach(fault -> lines.add(FaultText.shortened(fault)));
    return String.join("\n", lines);
  }

  private static String inWords(NodeView node, Entry entry) {
    return "index " + entry.index()
        + (entry.term() == NodeView.NONE ? "" : ", " + node.termName() + " " + entry.term())
        + (entry.text().isEmpty() ? "" : ", " + entry.text())
        + (isUncommitted(node, entry) ? " (not known to be committed)" : "");
  }

  private List<Entry> shown(NodeView node) {
    return node.log().stream().filter(entry -> entry.index() >= first).toList();
  }

  private static String end(NodeView node) {
    return "its log ends at index " + node.log().get(node.log().size() - 1).index();
  }

  private static boolean isUncommitted(NodeView node, Entry entry) {
    return node.commitIndex() != NodeView.NONE && entry.index() > node.commitIndex();
  }

  private void paintAll(String title, double height) {
    svg = new Svg(WIDTH, height, title.isEmpty() ? "The nodes of a cluster" : title);
    y = 4;
    write(title, 13, Palette.INK, "bold");
    y += last == 0 ? 0 : 16;
    for (long index = first; index <= last; index++) {
      String label = (index == first && cell > 50 ? "index " : "") + index;
      svg.text(x(index) + cell / 2, y, label, "text-anchor", "middle", "font-size", 11);
    }
    view.nodes().forEach(this::paintNode);
    y += 4;
    view.faults().forEach(fault -> write(FaultText.shortened(fault), 11, Palette.RUST, "normal"));
    boolean commits =
        last > 0 && view.nodes().stream().anyMatch(node -> node.commitIndex() != NodeView.NONE);
    String legend = commits ? " · dashed: not known to be committed" : "";
    write("at " + Text.duration(view.now().toNanos()) + legend, 11, Palette.MUTED, "normal");
  }

  private void paintNode(NodeView node) {
    y += 6;
    double top = y;
    svg.line(6, top, WIDTH - 6, top, "stroke", Palette.FAINT);
    boolean isDown = node.status() == Status.DOWN;
    boolean leads = !isDown && Palette.isLeading(node.role());
    write(
        node.name() + ": " + node.headline(),
        12,
        node.status() == Status.UP ? Palette.INK : Palette.RUST,
        leads ? "bold" : "normal");
    paintLog(node);
    write(node.details(), 11, Palette.MUTED, "normal");
    if (isDown) {
      FaultPainter.paintCrash(svg, 10, top + 12);
    } else {
      svg.rect(7, top + 5, leads ? 7 : 3, y - top - 3, "fill", colours.of(node.role()));
    }
  }

  private void paintLog(NodeView node) {
    List<Entry> shown = shown(node);
    if (!shown.isEmpty()) {
      y += 6;
      shown.forEach(entry -> paintEntry(node, entry));
      y += CELL_HEIGHT;
    } else if (!node.log().isEmpty()) {
      write(end(node), 11, Palette.INK, "normal");
    }
  }

  private void paintEntry(NodeView node, Entry entry) {
    boolean hasTerm = entry.term() != NodeView.NONE;
    String colour =
        hasTerm ? Palette.series(Math.floorMod(entry.term(), Palette.EPOCHS)) : Palette.MUTED;
    svg.group("fill-opacity", 0.4, "stroke-dasharray", isUncommitted(node, entry) ? "3 3" : "none");
    svg.rect(x(entry.index()), y, cell - 3, CELL_HEIGHT, "fill", colour, "stroke", Palette.INK);
    svg.endGroup();
    double middle = x(entry.index()) + (cell - 3) / 2;
    svg.group("text-anchor", "middle", "font-size", 11);
    if (hasTerm) {
      svg.text(
          middle,
          y + 13,
          (cell > 60 ? node.termName() + " " : node.termName().substring(0, 1)) + entry.term(),
          "font-weight",
          "bold");
    }
    svg.text(middle, y + (hasTerm ? 27 : 20), Text.cut(entry.text(), 11, cell - 5));
    svg.endGroup();
  }

  private void write(String text, double size, String colour, String weight) {
    if (text.isEmpty()) {
      return;
    }
    for (String line : Text.wrap(text, size, weight.equals("bold") ? ROOM / 1.1 : ROOM, 6)) {
      y += size + 4;
      svg.text(LEFT, y, line, "font-size", size, "fill", colour, "font-weight", weight);
    }
  }

  private double x(long index) {
    return LEFT + (index - first) * cell;
  }
}
