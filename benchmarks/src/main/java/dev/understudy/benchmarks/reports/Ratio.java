package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.harness.Kind;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.display.Display;
import dev.understudy.display.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * One median of a run divided by another.
 *
 * @param what both figures, in words
 * @param members the number of copies
 * @param value the ratio
 * @param low the lower end of its interval
 * @param high the upper end
 * @param aim the aim, in words
 * @param reached whether the whole interval reaches the aim
 * @param verdict {@code reached}, {@code missed}, or {@code unclear} if the interval includes the aim;
 *     empty without an aim, and in a quick run
 */
public record Ratio(
    String what,
    int members,
    double value,
    double low,
    double high,
    String aim,
    boolean reached,
    String verdict) {
  /** The ratios that can be computed from these rows. */
  static List<Ratio> of(List<WriteCost> rows) {
    List<Ratio> ratios = new ArrayList<>();
    for (Kind kind : rows.stream().map(WriteCost::kind).distinct().toList()) {
      List<WriteCost> these =
          rows.stream().filter(row -> row.kind().equals(kind)).toList();
      Comparison.ALL.forEach(comparison -> comparison.of(these, kind).ifPresent(ratios::add));
    }
    return List.copyOf(ratios);
  }

  /** A ratio that should not be below the aim. */
  static Ratio atLeast(String what, int members, Figure ratio, double aim) {
    return judged(what, members, ratio, "at least " + aim, ratio.low() >= aim, ratio.high() < aim);
  }

  /** A ratio that should not be above the aim. */
  static Ratio atMost(String what, int members, Figure ratio, double aim) {
    return judged(what, members, ratio, "at most " + aim, ratio.high() <= aim, ratio.low() > aim);
  }

  /** A ratio that only informs. */
  static Ratio withoutAim(String what, int members, Figure ratio) {
    return new Ratio(what, members, ratio.median(), ratio.low(), ratio.high(), "", false, "");
  }

  private static Ratio judged(
      String what, int members, Figure ratio, String aim, boolean reached, boolean missed) {
    String verdict = reached ? "reached" : missed ? "missed" : "unclear";
    return new Ratio(
        what, members, ratio.median(), ratio.low(), ratio.high(), aim, reached, verdict);
  }

  /** These ratios with their intervals. Aims and verdicts are only in the JSON. */
  static Table table(List<Ratio> ratios) {
    return Display.table(
        List.of("members", "ratio", "value"),
        ratios.stream()
            .map(one -> Display.row(
                one.members(), one.what(), Figure.text(one.value(), one.low(), one.high())))
            .toList());
  }
}
