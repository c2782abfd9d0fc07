package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.reports.PostgresReport.ALONE;
import static dev.understudy.benchmarks.reports.PostgresReport.MANY;

import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.benchmarks.reports.PostgresReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code EmbeddedMember} next to its peers. Each value of a figure is from a new start of all. */
record LibraryReport(
    String schema,
    boolean quick,
    Machine machine,
    List<Row> rows,
    Map<String, Figure> startSeconds,
    List<Ratio> ratios) {
  static final String FIRST = MANY + ", the first 20 s";
  static final String APART = MANY + " with a client each";
  private static final int MEMBERS = 3;

  /** The values of all starts of one system. A list is empty if it has not had that load. */
  record Starts(
      String system,
      List<Double> seconds,
      List<Round> first,
      List<Round> many,
      List<Round> alone,
      List<Round> apart) {
    Starts(String system) {
      this(
          system,
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>(),
          new ArrayList<>());
    }

    private List<Round> rounds(String load) {
      return Map.of(FIRST, first, MANY, many, ALONE, alone, APART, apart).get(load);
    }

    private Row row(String load) {
      return Row.of(system, "", load, rounds(load));
    }
  }

  static LibraryReport of(
      Effort effort,
      Starts ours,
      Starts aeron,
      Starts sofa,
      Starts oursCached,
      Starts aeronCached) {
    List<Starts> all = List.of(ours, aeron, sofa, oursCached, aeronCached);
    List<Row> rows = Stream.of(FIRST, MANY, APART, ALONE)
        .flatMap(load ->
            all.stream().filter(one -> !one.rounds(load).isEmpty()).map(one -> one.row(load)))
        .toList();
    Map<String, Figure> startSeconds = new LinkedHashMap<>();
    all.forEach(one -> startSeconds.put(one.system(), Figure.of(one.seconds())));
    Ratio apart = Ratio.atLeast(
        APART + ", writes/s / " + sofa.system() + " with one client",
        MEMBERS,
        ours.row(APART).writesPerSecond().over(sofa.row(MANY).writesPerSecond()),
        1);
    List<Ratio> ratios = Stream.of(
            cold(ours, aeron),
            warm(ours, aeron),
            cold(oursCached, aeronCached),
            cold(ours, sofa),
            warm(ours, sofa),
            List.of(apart))
        .flatMap(List::stream)
        .toList();
    return new LibraryReport(
        "understudy-bench-library-2", effort.isQuick(), Machine.here(), rows, startSeconds, ratios);
  }

  private static List<Ratio> cold(Starts ours, Starts peer) {
    String to = " / " + peer.system();
    Figure start = Figure.of(ours.seconds()).over(Figure.of(peer.seconds()));
    Figure rate = ours.row(FIRST).writesPerSecond().over(peer.row(FIRST).writesPerSecond());
    return List.of(
        Ratio.atMost("time to the first write" + to, MEMBERS, start, 1),
        Ratio.atLeast(FIRST + ", writes/s" + to, MEMBERS, rate, 1));
  }

  private static List<Ratio> warm(Starts ours, Starts peer) {
    String to = " / " + peer.system();
    Row we = ours.row(MANY);
    Row they = peer.row(MANY);
    Row weAlone = ours.row(ALONE);
    Row theyAlone = peer.row(ALONE);
    return List.of(
        Ratio.atLeast(
            MANY + ", writes/s" + to,
            MEMBERS,
            we.writesPerSecond().over(they.writesPerSecond()),
            2),
        Ratio.withoutAim(MANY + ", p99" + to, MEMBERS, we.p99Millis().over(they.p99Millis())),
        Ratio.withoutAim(
            MANY + ", processor time with the client's" + to,
            MEMBERS,
            we.processorMicrosPerWrite().over(they.processorMicrosPerWrite())),
        Ratio.withoutAim(
            ALONE + ", p50" + to, MEMBERS, weAlone.p50Millis().over(theyAlone.p50Millis())),
        Ratio.withoutAim(
            ALONE + ", p99" + to, MEMBERS, weAlone.p99Millis().over(theyAlone.p99Millis())));
  }

  String conditions() {
    return machine + "\nSeconds from the start to the first write: "
        + startSeconds.entrySet().stream()
            .map(start -> start.getKey() + " " + start.getValue().text())
            .collect(Collectors.joining("; "))
        + "\nAll have the same JVM flags. Only EmbeddedMember takes snapshots, and retries a write.";
  }
}
