package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.distributed.ClusterFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members of the {@link LastRelease} and of today in one cluster, on real sockets and folders. Each
 * release has a class loader, which costs far less than a JVM for each start.
 */
@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Isolated("it listens to the JVM's log")
@Timeout(900)
class RollingUpgradeRealTimeTest {
  private static final ClassLoader TODAY = RollingProcess.class.getClassLoader();
  private static final List<String> NAMES = List.of("byzantium", "athens", "cyrene");
  private static final String MISUNDERSTOOD = "(?s).*(message was refused|upgrade|differ|damage).*";
  private static final int WRITES = 20; // in each stage; more than the application's log keeps
  private static final String BALLAST = "x".repeat(30_000);
  private static final int BALLASTS = 200; // more than the store's log keeps
  private static final Logger VERTX = Logger.getLogger("io.vertx.core");
  private static ClassLoader last;

  private final Map<String, BiFunction<String, String, String>> running = new ConcurrentHashMap<>();
  private final List<CompletableFuture<Void>> writers = new ArrayList<>();
  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<String> logged = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile boolean isWriting = true;
  private String protocol;

  private final Handler log = new Handler() {
    @Override
    public void publish(LogRecord entry) {
      logged.add(String.valueOf(entry.getMessage()));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  };

  @TempDir
  private Path data;

  @BeforeAll
  static void build(@TempDir Path scratch) throws IOException, InterruptedException {
    last = LastRelease.load(scratch);
  }

  @AfterEach
  void stop() {
    isWriting = false;
    running.keySet().forEach(process -> order(process, "close", ""));
    Logger.getLogger("").removeHandler(log);
    VERTX.setLevel(null);
  }

  @Test
  @DisplayName("The last release runs on its own Jackson and Vert.x, whichever we have today")
  void ownLibraries() throws IOException, InterruptedException {
    assertThat(Collections.list(last.getResources("com/fasterxml/jackson/core/JsonParser.class")))
        .singleElement()
        .asString()
        .contains("/jackson-core-" + LastRelease.property("jackson.version") + ".jar");
    assertThat(Collections.list(last.getResources("io/vertx/core/Vertx.class")))
        .singleElement()
        .asString()
        .contains("/vertx-core-" + LastRelease.property("vertx.version") + ".jar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "replication", RollingProcess.APPLICATION})
  @DisplayName("Members are upgraded and rolled back one by one, and no write fails or is lost")
  void forwardAndBack(String runs) throws IOException {
    protocol = runs;
    Logger.getLogger("").addHandler(log);
    VERTX.setLevel(Level.OFF); // a bus can hide the broken connections of only one class loader
    ClusterFile.local(protocol, Duration.ofSeconds(1), NAMES, 2).write(data);
    start("new client", TODAY, "connect");
    start("old client", last, "connect");
    NAMES.forEach(name -> start(name, last, "start"));
    List.of("old client", "new client").forEach(this::keepWriting);
    awaitWrites();

    if (isApplication()) { // whose members store convoys once the last of them is upgraded
      roll("upgrade of two", TODAY, NAMES.subList(0, 2));
      roll("rollback", last, NAMES.subList(0, 2));
      roll("upgrade", TODAY, NAMES);
      checkRefusedByLastRelease();
    } else {
      roll("upgrade", TODAY, NAMES);
      roll("restart", TODAY, NAMES);
      roll("rollback", last, NAMES);
    }

    isWriting = false;
    writers.forEach(CompletableFuture::join);
    assertThat(order("old client", "all", "").split(" "))
        .containsExactlyInAnyOrderElementsOf(acknowledged);
    assertThat(logged).noneMatch(line -> line.matches(MISUNDERSTOOD));
  }

  /**
   * While a member is down, the other two must commit together. The first one falls so far behind that
   * it needs the other release's snapshot. Each release leads the other: replication begins with the
   * leader athens, and in Raft each member takes over after its start.
   */
  private void roll(String what, ClassLoader release, List<String> names) {
    longestWaitNanos.set(0);
    for (String name : names) {
      boolean isIrreplaceable = protocol.equals("replication") && name.equals("athens");
      order(name, "close", "");
      running.remove(name);
      if (!isIrreplaceable) {
        awaitWrites();
      }
      if (name.equals(NAMES.get(0)) && !isApplication()) {
        for (int count = 0; count < BALLASTS; count++) {
          order("new client", "fill", BALLAST);
        }
      }
      start(name, release, "start");
      until(() -> isApplication()
          ? order(name, "ready", "").equals("true")
          : OperatorClient.isReady(data, name));
      checkMember(name, release.equals(TODAY));
      handOverTo(name);
      awaitWrites();
    }
    System.out.println(protocol + ", " + what + ": the longest write took "
        + longestWaitNanos.get() / 1_000_000 + " ms");
  }

  /** The leader and a follower mark their folders in different places. */
  private void checkRefusedByLastRelease() throws IOException {
    for (String name : NAMES.subList(1, 3)) {
      order(name, "close", "");
      Map<Path, String> before = filesIn(data.resolve(name));
      assertThatThrownBy(() -> start(name, last, "start"))
          .hasMessageContaining("needs Understudy 3.0.0 or later");
      order(name, "close", "");
      assertThat(filesIn(data.resolve(name))).isEqualTo(before);
      start(name, TODAY, "start");
      until(() -> order(name, "ready", "").equals("true"));
      awaitWrites();
    }
  }

  private static Map<Path, String> filesIn(Path folder) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  private void checkMember(String name, boolean isNew) {
    if (!isApplication()) {
      assertThat(OperatorClient.version(data, name).orElseThrow().startsWith(LastRelease.VERSION))
          .as("whether %s says that it runs the last release", name)
          .isEqualTo(!isNew);
    } else if (isNew) {
      assertThat(order(name, "versions", "")).contains(name + "=");
      order(name, "watch", "");
      int written = acknowledged.size();
      until(() -> order(name, "watched", "").split(" ").length > written);
    }
  }

  /** A transfer gives up after an election timeout, which a busy machine may exceed. */
  private void handOverTo(String name) {
    for (int attempt = 1; !tryTransfer(name); attempt++) {
      assertThat(attempt).as("transfers to " + name).isLessThan(10);
      System.out.println("REPEATED the transfer to " + name);
    }
  }

  private boolean tryTransfer(String name) {
    try {
      if (protocol.equals("raft")) {
        new ClusterOperator(data, member -> {}, line -> {}).transfer(name);
      }
      return !isApplication() || order(name, "transfer", name).equals("true");
    } catch (IllegalStateException failed) {
      assertThat(failed).hasCauseInstanceOf(TimeoutException.class);
      return false;
    }
  }

  @SuppressWarnings("unchecked") // RollingProcess is one, in either class loader
  private void start(String name, ClassLoader release, String how) {
    Thread.currentThread().setContextClassLoader(release); // for the threads that it starts
    try {
      running.put(name, (BiFunction<String, String, String>) release
          .loadClass(RollingProcess.class.getName())
          .getConstructor(Path.class)
          .newInstance(data));
      order(name, how, name);
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException(missing);
    } finally {
      Thread.currentThread().setContextClassLoader(TODAY);
    }
  }

  private String order(String process, String order, String argument) {
    return running.get(process).apply(order, argument);
  }

  private void keepWriting(String name) {
    Runnable writing = () -> {
      for (int number = 0; isWriting; number++) {
        String note = name.substring(0, 1) + number;
        long began = System.nanoTime();
        order(name, "add", note);
        longestWaitNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
        acknowledged.add(note);
        if (isApplication() && number % 10 == 0) {
          assertThat(order(name, "keep", String.valueOf(number)))
              .isEqualTo(List.of(Keepsake.of(0), Keepsake.of(number)).toString());
        }
        LockSupport.parkNanos(40_000_000);
      }
    };
    writers.add(CompletableFuture.runAsync(writing, task -> new Thread(task).start()));
  }

  private void awaitWrites() {
    int enough = acknowledged.size() + WRITES;
    until(() -> acknowledged.size() >= enough);
  }

  private void until(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      writers.forEach(writer -> writer.getNow(null)); // throws if a write has failed
      assertThat(logged).noneMatch(line -> line.matches(MISUNDERSTOOD));
      assertThat(Thread.interrupted()).as("whether the time is over").isFalse();
      LockSupport.parkNanos(50_000_000);
    }
  }

  private boolean isApplication() {
    return protocol.equals(RollingProcess.APPLICATION);
  }
}
