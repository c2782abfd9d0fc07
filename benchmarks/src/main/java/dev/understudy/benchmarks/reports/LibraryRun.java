package dev.understudy.benchmarks.reports;

import static dev.understudy.benchmarks.processes.Contender.CLIENTS;

import dev.understudy.benchmarks.harness.Scratch;
import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.benchmarks.processes.Library;
import dev.understudy.benchmarks.processes.LibraryCluster;
import dev.understudy.benchmarks.processes.LibraryCluster.Cache;
import dev.understudy.benchmarks.reports.LibraryReport.Starts;
import dev.understudy.benchmarks.statistics.Figure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Starts each library again and again. It runs alone, because an idle one takes processor time too. */
final class LibraryRun {
  private static final Duration FIRST = Duration.ofSeconds(20);
  private static final Duration ROUND = Duration.ofSeconds(10);
  private static final int WARM_ROUNDS = 3; // which complete the first minute

  /** A library with or without its cache, and what it has reached so far. */
  private record Side(Library library, Cache cache, Starts starts) {
    Side(Library library, Cache cache) {
      this(library, cache, new Starts(library.name() + (cache == Cache.USE ? ", AOT cache" : "")));
    }
  }

  private final Effort effort;
  private final Path peers;
  private final Progress progress;
  private final Library ours = Library.ours();

  /** Takes the folder into which the peers were built. */
  LibraryRun(Effort effort, Path peers, Consumer<String> out) {
    this.effort = effort;
    this.peers = peers;
    progress = new Progress("library: start", out);
  }

  LibraryReport run() throws IOException, InterruptedException {
    Library aeron = Library.aeron(peers.resolve("aeron"));
    Side we = new Side(ours, Cache.NONE);
    Side fastest = new Side(aeron, Cache.NONE);
    Side sofa = new Side(Library.sofaJRaft(peers.resolve("sofajraft")), Cache.NONE);
    Side weCached = new Side(ours, Cache.USE);
    Side fastestCached = new Side(aeron, Cache.USE);
    List<Side> sides = List.of(fastest, we, sofa, weCached, fastestCached); // each next to its peer
    Scratch scratch = new Scratch();
    Path caches = scratch.make();
    try {
      progress.show("recording the AOT caches");
      measure(new Side(ours, Cache.RECORD), caches);
      measure(new Side(aeron, Cache.RECORD), caches);
      for (int start = 1; start <= effort.forks(); start++) {
        progress.begin(start, effort.forks());
        for (Side side : start % 2 == 1 ? sides : sides.reversed()) {
          measure(side, caches);
        }
      }
    } finally {
      scratch.remove();
    }
    return LibraryReport.of(
        effort,
        we.starts(),
        fastest.starts(),
        sofa.starts(),
        weCached.starts(),
        fastestCached.starts());
  }

  private void measure(Side side, Path caches) throws IOException, InterruptedException {
    Starts starts = side.starts();
    try (LibraryCluster cluster = new LibraryCluster(side.library(), side.cache(), caches)) {
      double seconds = cluster.awaitFirstWrite();
      starts.seconds().add(seconds);
      progress.show(starts.system() + ", first write after " + Figure.digits(seconds) + " s");
      starts.first().add(shown(LibraryReport.FIRST, write(cluster, CLIENTS, FIRST)));
      if (side.cache() == Cache.NONE) {
        measureWarm(cluster, starts);
      }
      if (side.cache() == Cache.NONE && side.library().equals(ours)) {
        cluster.write(CLIENTS, CLIENTS, PostgresRun.BYTES, ROUND);
        Round apart = cluster.write(CLIENTS, CLIENTS, PostgresRun.BYTES, ROUND);
        starts.apart().add(shown(LibraryReport.APART, apart));
      }
    }
  }

  private void measureWarm(LibraryCluster cluster, Starts starts)
      throws IOException, InterruptedException {
    for (int round = 0; round < (effort.isQuick() ? 0 : WARM_ROUNDS); round++) {
      write(cluster, 1, ROUND.dividedBy(3));
      write(cluster, CLIENTS, ROUND);
    }
    starts.many().add(shown(PostgresReport.MANY, write(cluster, CLIENTS, ROUND)));
    starts.alone().add(shown(PostgresReport.ALONE, write(cluster, 1, ROUND.dividedBy(2))));
  }

  private static Round write(LibraryCluster cluster, int writers, Duration time)
      throws IOException, InterruptedException {
    return cluster.write(writers, 1, PostgresRun.BYTES, time);
  }

  private Round shown(String load, Round round) {
    progress.show("  " + load + ": " + round.text());
    return round;
  }
}
