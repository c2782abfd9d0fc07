package dev.understudy.drills;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.launch.Program;
import dev.understudy.service.ProcessProtocol;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Measures whether the heap, disk and restart time of members follow their data or their history.
 * Clients read and write the same 1,000 keys in three processes with 256 MB of heap each.
 */
public final class Endurance {
  private static final int KEYS = 1_000;
  private static final int CLIENTS = 256;
  private static final int SAMPLES = 7; // of each tenth: a prime, to be out of step with snapshots
  private static final int ATTEMPTS = 6;
  private static final String PADDING = ".".repeat(90);

  /**
   * What the largest member needs.
   *
   * @param heapBytes the live objects after a full collection
   * @param diskBytes the files in its folder
   * @param restartMillis from the start of a killed follower until it is ready
   */
  public record Footprint(long heapBytes, long diskBytes, long restartMillis) {
    private Footprint max(Footprint other) {
      return new Footprint(
          Math.max(heapBytes, other.heapBytes),
          Math.max(diskBytes, other.diskBytes),
          Math.max(restartMillis, other.restartMillis));
    }
  }

  /** The peaks during the first and the last tenth of the operations. */
  public record Result(String protocol, long operations, Footprint first, Footprint last) {}

  private final DrilledCluster cluster;
  private final Consumer<String> progress;
  private final List<Client> clients;
  private final String restarted; // always the same, so that the others keep whatever they leak
  private long done;

  private Endurance(DrilledCluster cluster, Consumer<String> progress) {
    this.cluster = cluster;
    this.progress = progress;
    clients = Stream.generate(cluster::newClient).limit(CLIENTS).toList();
    restarted = cluster.follower();
  }

  /** Runs this many operations, half of them reads. */
  public static Result measure(
      ProcessProtocol protocol, long operations, Consumer<String> progress) {
    try (Workspace workspace = new Workspace();
        DrilledCluster cluster = new DrilledCluster(
            workspace.resolve("cluster"),
            protocol.word(),
            Duration.ofSeconds(3),
            workspace,
            DrilledManager.FIXED,
            0)) {
      Endurance run =
          new Endurance(cluster, line -> progress.accept(protocol.word() + ": " + line));
      Footprint first = run.peakUpTo(operations / 10);
      for (int tenth = 2; tenth < 10; tenth++) {
        run.workUpTo(operations * tenth / 10);
      }
      return new Result(protocol.word(), operations, first, run.peakUpTo(operations));
    }
  }

  private Footprint peakUpTo(long last) {
    long from = done;
    Footprint peak = new Footprint(0, 0, 0);
    for (int sample = 1; sample <= SAMPLES; sample++) {
      workUpTo(from + (last - from) * sample / SAMPLES);
      peak = peak.max(new Footprint(largest(this::heap), largest(this::disk), restart()));
    }
    return peak;
  }

  private void workUpTo(long last) {
    AtomicLong taken = new AtomicLong(done);
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (Client client : clients) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      ends.add(end);
      work(client, taken, last, end);
    }
    ends.forEach(CompletableFuture::join);
    done = last;
    progress.accept(done + " operations");
  }

  private void work(Client client, AtomicLong taken, long last, CompletableFuture<Void> end) {
    long number = taken.incrementAndGet();
    if (number > last) {
      end.complete(null);
      return;
    }
    String key = "key " + (number / 2) % KEYS;
    answered(() -> number % 2 == 0 ? client.put(key, number + PADDING) : client.get(key), ATTEMPTS)
        .onSuccess(ok -> work(client, taken, last, end))
        .onFailure(end::completeExceptionally);
  }

  /** Only answered operations count. On a busy machine a client may give up before its answer. */
  private Future<Void> answered(Supplier<Future<Outcome<String>>> operation, int attempts) {
    return operation.get().compose(outcome -> {
      if (outcome.isOk()) {
        return Future.succeededFuture();
      }
      progress.accept("attempt " + (ATTEMPTS - attempts + 1) + " of an operation: " + outcome);
      return attempts > 1 && outcome.cause() == Cause.TIMEOUT
          ? answered(operation, attempts - 1)
          : Future.failedFuture("the cluster no longer serves: " + outcome);
    });
  }

  private long largest(ToLongFunction<String> size) {
    return cluster.names().stream().mapToLong(size).max().orElseThrow();
  }

  /** The last number of a class histogram is the size of all live objects. */
  private long heap(String member) {
    String jcmd = Program.javaExecutable().resolveSibling("jcmd").toString();
    try {
      String histogram = Program.of(jcmd, String.valueOf(cluster.pid(member)), "GC.class_histogram")
          .output(Duration.ofMinutes(1))
          .strip();
      return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", hurry);
    }
  }

  private long disk(String member) {
    try (Stream<Path> files = Files.walk(cluster.folder(member))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private long restart() {
    cluster.killing(restarted).run();
    long began = System.nanoTime();
    cluster.start(restarted);
    return Duration.ofNanos(System.nanoTime() - began).toMillis();
  }
}
