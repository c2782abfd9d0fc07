package dev.understudy.benchmarks.reports;

import dev.understudy.display.Display;
import dev.understudy.display.Table;
import dev.understudy.drills.Endurance;
import dev.understudy.drills.Endurance.Footprint;
import dev.understudy.drills.Endurance.Result;
import dev.understudy.service.ProcessProtocol;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Heap, disk and restart time of real members, early and late in a long run. */
record EnduranceReport(String schema, boolean quick, Machine machine, List<Result> results) {
  static EnduranceReport measure(Effort effort, Consumer<String> progress) {
    long operations = effort.isQuick() ? 200_000 : 2_000_000;
    List<Result> results = Stream.of(ProcessProtocol.values())
        .map(protocol -> Endurance.measure(protocol, operations, progress))
        .toList();
    return new EnduranceReport(
        "understudy-bench-endurance-1", effort.isQuick(), Machine.here(), results);
  }

  Table table() {
    return Display.table(
        List.of("protocol", "operations", "peak of", "first tenth", "last tenth", "ratio"),
        results.stream()
            .flatMap(result -> Stream.of(
                row(result, "heap, KiB", peak -> peak.heapBytes() >> 10),
                row(result, "disk, KiB", peak -> peak.diskBytes() >> 10),
                row(result, "restart, ms", Footprint::restartMillis)))
            .toList());
  }

  private static List<Object> row(Result result, String what, ToLongFunction<Footprint> figure) {
    long first = figure.applyAsLong(result.first());
    long last = figure.applyAsLong(result.last());
    String ratio = String.format(Locale.ROOT, "%.2f", (double) last / first);
    return List.of(result.protocol(), result.operations(), what, first, last, ratio);
  }
}
