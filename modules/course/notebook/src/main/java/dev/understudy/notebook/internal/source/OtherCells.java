package dev.understudy.notebook.internal.source;

import dev.understudy.notebook.Notebook;
import dev.understudy.notebook.NotebookCell;
import dev.understudy.notebook.NotebookException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The code cells around the one that runs, as its front end shows them.
 *
 * @param cells all code cells, in order
 * @param current the index of the running cell; -1 if it is not known
 * @param runAbove how to run the cells above it; "" if there is no front end
 * @param isComplete false if the front end may have cells that are not saved yet
 */
public record OtherCells(List<Cell> cells, int current, String runAbove, boolean isComplete) {
  public static final OtherCells NONE = new OtherCells(List.of(), -1, "", true);

  private static final String JUPYTER = "choose Run > Run All Above Selected Cell";
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)");

  /** A cell, and the words by which a reader finds it. */
  public record Cell(String source, String label) {}

  /** The cells of one of our pages, which numbers them from 1. */
  public static OtherCells ofPage(List<String> sources, int number) {
    List<Cell> cells = new ArrayList<>();
    sources.forEach(source -> cells.add(new Cell(source, "cell [" + (cells.size() + 1) + "]")));
    boolean isKnown = number >= 1 && number <= cells.size();
    return new OtherCells(cells, isKnown ? number - 1 : -1, "press \"Run to here\"", isKnown);
  }

  /** The cells that Jupyter has saved. Its numbers change with each run, so headings are added. */
  public static OtherCells ofJupyter(Path file, String id, String source) {
    List<Cell> cells = new ArrayList<>();
    List<String> ids = new ArrayList<>();
    String section = "";
    for (NotebookCell cell : saved(file)) {
      if (cell.isCode()) {
        cells.add(new Cell(cell.source(), "code cell " + cell.number() + section));
        ids.add(cell.id());
      } else {
        section = lastHeading(cell).map(title -> ", under \"" + title + "\"").orElse(section);
      }
    }
    int current = !id.isEmpty() && ids.contains(id)
        ? ids.indexOf(id)
        : cells.stream().map(Cell::source).toList().indexOf(source);
    return new OtherCells(cells, current, JUPYTER, false);
  }

  /** The indexes of the other cells: upwards from the running one, and then downwards. */
  public List<Integer> nearestFirst() {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < cells.size(); i++) {
      if (i != current) {
        order.add(i < current ? 0 : order.size(), i);
      }
    }
    return order;
  }

  private static Optional<String> lastHeading(NotebookCell cell) {
    return HEADING
        .matcher(cell.source().replaceAll("(?s)```.*?```", ""))
        .results()
        .map(heading -> heading.group(1).strip())
        .reduce((earlier, later) -> later);
  }

  private static List<NotebookCell> saved(Path file) {
    try {
      return Notebook.read(file).cells();
    } catch (NotebookException unreadable) {
      return List.of(); // a console, or a notebook that was renamed
    }
  }
}
