package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.internal.chart.Patch;
import dev.understudy.display.internal.chart.Plot;
import dev.understudy.display.internal.diagram.CallPainter;
import dev.understudy.display.internal.diagram.FaultPainter;
import dev.understudy.display.internal.diagram.LanePainter;
import dev.understudy.display.internal.diagram.MessagePainter;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.Svg;
import dev.understudy.display.internal.scene.Scene;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What differs in colour also differs when all colours but white are one (WCAG 2.1, 1.4.1). */
class WithoutColourTest {
  /** The lines of an SVG that a reader sees, without their colours. */
  private static List<String> shapes(String svg) {
    return svg.replaceAll("(?s)<desc>.*</desc>", "")
        .replaceAll("#(?!ffffff)\\w{6}", "ink")
        .lines()
        .filter(line -> !line.contains(" width=\"0\""))
        .toList();
  }

  private static List<String> shapes(Consumer<Svg> painter) {
    Svg svg = new Svg(40, 40, "");
    painter.accept(svg);
    return shapes(svg.finish(""));
  }

  private static double width(String path) {
    DoubleSummaryStatistics xs = Pattern.compile("[ML]([\\d.]+)")
        .matcher(path)
        .results()
        .mapToDouble(found -> Double.parseDouble(found.group(1)))
        .summaryStatistics();
    return xs.getMax() - xs.getMin();
  }

  @Test
  @DisplayName("Each part of a stacked bar has a pattern of its own")
  void bars() {
    assertThat(IntStream.range(0, 8)
            .mapToObj(part -> {
              double[] values = new double[8];
              values[part] = 20;
              return Display.stackedBars("", "", Gallery.EIGHT, Bar.of("all", values))
                  .svg();
            })
            .map(svg -> shapes(svg).stream()
                .filter(line -> line.startsWith("<path") && width(line) > 100)
                .map(line -> line.replaceAll("stroke=.*", ""))
                .toList()))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Each series has dots of its own shape, also on a line of many points")
  void lines() {
    assertThat(IntStream.range(0, 8).mapToObj(n -> shapes(svg -> Plot.paintDots(svg, n, 4, 9, 9))))
        .doesNotHaveDuplicates();
    assertThat(shapes(Display.lines("", "x", "y", Gallery.line("a", 500)).svg()))
        .filteredOn(line -> line.startsWith("<circle"))
        .hasSize(10);
  }

  @Test
  @DisplayName("Bands that are too short for a label differ in their patterns")
  void bands() {
    assertThat(IntStream.range(0, 8).mapToObj(n -> shapes(new Patch(n, 0, 0, 10, 24)::paint)))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Roles differ in width, core or brightness, and epochs in their dashes")
  void lanes() {
    assertThat(Stream.of("leader", "follower", "candidate", "survey", "promote", "reroute", "other")
            .map(
                role -> shapes(svg -> LanePainter.paintRole(svg, Palette.role(role), 9, 0, 9, 40))))
        .doesNotHaveDuplicates();
    assertThat(ContrastTest.contrast(Palette.role("fenced"), Palette.role("follower")))
        .isGreaterThan(3);
    assertThat(IntStream.range(0, Palette.EPOCHS).mapToObj(Palette::dashes))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("A crash, a lost message and each outcome of a call have signs of their own")
  void signs() {
    assertThat(List.of(
            shapes(svg -> FaultPainter.paintSign(svg, FaultKind.CRASH, 9, 9)),
            shapes(svg -> MessagePainter.paintCross(svg, 9, 9)),
            shapes(svg -> CallPainter.paintResult(svg, 9, 9, Scene.Result.OK)),
            shapes(svg -> CallPainter.paintResult(svg, 9, 9, Scene.Result.FAIL)),
            shapes(svg -> CallPainter.paintResult(svg, 9, 9, Scene.Result.UNKNOWN))))
        .doesNotHaveDuplicates();
  }
}
