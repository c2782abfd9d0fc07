package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.ShortText;
import dev.understudy.display.internal.scene.Wording;
import java.util.List;
import java.util.stream.Stream;

/** The horizontal positions of the lanes, in pixels. */
public record Layout(List<Lane> lanes, double axis, double left, double spacing, double width) {
  private static final double NARROWEST = 150;
  private static final double WIDEST = 320;
  private static final double MIN_WIDTH = 560; // for the heading and the legend

  /**
   * Places all lanes next to an axis with labels of this width, within the maximum width. They are
   * as close as their labels allow.
   */
  public static Layout of(Scene scene, Wording words, double times, int maxWidth) {
    List<Lane> lanes = scene.lanes();
    double axis = times + 12;
    double first = axis + Math.max(44, halfOfName(lanes.get(0)));
    Lane last = lanes.get(lanes.size() - 1);
    double beside = Math.min(maxWidth / 5.0, widest(besideLane(scene, last)));
    double margin = Math.max(Math.max(48, halfOfName(last)), beside);
    double wanted = widest(Stream.concat(
        scene.messages().stream().map(m -> words.of(m).get(0)),
        lanes.stream().flatMap(lane -> besideLane(scene, lane))));
    double crossing = widest(scene.messages().stream()
        .filter(m -> words.isNamed(m) && scene.messages().stream().anyMatch(m::crosses))
        .map(m -> words.of(m).get(0)));
    wanted = Math.max(wanted, 2 * crossing); // so that a label fits on either side of the crossing
    int gaps = Math.max(1, lanes.size() - 1);
    double filling = (MIN_WIDTH - first - margin) / gaps;
    double spacing = Math.min(
        Math.min(WIDEST, Math.max(Math.max(NARROWEST, filling), wanted + 20)),
        (maxWidth - first - margin) / gaps);
    double width = first + spacing * (lanes.size() - 1) + margin;
    return new Layout(lanes, axis, first, spacing, Math.max(width, Math.min(maxWidth, MIN_WIDTH)));
  }

  private static double halfOfName(Lane lane) {
    return Math.min(84, Labels.width(lane.name()) * Labels.BOLD / 2 + 10);
  }

  private static double widest(Stream<String> labels) {
    return labels.mapToDouble(Labels::width).max().orElse(0) * Labels.BOLD + 20;
  }

  private static Stream<String> besideLane(Scene scene, Lane lane) {
    return Stream.of(
            scene.calls().stream()
                .filter(call -> lane.nodes().contains(call.client()))
                .flatMap(call -> Stream.of(call.operation(), call.outcome()))
                .map(text -> ShortText.of(text, 30)),
            scene.marks().stream()
                .filter(
                    mark -> mark.kind() == Scene.Kind.NOTE && lane.nodes().contains(mark.lane()))
                .map(mark -> Labels.cut(mark.text(), 180)),
            scene.roles().stream()
                .filter(role -> lane.nodes().contains(role.node()))
                .map(role -> role.name() + ", term 1"))
        .flatMap(labels -> labels);
  }

  double x(int lane) {
    return left + lane * spacing;
  }

  double x(String lane) {
    return x(index(lane));
  }

  int index(String lane) {
    for (int i = 0; i < lanes.size(); i++) {
      if (lanes.get(i).nodes().contains(lane)) {
        return i;
      }
    }
    throw new IllegalArgumentException("no lane for " + lane);
  }

  /** A position near the middle of the picture that is not on a lane. */
  double middle() {
    return lanes.size() == 1
        ? x(0)
        : (x((lanes.size() - 1) / 2) + x((lanes.size() - 1) / 2 + 1)) / 2;
  }

  double firstX() {
    return x(0);
  }

  double lastX() {
    return x(lanes.size() - 1);
  }
}
