package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.crdt.DiamondTypes;
import dev.understudy.benchmarks.crdt.Merge;
import dev.understudy.benchmarks.crdt.TextCost;
import dev.understudy.benchmarks.crdt.TextRun;
import dev.understudy.benchmarks.reports.CrdtReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Compares merges with Pekko Distributed Data, and the replay of a single writer's trace with
 * diamond-types. Rounds alternate, so that both libraries have the same load from outside.
 */
final class CrdtRun {
  private static final String TRACE = "traces/automerge-paper.json.gz";
  private static final int BATCH = 10;
  private static final int WARM_UP = 2; // rounds

  private final int rounds;
  private final long mergeNanos; // of processor time, for each library in each round
  private final Effort effort;
  private final List<Merge> merges;
  private final Path peers;
  private final String data;
  private final Consumer<String> progress;

  private final List<Row> rows = new ArrayList<>();
  private final List<Ratio> ratios = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();

  @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the work
  private Object merged;

  /**
   * Prepares a run.
   *
   * @param merges the merges to measure
   * @param peers the folder in which npm has installed diamond-types, if it has
   * @param data the folder of external data, or null
   */
  CrdtRun(Effort effort, List<Merge> merges, Path peers, String data, Consumer<String> progress) {
    this.rounds = effort.isQuick() ? 6 : 20;
    this.mergeNanos = effort.isQuick() ? 20_000_000 : 200_000_000;
    this.effort = effort;
    this.merges = merges;
    this.peers = peers;
    this.data = data;
    this.progress = progress;
  }

  CrdtReport run() {
    progress.accept("crdt: merges");
    merges.forEach(this::measure);
    Path trace = data == null ? null : Path.of(data, TRACE);
    if (trace == null || !Files.isRegularFile(trace)) {
      miss("text: set UNDERSTUDY_DATA to the folder that holds " + TRACE);
    } else {
      progress.accept("crdt: text");
      replay(trace);
    }
    return new CrdtReport(
        CrdtReport.SCHEMA, effort.isQuick(), Machine.here(), missing, rows, ratios);
  }

  private void miss(String what) {
    missing.add(what);
    progress.accept("crdt: not measured: " + what);
  }

  // Merges

  private void measure(Merge merge) {
    List<Double> ours = new ArrayList<>();
    List<Double> theirs = new ArrayList<>();
    for (int round = -WARM_UP; round < rounds; round++) {
      double mine = mergesPerSecond(merge.ours());
      double other = mergesPerSecond(merge.pekko());
      if (round >= 0) {
        ours.add(mine);
        theirs.add(other);
      }
    }
    String what = "merge of " + merge.type();
    Figure our = add(what, "understudy", "per CPU second", ours);
    Figure their = add(what, "Pekko 2.1", "per CPU second", theirs);
    ratios.add(Ratio.atLeast(what + ": ours / Pekko", 1, our.over(their), 2));
  }

  private double mergesPerSecond(Supplier<Object> merge) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long begun = threads.getCurrentThreadCpuTime();
    long nanos = 0;
    long merges = 0;
    for (; nanos < mergeNanos; nanos = threads.getCurrentThreadCpuTime() - begun) {
      for (int i = 0; i < BATCH; i++) {
        merged = merge.get();
      }
      merges += BATCH;
    }
    return merges * 1e9 / nanos;
  }

  private Figure add(String what, String system, String unit, List<Double> values) {
    Figure figure = Figure.of(values);
    rows.add(new Row(what, system, unit, figure));
    return figure;
  }

  // Text

  private void replay(Path trace) {
    List<TextCost> ours = new ArrayList<>();
    List<TextCost> theirs = new ArrayList<>();
    try {
      TextRun text = new TextRun(trace);
      try (DiamondTypes peer = new DiamondTypes(peers, trace)) {
        for (int round = 0; round < rounds; round++) {
          ours.add(text.replay());
          theirs.add(peer.replay());
        }
      } catch (IOException problem) {
        miss("diamond-types: " + problem.getMessage());
        theirs.clear();
        while (ours.size() < rounds) {
          ours.add(text.replay());
        }
      }
    } catch (IOException problem) {
      throw new IllegalStateException(trace + ": " + problem.getMessage(), problem);
    }
    compare("259,778 local edits", "CPU ms", TextCost::localMillis, 1, ours, theirs);
    compare("the same from bytes", "CPU ms", TextCost::remoteMillis, 0.7, ours, theirs);
    compare("text saved with its history", "bytes", TextCost::savedBytes, 1, ours, theirs);
  }

  private void compare(
      String what,
      String unit,
      ToDoubleFunction<TextCost> cost,
      double aim,
      List<TextCost> ours,
      List<TextCost> theirs) {
    Figure our =
        add(what, "understudy", unit, ours.stream().map(cost::applyAsDouble).toList());
    if (!theirs.isEmpty()) {
      Figure their = add(
          what, "diamond-types", unit, theirs.stream().map(cost::applyAsDouble).toList());
      ratios.add(Ratio.atMost(what + ": ours / diamond-types", 1, our.over(their), aim));
    }
  }
}
