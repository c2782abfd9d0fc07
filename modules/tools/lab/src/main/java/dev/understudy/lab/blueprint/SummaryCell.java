package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.BlueprintDrill.Cost;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A figure of the summary, for its table and its chart.
 *
 * @param size milliseconds or writes; empty for a wait that the design does not end
 */
record SummaryCell(String text, OptionalLong size) {
  private static final long NOTICEABLE_MILLIS = 100; // less is the time from one write to the next

  static SummaryCell write(SummaryLine line) {
    return new SummaryCell(line.writeMillis() + " ms", OptionalLong.of(line.writeMillis()));
  }

  static SummaryCell lost(Row row) {
    return writes(row.worst(Cost::lost));
  }

  static SummaryCell lostWithLog(Row row) {
    OptionalInt lost = row.lostWithLog();
    return lost.isPresent() ? writes(lost.getAsInt()) : new SummaryCell("n/a", OptionalLong.of(0));
  }

  static SummaryCell longerWait(Row row) {
    return longestWait(row, Row.SIDES);
  }

  static SummaryCell waitOf(Row row, String side) {
    return longestWait(row, List.of(side));
  }

  private static SummaryCell writes(int count) {
    return new SummaryCell(String.valueOf(count), OptionalLong.of(count));
  }

  private static SummaryCell longestWait(Row row, List<String> sides) {
    if (row.needsPerson()) {
      return new SummaryCell(Summary.MANUAL, OptionalLong.empty());
    }
    Duration wait = sides.stream()
        .flatMap(side -> row.waitOf(side).stream())
        .max(Comparator.naturalOrder())
        .orElseThrow();
    if (row.lastsUntilRepair(wait)) {
      return new SummaryCell("down", OptionalLong.empty());
    }
    long millis = wait.toMillis();
    return millis < NOTICEABLE_MILLIS
        ? new SummaryCell("none", OptionalLong.of(0))
        : new SummaryCell(
            String.format(Locale.ROOT, "%.1f s", millis / 1e3), OptionalLong.of(millis));
  }
}
