package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.diagram.Labels.Spot;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.scene.Scene.Call;
import dev.understudy.display.internal.scene.Scene.Result;
import dev.understudy.display.internal.scene.ShortText;
import java.util.List;

/**
 * Draws the calls of clients: a bar from the call to its outcome, and what the client knows then.
 */
public final class CallPainter {
  static final int OPERATION = 30; // letters of the longest label
  static final int OUTCOME = 26;
  private static final double SLOT = 16;
  private static final double ALL_SLOTS = 80;
  private final Stage stage;
  private final double step;

  CallPainter(Stage stage) {
    this.stage = stage;
    int last = stage.scene().calls().stream().mapToInt(Call::slot).max().orElse(0);
    this.step =
        Math.min(SLOT, Math.min(ALL_SLOTS, stage.layout().spacing() - 20) / Math.max(1, last));
  }

  public static String colour(Result result) {
    return switch (result) {
      case OK -> Palette.GREEN;
      case FAIL -> Palette.VERMILLION;
      case UNKNOWN -> Palette.VIOLET;
      case OPEN -> Palette.MUTED;
    };
  }

  void paint() {
    stage.scene().calls().forEach(this::paintCall);
    stage.scene().calls().stream()
        .filter(call -> call.result() != Result.OPEN)
        .forEach(this::paintOutcome);
  }

  private void paintCall(Call call) {
    double x = x(call);
    double y1 = call.began() ? stage.y(call.from()) : stage.time().top() + 10;
    double y2 = call.result() == Result.OPEN ? stage.time().bottom() : stage.y(call.to());
    paintSpan(x, y1, Math.max(2, y2 - y1), colour(call.result()));
    stage.labels().lane(Area.upright(x - 5, y1, 10, y2 - y1));
    paintOperation(call.operation(), x, y1 + (meets(call, call.from()) ? 7 : 0));
  }

  private void paintSpan(double x, double y, double height, String colour) {
    Svg svg = stage.svg();
    svg.rect(
        x - 4, y, 8, height, "rx", 2, "fill", "#ffffff", "stroke", colour, "stroke-width", 1.2);
    svg.rect(x - 4, y, 8, height, "rx", 2, "fill", colour, "fill-opacity", "0.25");
  }

  private void paintOperation(String operation, double x, double y) {
    List<String> words = List.of(
        ShortText.of(operation, OPERATION),
        ShortText.of(operation, 18),
        ShortText.of(operation, 10));
    stage.headline(
        2,
        words,
        Palette.INK,
        List.of(
            Spot.right(x + 9, y + 5),
            Spot.right(x + 9, y - 5),
            Spot.right(x + 9, y + 15),
            Spot.left(x - 9, y - 5),
            Spot.left(x - 9, y + 15)));
  }

  private void paintOutcome(Call call) {
    double x = x(call);
    double y = stage.y(call.to());
    paintResult(stage.svg(), x, y, call.result());
    stage.labels().block(Area.upright(x - 7, y - 7, 14, 14));
    askForOutcome(call, x, y - (meets(call, call.to()) ? 7 : 0));
  }

  /** True if the client's last call ends, or its next one begins, at this moment. */
  private boolean meets(Call call, long at) {
    return stage.scene().calls().stream()
        .anyMatch(c -> !c.equals(call) && x(c) == x(call) && (c.from() == at || c.to() == at));
  }

  private double x(Call call) {
    return stage.x(call.client()) + call.slot() * step;
  }

  private void askForOutcome(Call call, double x, double y) {
    List<String> words = List.of(
        ShortText.of(call.outcome(), OUTCOME),
        ShortText.of(call.outcome(), 16),
        ShortText.type(call.outcome()));
    List<Spot> spots = List.of(
        Spot.right(x + 11, y + 5),
        Spot.right(x + 11, y + 15),
        Spot.right(x + 11, y - 5),
        Spot.left(x - 11, y + 15));
    stage
        .labels()
        .wish(new Labels.Wish(2, words, Palette.ink(colour(call.result())), false, 2, spots));
  }

  public static void paintResult(Svg svg, double x, double y, Result result) {
    String colour = colour(result);
    svg.circle(x, y, 7, "fill", colour, "stroke", "#ffffff", "stroke-width", 1);
    switch (result) {
      case OK ->
        svg.path(
            Svg.through(x - 3, y + 0.2, x - 0.8, y + 2.6, x + 3.2, y - 2.4),
            "fill",
            "none",
            "stroke",
            "#ffffff",
            "stroke-width",
            1.8);
      case FAIL ->
        svg.path(
            Svg.through(x - 2.5, y - 2.5, x + 2.5, y + 2.5) + " "
                + Svg.through(x + 2.5, y - 2.5, x - 2.5, y + 2.5),
            "stroke",
            "#ffffff",
            "stroke-width",
            1.8);
      default ->
        svg.text(x, y + 5, "?", "fill", "#ffffff", "font-weight", "bold", "text-anchor", "middle");
    }
  }
}
