package dev.understudy.benchmarks.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Node;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LoadTest {
  /** Notes how many writes are under way when one begins. */
  private static final class Watched implements Replicated {
    private final Floor floor = new Floor(new Kind(3, 16, false), 1);
    private int underWay;
    private int most;
    private long begun;
    private long failing = -1;

    @Override
    public void onLeader(Runnable action) {
      floor.onLeader(action);
    }

    @Override
    public void write(Consumer<Throwable> over) {
      begun++;
      underWay++;
      most = Math.max(most, underWay);
      floor.write(failure -> {
        underWay--;
        over.accept(begun == failing ? new IllegalStateException("full") : failure);
      });
    }

    @Override
    public void close() {
      floor.close();
    }
  }

  @Test
  @DisplayName("A load keeps exactly so many writes under way, and leaves none behind")
  void concurrency() throws InterruptedException, TimeoutException {
    for (int concurrency : new int[] {1, 7}) {
      try (Watched system = new Watched()) {
        Load load = new Load(system, concurrency, Load.BATCH);
        load.start();
        load.awaitBatch();
        load.stop();
        assertThat(system.most).isEqualTo(concurrency);
        assertThat(system.underWay).isZero();
        assertThat(system.begun).isGreaterThanOrEqualTo(2L * Load.BATCH);
        assertThat(load.micros(50)).isPositive().isLessThanOrEqualTo(load.micros(99));
      }
    }
  }

  @Test
  @DisplayName("A write that fails ends the measurement with its reason")
  void failure() {
    try (Watched system = new Watched()) {
      system.failing = 100;
      assertThatThrownBy(() -> new Load(system, 1, Load.BATCH).start())
          .hasRootCauseMessage("full")
          .hasMessageContaining("a write failed");
    }
  }

  @Test
  @DisplayName("An open loop counts a stall for every write that was due during it")
  void stall() throws InterruptedException {
    AtomicLong now = new AtomicLong();
    Consumer<Consumer<Throwable>> system = over -> {
      now.addAndGet(now.get() == 500_000_000 ? 100_000_000 : 100_000);
      over.accept(null);
    };
    OpenLoop loop = new OpenLoop(system, 1000, now::get, now::addAndGet);
    for (int i = 0; i < 1000; i++) {
      loop.send();
    }
    Histogram nanos = loop.finish();
    assertThat(nanos.getValueAtPercentile(50) / 1000).isEqualTo(100);
    assertThat(nanos.getValueAtPercentile(99) / 1_000_000).isEqualTo(91); // one write was slow
    assertThat(now).hasValue(999_100_000); // it has caught up
  }

  @Test
  @DisplayName("A store that acknowledges nothing is reported with what its members answered")
  void noLeader() {
    Supplier<Node> full = () -> new LogReplica(Mode.QUORUM) {
      @Override
      protected boolean takesWrites() {
        return false;
      }
    };
    try (Replicas replicas = new Replicas(full, new Kind(3, 16, false), false)) {
      assertThatThrownBy(() -> replicas.put(Duration.ZERO))
          .hasMessageContaining("but got {athens=");
    }
  }

  private static final Kind ON_DISK = new Kind(3, 1000, true);

  /** Two batches go through. */
  private static void load(Replicated system) throws InterruptedException, TimeoutException {
    try (system) {
      Load load = new Load(system, 10, 100);
      load.start();
      load.awaitBatch();
      load.stop();
      assertThat(load.micros(50)).isPositive();
    }
  }

  @Test
  @DisplayName("On disks a member of the floor counts when it is synced, as ours do")
  void onDisk() throws InterruptedException, TimeoutException {
    for (int needed = 0; needed <= 2; needed++) {
      load(new Floor(ON_DISK, needed));
    }
    load(Replicas.asked(Mode.SYNC, ON_DISK));
    load(new Floor(new Kind(3, 16, false), 0));
  }

  @Test
  @DisplayName(
      "Values differ, have quotes and non-ASCII letters, and the length that was asked for")
  void writes() {
    for (int bytes : new int[] {16, 1024}) {
      Writes writes = new Writes(bytes);
      List<String> values =
          Stream.generate(() -> writes.next().value()).limit(2000).toList();
      assertThat(values).allMatch(value -> value.getBytes(UTF_8).length == bytes);
      assertThat(values).anyMatch(value -> value.contains("\"") && value.length() < bytes);
      assertThat(Set.copyOf(values)).hasSizeGreaterThan(500);
    }
  }
}
