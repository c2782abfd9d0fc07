package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The three fences, as an application calls them. */
class FencedValueScenarioTest {
  private static final Duration LEASE = Duration.ofSeconds(3);

  record Report(String author) {}

  record Signed(String author, String witness) {}

  private final Cluster cluster = Cluster.simulated(1)
      .attach(FencedStorage::new, "storage")
      .attach(() -> new LeaseServer(LEASE), "lock");
  private final FencedValue<Report> report = FencedValue.at(cluster, "storage", Report.class);

  @AfterEach
  void close() {
    cluster.close();
  }

  private Throwable failureOf(Future<?> call) {
    return cluster.await(call.<Throwable>mapEmpty().otherwise(cause -> cause));
  }

  @Test
  @DisplayName("A write with a stale token fails and changes nothing, also after a restart")
  void stale() {
    assertThat(cluster.await(report.get())).isEmpty();
    cluster.await(report.put(2, new Report("cyrene")));
    cluster.crash("storage");
    cluster.restart("storage");
    assertThat(failureOf(report.put(1, new Report("athens"))))
        .isInstanceOf(StaleTokenException.class)
        .hasMessageContainingAll("token 1", "seen 2");
    assertThat(cluster.await(report.get())).contains(new Report("cyrene"));
  }

  @Test
  @DisplayName("Of the writes with one token the last call wins, however they are delivered")
  void reordered() {
    cluster.reorder(true);
    cluster.duplicate(0.5);
    for (int round = 0; round < 10; round++) {
      List<Future<Void>> writes = IntStream.range(0, 10)
          .mapToObj(i -> report.put(1, new Report("draft " + i)))
          .toList();
      cluster.await(Future.all(writes));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.await(report.get())).contains(new Report("draft 9"));
    }
  }

  @Test
  @DisplayName("The disk drops replaced values, and keeps the last one and the highest token")
  void compacted() {
    for (int i = 0; i < 500; i++) {
      cluster.await(report.put(2, new Report("x".repeat(1000) + i)));
    }
    assertThat(cluster.diskBytes("storage")).isLessThan(150_000);
    cluster.crash("storage");
    cluster.restart("storage");
    assertThat(failureOf(report.put(1, new Report("late"))))
        .isInstanceOf(StaleTokenException.class);
    assertThat(cluster.await(report.get())).contains(new Report("x".repeat(1000) + 499));
  }

  @Test
  @DisplayName("A second handle with the same token is not taken for a repetition of the first")
  void secondHandle() {
    cluster.await(report.put(1, new Report("first")));
    cluster.await(FencedValue.at(cluster, "storage", Report.class).put(1, new Report("second")));
    assertThat(cluster.await(report.get())).contains(new Report("second"));
  }

  @Test
  @DisplayName(
      "An older type cannot read a value with a further field, and a newer one gets a default")
  void otherTypes() {
    FencedValue<Signed> signed = FencedValue.at(cluster, "storage", Signed.class);
    cluster.await(report.put(1, new Report("athens")));
    assertThat(cluster.await(signed.get())).contains(new Signed("athens", null));
    cluster.await(signed.put(1, new Signed("athens", "cyrene")));
    assertThat(failureOf(report.get())).hasMessageContainingAll("'storage'", "witness");
    assertThat(failureOf(report.put(1, null))).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName(
      "A storage that was told to stop a leader refuses it before the successor has written")
  void stopAtStorage() {
    cluster.await(report.put(1, new Report("athens")));
    cluster.await(FenceClient.at(cluster, "storage").stop("athens", 2));
    assertThat(failureOf(report.put(1, new Report("late"))))
        .isInstanceOf(StaleTokenException.class);
  }

  @Test
  @DisplayName("When a lease server has confirmed a stop, the old token is no longer held")
  void stopAtLease() {
    LeaseHolder athens = cluster.join("athens", new LeaseHolder("lock"));
    long token = cluster.await(athens.acquired());
    assertThat(athens.token()).hasValue(token);
    assertThat(cluster.await(athens.acquired())).isEqualTo(token);
    cluster.await(FenceClient.at(cluster, "lock").stop("athens", token + 1));
    assertThat(athens.token().orElse(0)).isNotEqualTo(token);
  }

  @Test
  @DisplayName("A stop is repeated until a slow switch that was down confirms it")
  void stopAtSwitch() {
    cluster.attach(FencedStorage::new, "athens");
    cluster.attach(() -> new PowerSwitch(Duration.ofMillis(2500), cluster::powerOff), "power");
    cluster.reboot("power", Duration.ofSeconds(5));
    cluster.await(FenceClient.at(cluster, "power").stop("athens", 2));
    assertThat(cluster.isRunning("athens")).isFalse();
  }

  @Test
  @DisplayName("A fence that is down confirms nothing, and a holder that ends acquires nothing")
  void down() {
    cluster.crash("lock");
    Future<Void> stopped = FenceClient.at(cluster, "lock").stop("athens", 2);
    Future<Long> acquired = cluster.join("athens", new LeaseHolder("lock")).acquired();
    cluster.runFor(Duration.ofSeconds(62));
    assertThat(stopped.cause())
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("may still act");
    cluster.crash("athens");
    assertThat(failureOf(acquired)).isInstanceOf(IllegalStateException.class);
  }
}
