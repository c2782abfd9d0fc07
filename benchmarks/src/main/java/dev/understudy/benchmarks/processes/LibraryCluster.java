package dev.understudy.benchmarks.processes;

import dev.understudy.benchmarks.harness.Scratch;
import dev.understudy.benchmarks.processes.Contender.Round;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Three processes that embed a Raft library, and a fourth with their clients. */
public final class LibraryCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String ENDED = "ended";

  /** For every library: the flags of the starter project, and what Aeron needs. */
  private static final List<String> FLAGS = List.of(
      "@" + System.getProperty("understudy.starter.flags"),
      "-Xmx1g",
      "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
      "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
      "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");

  /** What the JVMs do with the AOT caches in a folder: one for the members, one for the clients. */
  public enum Cache {
    NONE,
    /** The first member and the clients write theirs when they end. */
    RECORD,
    USE
  }

  private final Scratch scratch = new Scratch();
  private final Path folder = scratch.make();
  private final List<Process> processes = new ArrayList<>(); // the last one has the clients
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final Library library;
  private final long beganNanos;

  /** Starts the processes. */
  public LibraryCluster(Library library, Cache cache, Path caches) throws IOException {
    this.library = library;
    ClusterFile free = ClusterFile.local("raft", Contender.TIMEOUT, List.of("a", "b", "c"), 0);
    String addresses = String.join(",", free.members().values());
    beganNanos = System.nanoTime();
    for (int i = 0; i < 3; i++) {
      Path own = Files.createDirectory(folder.resolve("member" + i));
      Cache its = cache == Cache.RECORD && i > 0 ? Cache.NONE : cache;
      processes.add(java(its, caches.resolve(library.name() + "-member.aot"))
          .with(library.member(), addresses, "" + i, own.toString())
          .outputTo(folder.resolve("log"))
          .start());
    }
    processes.add(java(cache, caches.resolve(library.name() + "-client.aot"))
        .with(LibraryDriver.class.getName(), library.client(), addresses)
        .with(processes.stream().map(member -> "" + member.pid()).toList())
        .errorsTo(folder.resolve("log"))
        .start());
    Program.read(
        processes.getLast(),
        line -> LibraryDriver.answerIn(line).ifPresent(answers::add),
        () -> answers.add(ENDED));
    Runtime.getRuntime().addShutdownHook(new Thread(this::endGently)); // after an interruption
  }

  /** A process that is killed leaves its shared memory behind. */
  private void endGently() {
    processes.forEach(Process::destroy);
    processes.forEach(Program::end);
  }

  private Program java(Cache cache, Path file) {
    return Program.of(Program.javaExecutable().toString())
        .with(FLAGS)
        .with(
            switch (cache) {
              case NONE -> List.of();
              case RECORD -> List.of("-XX:AOTCacheOutput=" + file);
              case USE ->
                List.of("-XX:AOTCache=" + file, "-XX:AOTMode=on"); // fails if it does not fit
            })
        .with("-Djava.io.tmpdir=" + folder, "-Dlogging.path=" + folder)
        .with("-cp", library.classPath());
  }

  /** Waits for the first acknowledged write, and returns the seconds since the start. */
  public double awaitFirstWrite() throws IOException, InterruptedException {
    awaitAnswer();
    return (System.nanoTime() - beganNanos) / 1e9;
  }

  /** One round, with one client for all writers or one for each. */
  public Round write(int writers, int clients, int bytes, Duration time)
      throws IOException, InterruptedException {
    var orders = processes.getLast().outputWriter(StandardCharsets.UTF_8);
    orders.write(writers + " " + clients + " " + bytes + " " + time.toMillis() + "\n");
    orders.flush();
    return LibraryDriver.roundIn(awaitAnswer());
  }

  private String awaitAnswer() throws IOException, InterruptedException {
    String answer = answers.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    if (answer == null || answer.equals(ENDED)) {
      throw new IllegalStateException("the client of " + library.name()
          + " gives no answer. The processes have printed:\n"
          + Files.readString(folder.resolve("log")));
    }
    return answer;
  }

  /** Lets the processes end by themselves, so that they write their caches and free shared memory. */
  @Override
  public void close() throws IOException {
    try {
      for (Process process : processes.reversed()) {
        process.getOutputStream().close();
      }
      for (Process process : processes) {
        process.waitFor(TIMEOUT);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      processes.forEach(Program::kill);
      scratch.remove();
    }
  }
}
