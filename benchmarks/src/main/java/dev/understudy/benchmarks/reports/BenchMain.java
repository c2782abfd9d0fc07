package dev.understudy.benchmarks.reports;

import dev.understudy.benchmarks.ModesBenchmark;
import dev.understudy.benchmarks.crdt.Merge;
import dev.understudy.benchmarks.processes.Parent;
import dev.understudy.launch.internal.PlainJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Measures in a separate JVM: {@code BenchMain quick|full FOLDER HISTORIES PEERS PART…}. A part is
 * {@code modes}, {@code modes-summary}, {@code load}, {@code replication-disk}, {@code replication}, {@code failover}, {@code etcd},
 * {@code postgres}, {@code library}, {@code endurance},
 * {@code storage}, {@code simulator}, {@code crdt} or {@code
 * checker}, which judges the histories in the folder HISTORIES. Its report is written to {@code
 * FOLDER/PART.json} when it is complete. PEERS is the folder in which npm installs the libraries
 * for comparison with {@code crdt}, and Maven builds the peers of {@code library}. Progress is printed to standard output.
 */
public final class BenchMain {
  private BenchMain() {}

  /** Measures the parts one after the other. */
  public static void main(String[] arguments)
      throws IOException, RunnerException, InterruptedException {
    Parent.endWith();
    Effort effort = arguments[0].equals("quick") ? Effort.QUICK : Effort.FULL;
    Path folder = Path.of(arguments[1]);
    Path histories = Path.of(arguments[2]);
    Path peers = Path.of(arguments[3]);
    Results results = new Results(folder, effort);
    for (String part : List.of(arguments).subList(4, arguments.length)) {
      try {
        results.add(part, measure(part, effort, histories, peers));
      } catch (PostgresRun.UnknownSystem wrong) {
        System.out.println(wrong.getMessage());
        System.exit(2); // wrong usage, as for ./lab
      } catch (RunnerException failed) {
        if (System.getProperty(ModesBenchmark.NODE) == null || failed.getCause() == null) {
          throw failed;
        }
        // A learner needs the reason, and not JMH's stack.
        Stream.of(failed.getCause().getSuppressed())
            .forEach(reason ->
                System.out.println(reason.getMessage() == null ? reason : reason.getMessage()));
        System.exit(1);
      }
    }
    results.writeAnswer();
  }

  private static Object measure(String part, Effort effort, Path histories, Path peers)
      throws IOException, RunnerException, InterruptedException {
    String data = System.getenv("UNDERSTUDY_DATA");
    return switch (part) {
      case "modes" -> ModesReport.measure(effort, System.out::println);
      case "modes-summary" -> ModesSummary.measure(System.out::println);
      case "load" -> LoadReport.measure(effort, System.out::println);
      case "replication-disk" -> new ReplicationRun(effort, System.out::println).runOnDisk();
      case "etcd" -> new EtcdRun(effort, System.out::println).run();
      case "postgres" -> new PostgresRun(effort, System.out::println).run();
      case "library" -> new LibraryRun(effort, peers, System.out::println).run();
      case "replication" -> new ReplicationRun(effort, System.out::println).run();
      case "failover" -> new FailoverRun(effort, System.out::println).run();
      case "endurance" -> EnduranceReport.measure(effort, System.out::println);
      case "snapshot" -> SnapshotReport.measure(effort, System.out::println);
      case "storage" -> new StorageRun(effort, System.out::println).run();
      case "simulator" -> new SimulatorRun(effort, System.out::println).run();
      case "crdt" -> new CrdtRun(effort, Merge.all(), peers, data, System.out::println).run();
      case "checker" ->
        new CheckerRun(effort, CheckerRun.folders(histories, data), System.out::println).run();
      default -> throw new IllegalArgumentException("nothing to measure is called " + part);
    };
  }

  /** A report as indented JSON. */
  public static String json(Object report) {
    return PlainJson.MAPPER
            .writerWithDefaultPrettyPrinter()
            .writeValueAsString(report)
            .replace("\r\n", "\n")
        + "\n";
  }
}
