package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.ClusterFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members without a leader, of the {@link LastRelease} and of today, on real sockets and folders. */
@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Isolated("it silences the log of Vert.x")
@Timeout(900)
class LeaderlessUpgradeRealTimeTest {
  private static final ClassLoader TODAY = LeaderlessProcess.class.getClassLoader();
  private static final Logger VERTX = Logger.getLogger("io.vertx");

  private final Map<String, BiFunction<String, String, String>> running = new TreeMap<>();

  @TempDir
  private Path data;

  @AfterEach
  void stop() {
    List.copyOf(running.keySet()).forEach(this::close);
    VERTX.setLevel(null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"siblings", LeaderlessProcess.CRDT})
  @DisplayName(
      "Each release catches up from the other, and the last one reads all that today's stores")
  void together(String protocol, @TempDir Path scratch) throws Exception {
    ClassLoader last = LastRelease.load(scratch);
    VERTX.setLevel(Level.OFF); // a bus can hide the broken connections of only one class loader
    List<String> names = List.of("athens", "byzantium", "cyrene");
    ClusterFile.local(protocol, Duration.ofSeconds(10), names, 0).write(data);
    List<String> keys = IntStream.range(10, 30).mapToObj(i -> "k" + i).toList(); // several parts
    String all =
        keys.stream().flatMap(key -> Stream.of(key + "a", key + "b")).toList().toString();

    start("athens", TODAY);
    assertThat(running.get("athens").apply("add", String.join(" ", keys))).isEqualTo(all);
    start("byzantium", last);
    assertThat(running.get("byzantium").apply("await", "40")).isEqualTo(all);
    close("athens");
    start("cyrene", TODAY);
    assertThat(running.get("cyrene").apply("await", "40")).isEqualTo(all);
    close("byzantium");
    close("cyrene");

    start("athens", last);
    assertThat(running.get("athens").apply("await", "40")).isEqualTo(all);
  }

  @SuppressWarnings("unchecked") // LeaderlessProcess is one, in either class loader
  private void start(String name, ClassLoader release) throws ReflectiveOperationException {
    Thread.currentThread().setContextClassLoader(release); // for the threads that it starts
    try {
      running.put(name, (BiFunction<String, String, String>) release
          .loadClass(LeaderlessProcess.class.getName())
          .getConstructor(Path.class, String.class)
          .newInstance(data, name));
    } finally {
      Thread.currentThread().setContextClassLoader(TODAY);
    }
  }

  private void close(String name) {
    assertThat(running.remove(name).apply("close", "")).isEmpty();
  }
}
