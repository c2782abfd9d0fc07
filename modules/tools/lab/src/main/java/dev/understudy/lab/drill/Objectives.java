package dev.understudy.lab.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.checker.DrillReport;
import dev.understudy.lab.cli.DurationConverter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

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
      missed.add(report.notRecovered() + " runs did not recover, and --rto allows "
          + seconds((double) rto.toMillis()));
    }
    double longest = report.rtoMillis().max().orElse(0);
    if (rto != null && longest > rto.toMillis()) {
      missed.add("the longest outage took " + seconds(longest) + ", and --rto allows "
          + seconds((double) rto.toMillis()));
    }
    if (rpo != null && report.notRecovered() > 0) {
      missed.add(report.notRecovered() + " runs did not recover, so their loss is unknown");
    }
    double loss = report.rpoMillis().max().orElse(0);
    if (rpo != null && (loss > rpo.toMillis() || (rpo.isZero() && report.lost() > 0))) {
      missed.add(report.lost() + " acknowledged writes of up to " + seconds(loss)
          + " were lost, and --rpo allows " + seconds((double) rpo.toMillis()));
    }
    return missed;
  }

  /** Adds the field {@code objectives}, if there are any. */
  void addTo(ObjectNode answer, DrillReport report) {
    if (areGiven()) {
      ObjectNode objectives = answer.putObject("objectives");
      if (rto != null) {
        objectives.put("rtoMillis", rto.toMillis());
      }
      if (rpo != null) {
        objectives.put("rpoMillis", rpo.toMillis());
      }
      objectives.put("met", missed(report).isEmpty());
    }
  }

  private static String seconds(double millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000);
  }
}
