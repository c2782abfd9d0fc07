package dev.understudy.display;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.checker.Shown;
import dev.understudy.cluster.Outcome;
import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.markup.Text;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A {@link History} with a row for each client and a bar for each operation, from its call to its
 * answer. The bar of an operation with an unknown outcome has no end. Two bars overlap exactly if
 * their operations are concurrent; lengths mean nothing.
 *
 * <p>Of a history that is too long for one screen it shows the operations around the first
 * highlighted one, or else the first ones, and says so. {@link History#byKey} gives shorter ones.
 */
public final class HistoryPicture implements Picture {
  private static final double MAX_WIDTH = 900;
  private static final double MAX_LABEL = 260;
  private static final int MAX_ROWS = 12;
  private static final double LEFT = 100;
  private static final double ROW = 38;
  private static final double GAP = 18; // between a call or an answer and the next one
  private static final double FONT = 12;

  /** An operation, and the places of its call and its answer among all calls and answers. */
  private record Timed(Operation<?, ?> operation, int call, int end) {}

  /** An operation and its pixels; {@code right} is infinite if the outcome is unknown. */
  private record Span(Operation<?, ?> operation, int row, double left, double right) {}

  /** The bars, the client of each row, and where the bars without an end leave the picture. */
  private record Sheet(List<Span> spans, List<String> rows, double edge) {}

  private final String title;
  private final List<Timed> operations; // in the order of their calls
  private final List<Operation<?, ?>> order;
  private final List<Operation<?, ?>> highlighted;

  private HistoryPicture(
      String title,
      List<Timed> operations,
      List<Operation<?, ?>> order,
      List<Operation<?, ?>> highlighted) {
    this.title = title;
    this.operations = operations;
    this.order = order;
    this.highlighted = highlighted;
  }

  static HistoryPicture of(History<?, ?> history, String title) {
    if (history.operations().isEmpty()) {
      throw new IllegalArgumentException("the history '" + title
          + "' has no operations: take it from a trace in which a client has called one");
    }
    Timed[] timed = new Timed[history.operations().size()];
    int[] place = {0};
    history.forEachMoment((index, isCall) -> {
      Operation<?, ?> operation = history.operations().get(index);
      int now = place[0]++;
      if (isCall) {
        timed[index] = new Timed(operation, now, Integer.MAX_VALUE);
      } else if (timed[index] == null) {
        throw new IllegalArgumentException(
            operation.text() + " ends before it begins: give the time of its call first");
      } else if (!(operation.outcome() instanceof Outcome.Unknown)) {
        timed[index] = new Timed(operation, timed[index].call(), now);
      }
    });
    List<Timed> byCall = new ArrayList<>(List.of(timed));
    byCall.sort(Comparator.comparingInt(Timed::call));
    return new HistoryPicture(title, byCall, List.of(), List.of());
  }

  /**
   * A copy in which these operations are numbered in this order. If each can take effect within its
   * bar in this order, the numbers are drawn at such moments: the linearization points. Whether the
   * order explains the results is not checked.
   *
   * @throws IllegalArgumentException if one of them is not in the history
   */
  public HistoryPicture inOrder(List<? extends Operation<?, ?>> these) {
    return new HistoryPicture(title, operations, known(these), highlighted);
  }

  /**
   * A copy in which these operations stand out, such as those at which a check got stuck.
   *
   * @throws IllegalArgumentException if one of them is not in the history
   */
  public HistoryPicture highlight(List<? extends Operation<?, ?>> these) {
    return new HistoryPicture(title, operations, order, known(these));
  }

  private List<Operation<?, ?>> known(List<? extends Operation<?, ?>> these) {
    for (Operation<?, ?> operation : these) {
      if (indexOf(operation) < 0) {
        throw new IllegalArgumentException("the history '" + title + "' does not have "
            + operation.text() + ": give operations of the history that is drawn");
      }
    }
    return List.copyOf(these);
  }

  private int indexOf(Operation<?, ?> operation) {
    for (int i = 0; i < operations.size(); i++) {
      if (operations.get(i).operation().equals(operation)) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String svg() {
    Sheet sheet = largestSheet();
    double top = title.isEmpty() ? 6 : 30;
    double axis = top + sheet.rows().size() * ROW + 10;
    List<String> notes = notes(sheet);
    double text = Math.max(Text.width(title, 15) * 1.1, Plot.widest(notes, FONT) + LEFT);
    double width = Math.min(MAX_WIDTH, Math.max(sheet.edge() + 16, text + 32));
    Svg svg = new Svg(width, axis + 8 + 15 * notes.size(), title.isEmpty() ? "History" : title);
    svg.text(16, 21, Text.cut(title, 15, width - 32), "font-size", 14, "font-weight", "bold");
    for (int row = 0; row < sheet.rows().size(); row++) {
      double y = top + row * ROW + 26;
      svg.text(16, y + 4, Text.cutName(sheet.rows().get(row), FONT, LEFT - 24), "font-size", FONT);
      svg.line(LEFT, y, sheet.edge(), y, "stroke", Palette.FAINT);
    }
    sheet.spans().forEach(span -> paint(svg, span, top + span.row() * ROW + 26, sheet.edge()));
    paintOrder(svg, sheet, top);
    svg.line(LEFT, axis, sheet.edge(), axis, "stroke", Palette.MUTED);
    svg.path(arrowhead(sheet.edge(), axis), "fill", Palette.MUTED);
    svg.text(16, axis + 4, "time", "font-size", FONT, "fill", Palette.MUTED);
    for (int i = 0; i < notes.size(); i++) {
      svg.text(LEFT, axis + 15 * (i + 1), notes.get(i), "font-size", FONT, "fill", Palette.MUTED);
    }
    return svg.finish(inWords());
  }

  private void paint(Svg svg, Span span, double y, double edge) {
    Operation<?, ?> operation = span.operation();
    boolean standsOut = highlighted.contains(operation);
    boolean isRead = operation.command() instanceof Command command && command.isReadOnly();
    String usual = !operation.mayHaveHappened() ? Palette.FAINT : Palette.series(isRead ? 4 : 1);
    String colour = standsOut ? Palette.VERMILLION : usual;
    if (Double.isFinite(span.right())) {
      svg.rect(
          span.left(),
          y - 5,
          span.right() - span.left(),
          10,
          "fill",
          colour,
          "stroke",
          Palette.MUTED);
    } else {
      svg.group("stroke", colour, "stroke-width", 10, "stroke-dasharray", "12 4");
      svg.line(span.left(), y, edge - 10, y).endGroup();
      svg.path(arrowhead(edge, y), "fill", colour);
    }
    svg.group("font-size", FONT, "font-weight", standsOut ? "bold" : "normal");
    svg.text(span.left(), y - 11, Text.cut(label(operation), FONT, MAX_LABEL)).endGroup();
  }

  private static String arrowhead(double x, double y) {
    return Svg.through(x, y, x - 9, y - 5, x - 9, y + 5) + " Z";
  }

  private void paintOrder(Svg svg, Sheet sheet, double top) {
    List<Span> ordered = sheet.spans().stream()
        .filter(span -> order.contains(span.operation()))
        .sorted(Comparator.comparingInt(span -> order.indexOf(span.operation())))
        .toList();
    boolean hasPoints = keepsRealTime();
    for (int i = 0; i < ordered.size(); i++) {
      // A point is after the calls of all earlier operations, and before the answers of later ones.
      double from =
          ordered.subList(0, i + 1).stream().mapToDouble(Span::left).max().orElseThrow();
      double to = ordered.subList(i, ordered.size()).stream()
          .mapToDouble(Span::right)
          .reduce(sheet.edge(), Math::min);
      Span span = ordered.get(i);
      double x = hasPoints ? from + (to - from) * (i + 1) / (ordered.size() + 1) : span.left() + 8;
      double y = top + span.row() * ROW + 26;
      if (hasPoints) {
        svg.circle(x, y, 8, "fill", Palette.INK);
      } else {
        svg.rect(x - 8, y - 8, 16, 16, "fill", Palette.INK);
      }
      String number = String.valueOf(order.indexOf(span.operation()) + 1);
      svg.text(x, y + 4, number, "font-size", FONT, "fill", "#ffffff", "text-anchor", "middle");
    }
  }

  private boolean keepsRealTime() {
    int latestCall = -1;
    for (Operation<?, ?> operation : order) {
      Timed timed = operations.get(indexOf(operation));
      if (timed.end() < latestCall) {
        return false;
      }
      latestCall = Math.max(latestCall, timed.call());
    }
    return true;
  }

  private List<String> notes(Sheet sheet) {
    List<String> notes = new ArrayList<>();
    if (!order.isEmpty()) {
      notes.add(
          keepsRealTime()
              ? "dots: moments at which the operations can take effect"
              : "numbers: an order that does not keep to real time");
    }
    if (sheet.spans().size() < operations.size()) {
      int first = indexOf(sheet.spans().get(0).operation());
      notes.add("operations " + (first + 1) + " to " + (first + sheet.spans().size()) + " of "
          + operations.size());
    }
    return notes;
  }

  /** Grows from one operation in both directions, for as long as it fits. */
  private Sheet largestSheet() {
    int from = highlighted.isEmpty() ? 0 : indexOf(highlighted.get(0));
    int to = from + 1;
    for (int size = 0; size < to - from; ) {
      size = to - from;
      from -= from > 0 && fits(from - 1, to) ? 1 : 0;
      to += to < operations.size() && fits(from, to + 1) ? 1 : 0;
    }
    return sheet(operations.subList(from, to));
  }

  private boolean fits(int from, int to) {
    Sheet sheet = sheet(operations.subList(from, to));
    return sheet.rows().size() <= MAX_ROWS && sheet.edge() + 16 <= MAX_WIDTH;
  }

  /** Puts each call and each answer as far left as their order and the labels allow. */
  private static Sheet sheet(List<Timed> shown) {
    record Moment(int place, int index) {}
    List<Moment> moments = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      moments.add(new Moment(shown.get(i).call(), i));
      moments.add(new Moment(shown.get(i).end(), i));
    }
    moments.sort(Comparator.comparingInt(Moment::place));
    double[] lefts = new double[shown.size()];
    double[] rights = new double[shown.size()];
    double x = LEFT - GAP / 2;
    for (Moment moment : moments) {
      Timed timed = shown.get(moment.index());
      x += GAP;
      if (moment.place() == timed.call()) {
        lefts[moment.index()] = x;
      } else {
        double label = Math.min(MAX_LABEL, Text.width(label(timed.operation()), FONT));
        x = Math.max(x, lefts[moment.index()] + label);
        rights[moment.index()] = moment.place() == Integer.MAX_VALUE ? Double.POSITIVE_INFINITY : x;
      }
    }
    return inRows(shown, lefts, rights, x + GAP);
  }

  /** A client gets a further row when it calls an operation while one of its bars is still open. */
  private static Sheet inRows(List<Timed> shown, double[] lefts, double[] rights, double edge) {
    List<String> rows = new ArrayList<>();
    List<Double> busyUntil = new ArrayList<>();
    Span[] spans = new Span[shown.size()];
    for (String client : shown.stream()
        .map(timed -> timed.operation().client())
        .distinct()
        .sorted()
        .toList()) {
      int first = rows.size();
      for (int i = 0; i < spans.length; i++) {
        if (shown.get(i).operation().client().equals(client)) {
          int row = first;
          while (row < rows.size() && busyUntil.get(row) > lefts[i]) {
            row++;
          }
          if (row == rows.size()) {
            rows.add(client);
            busyUntil.add(0.0);
          }
          busyUntil.set(row, rights[i]);
          spans[i] = new Span(shown.get(i).operation(), row, lefts[i], rights[i]);
        }
      }
    }
    return new Sheet(List.of(spans), rows, edge);
  }

  private static String label(Operation<?, ?> operation) {
    Object command = operation.command();
    String asked = asked(command);
    if (!(operation.outcome() instanceof Outcome.Ok<?> ok)) {
      return asked + (operation.mayHaveHappened() ? " (outcome unknown)" : " (failed)");
    }
    if (command instanceof Command.Get
        || command instanceof Command.CompareAndSet
        || command instanceof Command.Conditional) {
      return asked + ": " + words(ok.value());
    }
    return command instanceof Command || ok.value() == null
        ? asked
        : asked + ": " + words(ok.value());
  }

  private static String asked(Object command) {
    if (!(command instanceof Command ofStore)) {
      return words(command);
    }
    return switch (ofStore) {
      case Command.Put put -> "write " + words(put.key()) + " = " + words(put.value());
      case Command.Append append ->
        "append " + words(append.suffix()) + " to " + words(append.key());
      case Command.CompareAndSet swap ->
        "swap " + words(swap.key()) + " from " + words(swap.expected()) + " to "
            + words(swap.value());
      case Command.Conditional change ->
        "on a condition, set " + words(change.key()) + " to " + words(change.value());
      case Command.Get get -> "read " + words(get.key());
      case Command.Delete delete -> "delete " + words(delete.key());
    };
  }

  private static String words(Object value) {
    return value == null ? "nothing" : Shown.words(value);
  }

  /**
   * The operations that are drawn, one in each line, in the order of their calls. Their calls and
   * answers are numbered from left to right, so two operations are concurrent if their ranges overlap.
   */
  @Override
  public String inWords() {
    Sheet sheet = largestSheet();
    List<Double> moments = sheet.spans().stream()
        .flatMap(span -> Stream.of(span.left(), span.right()))
        .filter(Double::isFinite)
        .sorted()
        .toList();
    List<String> lines = new ArrayList<>();
    lines.add("A history, whose calls and answers are the moments 1 to " + moments.size() + ".");
    for (Span span : sheet.spans()) {
      Operation<?, ?> operation = span.operation();
      int end = moments.indexOf(span.right()) + 1;
      int place = order.indexOf(operation) + 1;
      lines.add(words(operation.client()) + ", from " + (moments.indexOf(span.left()) + 1)
          + (end == 0 ? " without an end" : " to " + end) + ": " + label(operation)
          + (place == 0 ? "" : (keepsRealTime() ? ", dot " : ", number ") + place)
          + (highlighted.contains(operation) ? " (highlighted)" : ""));
    }
    lines.addAll(notes(sheet));
    return String.join("\n", lines);
  }

  /** The title and {@link #inWords}. */
  @Override
  public String text() {
    return (title.isEmpty() ? "" : title + "\n") + inWords();
  }

  @Override
  public String toString() {
    return text();
  }
}
