package dev.understudy.display.internal.diagram;

import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.RoleColours;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Fate;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Message;
import dev.understudy.display.internal.scene.Scene.Result;
import dev.understudy.display.internal.scene.Scene.Role;
import dev.understudy.display.internal.scene.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the signs that occur in a diagram. */
final class Legend {
  private static final double ROW = 18;
  private static final double SYMBOL = 26;
  private static final int MOST = 6;
  private static final String EPOCH = "(epoch|term) -?\\d+";
  private static final List<String> DISPENSABLE = List.of(
      "message",
      "note|restart",
      "time skipped",
      "call succeeded",
      EPOCH,
      Stream.of(FaultKind.values()).map(FaultKind::words).collect(Collectors.joining("|")));

  /** Draws a sign into 20 by 12 pixels around a point. */
  private interface Sign {
    void paint(Svg svg, double x, double y);
  }

  private final Map<String, Sign> entries = new LinkedHashMap<>();
  private final Map<String, Sign> allEpochs = new LinkedHashMap<>(); // one entry, or none
  private final double left;
  private final double right;

  Legend(
      Scene scene, Set<Message> ticking, Wording words, boolean broken, double left, double right) {
    this.left = left;
    this.right = right;
    addRoles(scene.roles(), scene.colours());
    addEpochs(scene, words);
    addMessages(scene.messages(), ticking);
    addFaults(scene);
    addMarks(scene);
    add(broken, "time skipped", (svg, x, y) -> AxisPainter.paintBreak(svg, x - 10, x + 10, y));
  }

  /**
   * Keeps six entries at most, in one row if it can. First to go are the signs that need no explanation, then those that
   * have a label in the picture. The stripes of the epochs then share one entry.
   */
  void shorten() {
    for (String pattern : DISPENSABLE) {
      if (entries.size() > MOST || rows() > 1) {
        entries.keySet().removeIf(text -> text.matches(pattern));
        if (pattern.equals(EPOCH)) {
          entries.putAll(allEpochs);
        }
      }
    }
    List<String> texts = List.copyOf(entries.keySet()); // the roles come first
    texts.subList(0, Math.max(0, texts.size() - MOST)).forEach(entries::remove);
  }

  int size() {
    return entries.size();
  }

  double height() {
    return entries.isEmpty() ? 0 : rows() * ROW + 4;
  }

  void paint(Svg svg, double top) {
    double x = left;
    double y = top + 8;
    for (Map.Entry<String, Sign> entry : entries.entrySet()) {
      double width = width(entry.getKey());
      if (x > left && x + width > right) {
        x = left;
        y += ROW;
      }
      entry.getValue().paint(svg, x + 10, y);
      svg.text(x + SYMBOL, y + 5, entry.getKey(), "fill", "#455a64");
      x += width;
    }
  }

  private int rows() {
    int rows = 1;
    double x = left;
    for (String text : entries.keySet()) {
      if (x > left && x + width(text) > right) {
        x = left;
        rows++;
      }
      x += width(text);
    }
    return rows;
  }

  private static double width(String text) {
    return SYMBOL + Labels.width(text) + 10;
  }

  private void add(boolean occurs, String text, Sign sign) {
    if (occurs) {
      entries.put(text, sign);
    }
  }

  private void addRoles(List<Role> roles, RoleColours colours) {
    for (Role role : roles) {
      Sign sign =
          (svg, x, y) -> LanePainter.paintRole(svg, colours.of(role.name()), x - 9, y, x + 9, y);
      add(true, Labels.cut(role.name(), 110), sign);
    }
  }

  private void addEpochs(Scene scene, Wording words) {
    List<Long> epochs = scene.epochs();
    for (long epoch : epochs.subList(0, Math.min(Palette.EPOCHS, epochs.size()))) {
      add(
          epochs.size() > 1,
          words.epoch(scene.roles().get(0).node()) + " " + epoch,
          (svg, x, y) -> LanePainter.paintRail(svg, epoch, x - 9, y, x + 9, y));
    }
    if (epochs.size() > 1) {
      allEpochs.put(words.epoch(scene.roles().get(0).node()) + "s", (svg, x, y) -> {
        LanePainter.paintRail(svg, epochs.get(0), x - 9, y - 3, x + 9, y - 3);
        LanePainter.paintRail(svg, epochs.get(1), x - 9, y + 3, x + 9, y + 3);
      });
    }
  }

  private void addMessages(List<Message> messages, Set<Message> ticking) {
    add(
        has(messages, m -> m.fate() == Fate.DELIVERED),
        "message",
        (svg, x, y) -> arrow(svg, x, y, "#455a64", 1.3, "none"));
    add(
        has(messages, ticking::contains),
        "periodic message",
        (svg, x, y) -> arrow(svg, x, y, Palette.PALE, 0.8, "none"));
    add(
        has(messages, m -> m.fate() == Fate.AGAIN),
        "duplicate",
        (svg, x, y) -> arrow(svg, x, y, "#455a64", 1.3, "5 3"));
    add(has(messages, m -> m.fate() == Fate.DROPPED), "lost message", (svg, x, y) -> {
      svg.line(
          x - 10,
          y,
          x + 4,
          y,
          "stroke",
          Palette.VERMILLION,
          "stroke-width",
          1.3,
          "stroke-dasharray",
          "5 3");
      MessagePainter.paintCross(svg, x + 6, y);
    });
    add(has(messages, m -> m.fate() == Fate.IN_FLIGHT), "still on its way", (svg, x, y) -> {
      svg.line(x - 10, y, x + 4, y, "stroke", "#455a64", "stroke-dasharray", "2 3");
      svg.circle(x + 6, y, 3, "fill", "#ffffff", "stroke", "#455a64");
    });
  }

  private void addFaults(Scene scene) {
    for (FaultKind kind : FaultKind.values()) {
      Sign sign = (svg, x, y) -> FaultPainter.paintSign(svg, kind, x, y);
      add(has(scene.faults(), f -> f.kind() == kind), kind.words(), sign);
    }
  }

  private void addMarks(Scene scene) {
    add(
        has(scene.marks(), m -> m.kind() == Kind.RESTART),
        "restart",
        (svg, x, y) -> LanePainter.paintDot(svg, x, y, "#ffffff"));
    add(
        has(scene.marks(), m -> m.kind() == Kind.SAVE),
        "written",
        (svg, x, y) -> LanePainter.paintSave(svg, x, y, false));
    add(
        has(scene.marks(), m -> m.kind() == Kind.FLUSH),
        "durable",
        (svg, x, y) -> LanePainter.paintSave(svg, x, y, true));
    add(has(scene.marks(), m -> m.kind() == Kind.TIMER), "timer", LanePainter::paintTimer);
    add(has(scene.marks(), m -> m.kind() == Kind.NOTE), "note", LanePainter::paintDiamond);
    for (Result result : List.of(Result.OK, Result.FAIL, Result.UNKNOWN)) {
      String text = switch (result) {
        case OK -> "call succeeded";
        case FAIL -> "call failed";
        default -> "outcome unknown";
      };
      add(
          has(scene.calls(), c -> c.result() == result),
          text,
          (svg, x, y) -> CallPainter.paintResult(svg, x, y, result));
    }
    add(has(scene.calls(), c -> c.result() == Result.OPEN), "call still open", Legend::openCall);
  }

  private static void openCall(Svg svg, double x, double y) {
    String colour = CallPainter.colour(Result.OPEN);
    svg.rect(
        x - 4, y - 6, 8, 12, "rx", 2, "fill", colour, "fill-opacity", "0.25", "stroke", colour);
  }

  private static <T> boolean has(List<T> things, Predicate<T> test) {
    return things.stream().anyMatch(test);
  }

  private static void arrow(
      Svg svg, double x, double y, String colour, double width, String dashes) {
    svg.line(
        x - 10, y, x + 4, y, "stroke", colour, "stroke-width", width, "stroke-dasharray", dashes);
    MessagePainter.paintHead(svg, x + 10, y, 1, 0, colour);
  }
}
