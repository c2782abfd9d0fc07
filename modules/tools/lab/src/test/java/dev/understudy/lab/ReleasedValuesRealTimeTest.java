package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ActiveMap;
import dev.understudy.backup.BackupVault;
import dev.understudy.backup.DurableMap;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.crdt.SharedCounter;
import dev.understudy.crdt.SharedMap;
import dev.understudy.crdt.SharedRegister;
import dev.understudy.crdt.SharedSet;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.FencedValue;
import dev.understudy.fencing.StaleTokenException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user's own records, as the library of each concept has stored them in a release, still open. */
@Tag("real-time")
@Timeout(300)
class ReleasedValuesRealTimeTest {
  /** It must stay the type of the samples. */
  record Toy(String name, int price) {}

  private static final Toy BEAR = new Toy("bear", 12);
  private static final Toy KITE = new Toy("kite", 9);

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path folder;

  private Cluster cluster;

  @BeforeEach
  void startCluster() {
    cluster = Cluster.local(folder.resolve("nodes"));
  }

  @AfterEach
  void close() {
    cluster.close();
    vertx.close().await();
  }

  private Path copyOf(String sample, String name) throws IOException {
    ReleasedSamples.copy(sample, folder.resolve(name));
    return folder.resolve(name);
  }

  private void startOn(String sample, Supplier<Node> athens) throws IOException {
    cluster.start(athens, "athens").crash("athens");
    copyOf(sample, "nodes/athens");
    cluster.restart("athens");
  }

  private Map<String, Toy> entriesIn(Path map) {
    return DurableMap.open(vertx, map, Toy.class).compose(DurableMap::entries).await();
  }

  @Test
  @DisplayName("A restored map that has taken its vault over still owns it")
  void durableMap() throws IOException {
    BackupVault vault = BackupVault.in(vertx, copyOf("3.0.0/durable-map-vault", "vault"));
    DurableMap.open(vertx, copyOf("3.0.0/durable-map", "map"), Toy.class)
        .compose(map -> map.incrementalBackup(vault))
        .await();
    vault.restore(folder.resolve("newest")).await();
    assertThat(entriesIn(folder.resolve("newest"))).isEqualTo(Map.of("bob", KITE, "carol", BEAR));
  }

  @Test
  @DisplayName("That vault gives the original map from before alice was removed")
  void vault() throws IOException {
    BackupVault.in(vertx, copyOf("3.0.0/durable-map-vault", "vault"))
        .restore(folder.resolve("then"), Instant.parse("2027-01-10T10:08:10.766Z"))
        .await();
    assertThat(entriesIn(folder.resolve("then"))).isEqualTo(Map.of("alice", BEAR, "bob", KITE));
  }

  @Test
  @DisplayName("A shared set from which the bear was removed")
  void sharedSet() throws IOException {
    startOn("3.0.0/shared-set", SharedSet::member);
    assertThat(cluster.await(SharedSet.at(cluster, "athens", Toy.class).elements()))
        .containsExactly(KITE);
  }

  @Test
  @DisplayName("A shared map from which alice was removed")
  void sharedMap() throws IOException {
    startOn("3.0.0/shared-map", SharedMap::member);
    assertThat(cluster.await(SharedMap.at(cluster, "athens", Toy.class).entries()))
        .isEqualTo(Map.of("bob", KITE));
  }

  @Test
  @DisplayName("A shared register in which the kite has replaced the bear")
  void sharedRegister() throws IOException {
    startOn("3.0.0/shared-register", SharedRegister::member);
    assertThat(cluster.await(SharedRegister.at(cluster, "athens", Toy.class).get()))
        .contains(KITE);
  }

  @Test
  @DisplayName("A shared counter that went up by ten and down by three")
  void sharedCounter() throws IOException {
    startOn("3.0.0/shared-counter", SharedCounter::member);
    assertThat(cluster.await(SharedCounter.at(cluster, "athens").get())).isEqualTo(7);
  }

  @Test
  @DisplayName("An active-active map with siblings from two members")
  void activeMap() throws IOException {
    startOn("3.0.0/active-map", ActiveMap::member);
    ActiveMap<Toy> toys = ActiveMap.at(cluster, "athens", Toy.class);
    assertThat(cluster.await(toys.siblings("alice"))).containsExactlyInAnyOrder(BEAR, KITE);
    assertThat(cluster.await(toys.get("bob"))).contains(KITE);
  }

  @Test
  @DisplayName("A fenced value that was written with the token 7")
  void fencedValue() throws IOException {
    startOn("3.0.0/fenced-value", FencedStorage::new);
    FencedValue<Toy> toy = FencedValue.at(cluster, "athens", Toy.class);
    assertThatThrownBy(() -> cluster.await(toy.put(6, KITE)))
        .hasCauseInstanceOf(StaleTokenException.class);
    assertThat(cluster.await(toy.get())).contains(BEAR);
  }
}
