package dev.understudy.benchmarks.processes;

import dev.understudy.benchmarks.harness.Scratch;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.drills.EtcdComparison.Putter;
import dev.understudy.launch.Program;
import dev.understudy.raft.RaftClient;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three processes that embed a Raft library, and a client in this one. */
public final class LibraryCluster implements AutoCloseable {
  static final int ENTRIES_PER_SNAPSHOT = 3000; // before our default of 4 MiB is reached
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  /** The jars that an application gets with the library. The rest of the course would slow its start. */
  private static final Pattern OF_LIBRARY = Pattern.compile(
      "vertx-core|netty|jackson-(core|databind|ann)|micrometer-(core|commons|obs)|Hdr|jspecify|edn"
          + "|understudy-(benchmarks|embedded|raft|coordination|distributed|cluster|storage|http"
          + "|forms|launch|checker|fencing|sim-\\d)");

  private final Scratch scratch = new Scratch();
  private final List<Process> members = new ArrayList<>();
  private final long beganNanos = System.nanoTime();
  private final String addresses = String.join(
      ",",
      ClusterFile.local("raft", Contender.TIMEOUT, List.of("a", "b", "c"), 0)
          .members()
          .values());
  private AutoCloseable connection;
  Putter client;
  Supplier<Putter> newClient; // null for SOFAJRaft

  private LibraryCluster(String main, String classPath) throws IOException {
    Path folder = scratch.make();
    for (int i = 0; i < 3; i++) {
      Path own = Files.createDirectory(folder.resolve("member" + i));
      members.add(Program.of(Program.javaExecutable().toString(), "-Xms64m", "-Xmx1g")
          .with("-XX:+UseG1GC", "-Djava.io.tmpdir=" + folder, "-Dlogging.path=" + folder)
          .with(
              "-cp", classPath, main, addresses, "" + i, own.toString(), "" + ENTRIES_PER_SNAPSHOT)
          .outputTo(folder.resolve("log"))
          .start());
    }
  }

  public static LibraryCluster ours() throws IOException {
    String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.endsWith(".jar")
            || OF_LIBRARY.matcher(new File(entry).getName()).lookingAt())
        .collect(Collectors.joining(File.pathSeparator));
    LibraryCluster cluster = new LibraryCluster(EmbeddedMap.class.getName(), classPath);
    Vertx vertx = Vertx.vertx();
    cluster.connection = () -> vertx.close().await();
    cluster.newClient = () -> {
      RaftClient<EmbeddedMap.Put, String> commands = EmbeddedMap.cluster(cluster.addresses)
          .connect(vertx, EmbeddedMap.class)
          .await();
      return (key, value) -> commands.submit(new EmbeddedMap.Put(key, value)).toCompletionStage();
    };
    cluster.client = cluster.newClient.get();
    return cluster;
  }

  /** The client has a class loader of its own, because SOFAJRaft needs another Netty than Vert.x. */
  @SuppressWarnings("unchecked") // see SofaClient
  public static LibraryCluster sofaJRaft(String classPath, ClassLoader loader)
      throws IOException, ReflectiveOperationException {
    LibraryCluster cluster = new LibraryCluster("peer.SofaMap", classPath);
    Object client = loader
        .loadClass("peer.SofaClient")
        .getConstructor(String.class)
        .newInstance(cluster.addresses);
    cluster.connection = (AutoCloseable) client;
    cluster.client = ((BiFunction<String, String, CompletionStage<?>>) client)::apply;
    return cluster;
  }

  /** Waits for the first acknowledged write, and returns the seconds since the start. */
  public double awaitFirstWrite() throws InterruptedException {
    while (true) {
      try {
        client.put("first", "bear").toCompletableFuture().join();
        break;
      } catch (CompletionException early) {
        if (System.nanoTime() - beganNanos > START_TIMEOUT.toNanos()) {
          throw new IllegalStateException("the members have acknowledged no write", early);
        }
        Thread.sleep(50);
      }
    }
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    Object previous = client.put("first", "fox").toCompletableFuture().join();
    if (!"bear".equals(previous)) {
      throw new IllegalStateException("expected the previous value bear, but got " + previous);
    }
    return seconds;
  }

  List<Long> pids() {
    return members.stream().map(Process::pid).toList();
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (Exception failed) {
      throw new IllegalStateException("a client does not close", failed);
    } finally {
      members.forEach(Program::kill);
      scratch.remove();
    }
  }
}
