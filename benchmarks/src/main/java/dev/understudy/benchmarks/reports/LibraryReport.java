package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.reports.PostgresReport.ALONE;
import static dev.understudy.benchmarks.reports.PostgresReport.MANY;

import dev.understudy.benchmarks.processes.Contender;
import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.benchmarks.processes.LibraryCluster;
import dev.understudy.benchmarks.reports.PostgresReport.Row;
import dev.understudy.benchmarks.statistics.Figure;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** {@code EmbeddedMember} next to SOFAJRaft. Each value of a figure is from a new start of both. */
record LibraryReport(
    String schema,
    boolean quick,
    Machine machine,
    List<Row> rows,
    Figure ourStartSeconds,
    Figure peerStartSeconds,
    List<Ratio> ratios) {
  private static final String OURS = "EmbeddedMember";
  private static final String PEER = "SOFAJRaft";
  private static final Duration ROUND = Duration.ofSeconds(10);
  private static final String APART = MANY + " with a client each";
  private static final int WARM_ROUNDS =
      5; // the compilers of four JVMs are busy for about a minute

  /** The values of all starts of one system. Only ours has rounds with a client for each writer. */
  record Starts(List<Double> seconds, List<Round> alone, List<Round> many, List<Round> apart) {
    Starts() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /** Takes the folder into which {@code benchmarks/sofajraft} was built. */
  static LibraryReport measure(Effort effort, Path built, Consumer<String> out)
      throws IOException, InterruptedException, ReflectiveOperationException {
    String classPath = built.resolve("classes")
        + File.pathSeparator
        + Files.readString(built.resolve("class-path"));
    List<URL> entries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator)) {
      entries.add(Path.of(entry).toUri().toURL());
    }
    ClassLoader loader =
        new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    Thread.currentThread().setContextClassLoader(loader);
    System.setProperty("logging.path", System.getProperty("java.io.tmpdir")); // or it logs at home
    Starts ours = new Starts();
    Starts peer = new Starts();
    Progress progress = new Progress("library: start", out);
    for (int start = 1; start <= effort.forks(); start++) {
      progress.begin(start, effort.forks());
      // Each runs alone, because an idle cluster takes up to a tenth of the machine.
      for (boolean isOurs : List.of(start % 2 == 1, start % 2 == 0)) {
        try (LibraryCluster cluster =
            isOurs ? LibraryCluster.ours() : LibraryCluster.sofaJRaft(classPath, loader)) {
          String name = isOurs ? OURS : PEER;
          measure(effort, cluster, isOurs ? ours : peer, text -> progress.show(name + ", " + text));
          if (isOurs) {
            Round apart = measureApart(cluster);
            ours.apart().add(apart);
            progress.show(name + ", " + APART + ": " + apart.text());
          }
        }
      }
    }
    return of(effort, ours, peer);
  }

  private static void measure(
      Effort effort, LibraryCluster cluster, Starts starts, Consumer<String> figures)
      throws InterruptedException {
    double seconds = cluster.awaitFirstWrite();
    starts.seconds().add(seconds);
    figures.accept("first write after " + Figure.digits(seconds) + " s");
    Contender contender = Contender.of(cluster);
    List<String> values = Contender.values(PostgresRun.BYTES);
    for (int round = 0; round < (effort.isQuick() ? 1 : WARM_ROUNDS); round++) {
      contender.write(1, values, ROUND.dividedBy(5));
      contender.write(Contender.CLIENTS, values, ROUND);
    }
    Round many = contender.write(Contender.CLIENTS, values, ROUND);
    starts.many().add(many);
    figures.accept(MANY + ": " + many.text());
    Round alone = contender.write(1, values, ROUND.dividedBy(2));
    starts.alone().add(alone);
    figures.accept(ALONE + ": " + alone.text());
  }

  private static Round measureApart(LibraryCluster cluster) throws InterruptedException {
    Contender contender = Contender.withOwnClients(cluster);
    List<String> values = Contender.values(PostgresRun.BYTES);
    contender.write(Contender.CLIENTS, values, ROUND);
    return contender.write(Contender.CLIENTS, values, ROUND);
  }

  static LibraryReport of(Effort effort, Starts ours, Starts peer) {
    Row we = Row.of(OURS, PEER, MANY, ours.many());
    Row they = Row.of(PEER, OURS, MANY, peer.many());
    Row weAlone = Row.of(OURS, PEER, ALONE, ours.alone());
    Row theyAlone = Row.of(PEER, OURS, ALONE, peer.alone());
    Row weApart = Row.of(OURS, PEER, APART, ours.apart());
    Figure ourStart = Figure.of(ours.seconds());
    Figure peerStart = Figure.of(peer.seconds());
    return new LibraryReport(
        "understudy-bench-library-1",
        effort.isQuick(),
        Machine.here(),
        List.of(weAlone, theyAlone, we, they, weApart),
        ourStart,
        peerStart,
        List.of(
            Ratio.atLeast(
                MANY + ", writes/s / " + PEER,
                3,
                we.writesPerSecond().over(they.writesPerSecond()),
                2),
            Ratio.atMost(MANY + ", p99 / " + PEER, 3, we.p99Millis().over(they.p99Millis()), 1.3),
            Ratio.atMost("time to the first write / " + PEER, 3, ourStart.over(peerStart), 1),
            Ratio.atMost(
                ALONE + ", p50 / " + PEER, 3, weAlone.p50Millis().over(theyAlone.p50Millis()), 0.7),
            Ratio.atMost(
                ALONE + ", p99 / " + PEER, 3, weAlone.p99Millis().over(theyAlone.p99Millis()), 1),
            Ratio.withoutAim(
                APART + ", writes/s / " + PEER + " with one client",
                3,
                weApart.writesPerSecond().over(they.writesPerSecond())),
            Ratio.withoutAim(
                MANY + ", processor time with the client's / " + PEER,
                3,
                we.processorMicrosPerWrite().over(they.processorMicrosPerWrite()))));
  }

  String conditions() {
    return machine + "; seconds from the start to the first write: " + OURS + " "
        + ourStartSeconds.text() + ", " + PEER + " " + peerStartSeconds.text()
        + "\n" + PEER
        + " is made to take snapshots as often as we do. Its p99 may be lower with its defaults.";
  }
}
