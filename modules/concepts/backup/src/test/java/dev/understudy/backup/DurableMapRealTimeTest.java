package dev.understudy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("real-time")
@Timeout(120)
class DurableMapRealTimeTest {
  record Invoice(String customer, int euros) {}

  private static final Invoice ALICE = new Invoice("Alice", 90);

  private final Vertx vertx = Vertx.vertx();

  @TempDir
  private Path home;

  @AfterEach
  void closeVertx() {
    vertx.close().await();
  }

  @Test
  @DisplayName(
      "The writes of many threads are all there after a backup, its verification and a restore")
  void threads() {
    var map = open("map").await();
    var vault = BackupVault.in(vertx, home.resolve("vault"));
    map.fullBackup(vault).await();
    List<Future<Void>> puts = IntStream.range(0, 500)
        .parallel()
        .mapToObj(i -> map.put("key" + i, new Invoice("Bob", i)))
        .toList();
    Future.all(puts).await();
    map.incrementalBackup(vault).await();
    vault.verify().await();
    vault.restore(home.resolve("restored")).await();
    assertThat(open("restored").await().entries().await())
        .hasSize(500)
        .isEqualTo(map.entries().await());
  }

  @Test
  @DisplayName("A folder is open once, until its Vertx closes; an opening that fails holds no lock")
  void lock() throws Exception {
    Vertx other = Vertx.vertx();
    var map = DurableMap.open(other, home.resolve("map"), Invoice.class).await();
    assertThatThrownBy(() -> open("map").await()).hasMessageContaining("open already");
    Future<Void> put = map.put("a", ALICE);
    other.close().await();
    assertThat(put.succeeded()).isTrue();
    assertThatThrownBy(() -> map.get("a").await()).hasMessageContaining("closed");
    map.close().await();

    Path id = home.resolve("map/system.json");
    String intact = Files.readString(id);
    Files.writeString(id, "damaged");
    assertThatThrownBy(() -> open("map").await()).hasMessageContaining("system.json");
    Files.writeString(id, intact);
    assertThat(open("map").await().get("a").await()).contains(ALICE);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  @DisplayName("A verticle gets its answers on its own context, and its own map closes with it")
  void verticle(ThreadingModel model) {
    var shared = open("shared").await();
    String id = vertx
        .deployVerticle(
            context -> shared
                .put("a", ALICE)
                .map(_ -> assertThat(Vertx.currentContext()).isSameAs(context))
                .compose(_ -> open("own"))
                .compose(own -> own.put("a", ALICE)),
            new DeploymentOptions().setThreadingModel(model))
        .await();
    vertx.undeploy(id).await();
    assertThat(open("own").await().get("a").await()).contains(ALICE);
    assertThat(shared.get("a").await()).contains(ALICE);
  }

  private Future<DurableMap<Invoice>> open(String folder) {
    return DurableMap.open(vertx, home.resolve(folder), Invoice.class);
  }
}
