package dev.understudy.lab.drill;

import dev.understudy.checker.DrillReport;
import dev.understudy.lab.cli.DurationConverter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The limits for the cost of a failure. */
final class Objectives {
  @Option(
      names = "--rto",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "objective: the longest outage that is allowed, such as 30s")
  private Duration rto;

  @Option(
      names = "--rpo",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "objective: the time before the failure whose writes may be lost, such as 5s; 0 if"
              + " none may")
  private Duration rpo;

  boolean areGiven() {
    return rto != null || rpo != null;
  }

  /** The objectives that were not met, in words. */
  List<String> missed(DrillReport report) {
    List<String> missed = new ArrayList<>();
    if (rto != null && report.notRecovered() > 0) {
      missed.add(
          report.notRecovered() + " runs did not recover, and --rto allows " + Times.text(rto));
    }
    double longest = report.rtoMillis().max().orElse(0);
    if (rto != null && longest > rto.toMillis()) {
      missed.add("the longest outage took " + above(longest, rto) + ", and --rto allows "
          + Times.text(rto));
    }
    if (rpo != null && report.notRecovered() > 0) {
      missed.add(report.notRecovered() + " runs did not recover, so their loss is unknown");
    }
    double loss = report.rpoMillis().max().orElse(0);
    if (rpo != null && rpo.isZero() && report.lost() > 0) {
      missed.add(report.lost() + " acknowledged writes"
          + (loss > 0 ? " of up to " + above(loss, rpo) : "")
          + " were lost, and --rpo allows none");
    } else if (rpo != null && loss > rpo.toMillis()) {
      missed.add(report.lost() + " acknowledged writes of up to " + above(loss, rpo)
          + " were lost, and --rpo allows " + Times.text(rpo));
    }
    return missed;
  }

  /** Adds the field {@code objectives}, if there are any. Only a complete drill can meet them. */
  void addTo(ObjectNode answer, DrillReport report, boolean isComplete) {
    if (areGiven()) {
      ObjectNode objectives = answer.putObject("objectives");
      if (rto != null) {
        objectives.put("rtoMillis", rto.toMillis());
      }
      if (rpo != null) {
        objectives.put("rpoMillis", rpo.toMillis());
      }
      objectives.put("met", isComplete && missed(report).isEmpty());
    }
  }

  /** A time that exceeds its limit, with as many digits as it takes to see that. */
  private static String above(double millis, Duration limit) {
    int shift = millis < 1000 ? 0 : 3;
    BigDecimal exact = BigDecimal.valueOf(millis).movePointLeft(shift);
    BigDecimal allowed = BigDecimal.valueOf(limit.toMillis()).movePointLeft(shift);
    int digits = 1;
    while (exact.setScale(digits, RoundingMode.HALF_UP).compareTo(allowed) <= 0) {
      digits++;
    }
    return exact.setScale(digits, RoundingMode.HALF_UP).toPlainString()
        + (shift == 0 ? " ms" : " s");
  }
}
