package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.ModesBenchmark.Setting;
import dev.understudy.benchmarks.statistics.Figure;
import dev.understudy.replication.Mode;
import java.io.File;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModesReportTest {
  @ParameterizedTest
  @CsvSource({
    "0.9, 1.1, 1.3, Yes",
    "0.8, 2.1, 3.6, Unclear",
    "1.2, 1.3, 1.4, No",
    "0.5, 0.6, 0.7, No"
  })
  @DisplayName("Two modes differ only if the whole interval of their ratio is beyond 15 %")
  void sameWork(double low, double median, double high, String verdict) {
    Figure ratio = Figure.of(List.of(low, median, high));
    ModesReport.Row row =
        new ModesReport.Row(Setting.MEMORY, "Replica", Mode.SEMI_SYNC, 1, 1, ratio, ratio, ratio);
    assertThat(ModesReport.checkSameWork(List.of(row))).contains("? " + verdict + ":");
  }

  @Test
  @DisplayName("Only a full run says whether its figures agree")
  void quickRun() {
    Figure ratio = Figure.of(List.of(1.2, 1.3, 1.4));
    List<ModesReport.Row> rows = List.of(
        new ModesReport.Row(Setting.MEMORY, "Replica", Mode.SEMI_SYNC, 1, 1, ratio, ratio, ratio));
    File none = new File("no-earlier-run.json");
    assertThat(ModesReport.checks(Effort.FULL, rows, none)).anyMatch(it -> it.contains("? No:"));
    assertThat(ModesReport.checks(Effort.QUICK, rows, none)).isEmpty();
  }
}
