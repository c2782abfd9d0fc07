package dev.understudy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.World;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DurableMapScenarioTest {
  record Invoice(String customer, int euros) {}

  record NewerInvoice(String customer, int euros, String note) {}

  private static final Path HOME = Path.of("invoices");
  private static final Path VAULT = Path.of("vault");
  private static final int KEPT = 16 << 10;
  private static final Invoice ALICE = new Invoice("Alice", 90);
  private static final Invoice BOB = new Invoice("Bob", 25);

  private final World world = World.fromSeed(42);
  private final SimulatedFolders folders = SimulatedFolders.of(world);
  private final BackupVault vault = BackupVault.in(world.vertx(), VAULT);
  private DurableMap<Invoice> map = open(HOME);
  private int restores;
  private int written;

  @AfterEach
  void closeWorld() {
    world.close();
  }

  @Test
  @DisplayName("Completed writes survive a power failure, and the reopened map writes again")
  void crash() {
    world.await(map.put("a", ALICE));
    world.await(map.put("b", BOB));
    world.await(map.remove("b"));
    folders.crash(HOME);
    map = open(HOME);
    assertThat(world.await(map.get("a"))).contains(ALICE);
    assertThat(world.await(map.get("b"))).isEmpty();
    world.await(map.put("a", BOB));
    assertThat(entries()).isEqualTo(Map.of("a", BOB));
  }

  @Test
  @DisplayName("A restore point divides writes of the same millisecond")
  void restorePoint() {
    world.await(map.fullBackup(vault));
    world.await(map.put("a", ALICE));
    Instant before = world.await(map.restorePoint());
    world.await(map.remove("a"));
    world.await(map.incrementalBackup(vault));
    assertThat(restored(vault, before)).isEqualTo(Map.of("a", ALICE));
    assertThat(restored(vault)).isEmpty();
  }

  @Test
  @DisplayName("A time between two full backups can be restored, also if writes ran during them")
  void noHole() {
    world.await(map.fullBackup(vault));
    world.await(map.put("a", ALICE));
    Instant before = world.await(map.restorePoint());
    world.await(map.remove("a"));
    world.await(Future.all(map.fullBackup(vault), map.put("b", BOB)));
    assertThat(restored(vault, before)).isEqualTo(Map.of("a", ALICE));
  }

  @Test
  @DisplayName(
      "The log for the next backup outlasts snapshots, a reopening and another vault's backups")
  void keepsLog() {
    BackupVault other = BackupVault.in(world.vertx(), Path.of("other"));
    write(2 * KEPT);
    world.await(map.fullBackup(vault));
    for (int round = 0; round < 3; round++) {
      write(KEPT / 4);
      world.await(map.fullBackup(other));
      world.await(map.close());
      map = open(HOME);
    }
    world.await(map.incrementalBackup(vault));
    assertThat(restored(vault)).isEqualTo(entries()).isEqualTo(restored(other));
  }

  @Test
  @DisplayName(
      "Past its size the log is dropped, and only a full backup goes on. No backup is deleted")
  void dropsLog() {
    world.await(map.put("a", ALICE));
    world.await(map.fullBackup(vault));
    Instant first = world.await(map.restorePoint());
    write(10 * KEPT);
    assertThat(folders.disk(HOME).durableBytes()).isLessThan(2 * KEPT);
    assertThat(failure(map.incrementalBackup(vault)))
        .isInstanceOf(RefusedBackupException.class)
        .hasMessageContainingAll("dropped the log", "make a full backup", "keptLogBytes");
    world.await(map.fullBackup(vault));
    write(KEPT / 2);
    world.await(map.incrementalBackup(vault));
    assertThat(restored(vault)).isEqualTo(entries());
    assertThat(restored(vault, first)).isEqualTo(Map.of("a", ALICE));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A map that is reopened often drops its log too")
  void dropsLogAcrossOpenings() {
    for (int round = 0; round < 120; round++) {
      write(KEPT / 40);
      world.await(map.close());
      map = open(HOME);
    }
    assertThat(folders.disk(HOME).durableBytes()).isLessThan(2 * KEPT);
  }

  @Test
  @DisplayName(
      "A backup that fails halfway costs neither an earlier backup nor the log for the next")
  void failedBackup() {
    world.await(map.put("a", ALICE));
    world.await(map.fullBackup(vault));
    SimulatedDisk disk = folders.disk(VAULT);
    disk.full(disk.durableBytes() + 100);
    for (int round = 0; round < 3; round++) {
      write(KEPT / 4);
      assertThat(failure(map.fullBackup(vault))).hasMessageContaining("full");
    }
    assertThat(restored(vault)).isEqualTo(Map.of("a", ALICE));
    disk.full(Long.MAX_VALUE);
    world.await(map.incrementalBackup(vault));
    assertThat(restored(vault)).isEqualTo(entries());
  }

  @Test
  @DisplayName("An incremental backup needs an intact one before it, and a full backup does not")
  void damagedVault() {
    world.await(map.put("a", ALICE));
    assertThat(failure(map.incrementalBackup(vault))).hasMessageContaining("make a full backup");
    world.await(map.fullBackup(vault));
    world.await(vault.verify());
    folders.disk(VAULT).corrupt("000001-full.json", 40, 1);
    assertThat(failure(vault.verify())).isInstanceOf(RefusedBackupException.class);
    assertThat(failure(map.incrementalBackup(vault))).hasMessageContaining("make a full backup");
    world.await(map.fullBackup(vault));
    assertThat(restored(vault)).isEqualTo(entries());
  }

  @Test
  @DisplayName(
      "Jobs that begin together run in turn, and prune deletes what came before a full backup")
  void inTurn() {
    world.await(map.put("a", ALICE));
    world.await(map.fullBackup(vault));
    Instant first = world.await(map.restorePoint());
    world.await(map.put("b", BOB));
    world.await(Future.all(map.fullBackup(vault), vault.prune(2), map.incrementalBackup(vault)));
    assertThat(world.await(vault.prune(1))).isEqualTo(2);
    assertThat(restored(vault)).isEqualTo(entries());
    assertThat(failure(vault.restore(Path.of("early"), first)))
        .isInstanceOf(RefusedBackupException.class);
  }

  @Test
  @DisplayName(
      "A restored copy backs up only after it has taken over, and then its original does not")
  void takeOver() {
    world.await(map.put("a", ALICE));
    world.await(map.fullBackup(vault));
    world.await(vault.restore(Path.of("copy")));
    DurableMap<Invoice> copy = open(Path.of("copy"));
    world.await(copy.put("b", BOB));
    assertThat(failure(copy.incrementalBackup(vault))).hasMessageContaining("takeOver");
    assertThat(failure(copy.fullBackup(vault))).hasMessageContaining("takeOver");
    world.await(copy.takeOver(vault));
    world.await(copy.remove("a"));
    world.await(copy.incrementalBackup(vault));
    assertThat(failure(map.fullBackup(vault))).hasMessageContaining("takeOver");
    assertThat(restored(vault)).isEqualTo(Map.of("b", BOB));
  }

  @Test
  @DisplayName("A copied folder that went its own way is refused, and so is another map")
  void strangers() {
    world.await(map.put("a", ALICE));
    SimulatedDisk home = folders.disk(HOME);
    for (String name : home.list()) {
      var file = home.open(name);
      folders.disk(Path.of("copy")).open(name).append(file.read(0, (int) file.size()));
    }
    world.await(map.put("b", BOB));
    world.await(map.fullBackup(vault));
    DurableMap<Invoice> copy = open(Path.of("copy"));
    world.await(Future.all(copy.put("c", BOB), copy.put("d", BOB)));
    assertThat(failure(copy.fullBackup(vault))).hasMessageContainingAll("a copy", "takeOver");
    assertThat(failure(open(Path.of("new")).fullBackup(vault))).hasMessageContaining("of its own");
    assertThat(restored(vault)).isEqualTo(entries());
  }

  @Test
  @DisplayName("The folder of a map is no vault, and that of a vault is no map")
  void swappedFolders() {
    assertThat(failure(map.fullBackup(BackupVault.in(world.vertx(), HOME))))
        .hasMessageContaining("is the folder of a map");
    world.await(map.fullBackup(vault));
    assertThat(failure(DurableMap.open(world.vertx(), VAULT, Invoice.class)))
        .hasMessageContaining("000001-full");
  }

  @Test
  @DisplayName("A close finishes what has begun, refuses what follows, and frees the folder")
  void close() {
    assertThat(failure(DurableMap.open(world.vertx(), HOME, Invoice.class)))
        .hasMessageContaining("open already");
    Future<Void> put = map.put("a", ALICE);
    world.await(map.close());
    assertThat(put.succeeded()).isTrue();
    for (Future<?> late : List.of(map.put("b", BOB), map.get("a"), map.fullBackup(vault))) {
      assertThat(failure(late)).hasMessageContaining("is closed");
    }
    world.await(map.close());
    map = open(HOME);
    Future<Void> backup = map.fullBackup(vault);
    world.await(map.close());
    assertThat(backup.succeeded()).isTrue();
    assertThat(restored(vault)).isEqualTo(Map.of("a", ALICE));
  }

  @Test
  @DisplayName("A map closes with the verticle that opened it")
  void withItsVerticle() {
    Path folder = Path.of("shop");
    String id = world
        .node("athens")
        .deploy(context -> DurableMap.open(context.owner(), folder, Invoice.class)
            .compose(opened -> opened.put("a", ALICE)));
    world.await(world.vertx().undeploy(id));
    assertThat(world.await(open(folder).get("a"))).contains(ALICE);
  }

  @Test
  @DisplayName(
      "A missing field gets its default, and an unknown one fails only the reads of its key")
  void changedType() {
    world.await(map.put("old", ALICE));
    world.await(map.close());
    var newer = world.await(DurableMap.open(world.vertx(), HOME, NewerInvoice.class));
    assertThat(world.await(newer.get("old"))).contains(new NewerInvoice("Alice", 90, null));
    world.await(newer.put("new", new NewerInvoice("Bob", 25, "paid")));
    world.await(newer.close());
    map = open(HOME);
    assertThat(failure(map.get("new"))).hasMessageContainingAll("'new'", "note");
    assertThat(failure(map.entries())).hasMessageContainingAll("'new'", "note");
    assertThat(world.await(map.get("old"))).contains(ALICE);
  }

  @Test
  @DisplayName("A wrong argument fails its call, and changes nothing")
  void wrongArguments() {
    Invoice large = new Invoice("x".repeat(DurableMap.MAX_ENTRY_CHARS), 1);
    assertThat(failure(map.put("large", large))).hasMessageContainingAll("'large'", "4000000");
    assertThat(failure(map.put("a", null))).hasMessageContaining("Invoice");
    assertThat(failure(map.put(null, BOB))).hasMessageContaining("key");
    assertThat(failure(map.get(null))).hasMessageContaining("key");
    assertThat(failure(vault.prune(0))).hasMessageContaining("1 full backup or more");
    assertThat(failure(DurableMap.open(world.vertx(), Path.of("new"), Invoice.class, 0)))
        .hasMessageContaining("keptLogBytes");
    world.await(map.put("a", ALICE));
    assertThat(entries()).isEqualTo(Map.of("a", ALICE));
  }

  @Test
  @DisplayName("A backup among concurrent writes is a prefix of them, in the order of their calls")
  void underLoad() {
    List<Future<Void>> calls = new ArrayList<>();
    world.await(map.put("first", ALICE));
    for (int i = 0; i < 200; i++) {
      calls.add(map.put("key" + (1000 + i), BOB));
      calls.add(map.put("last", new Invoice("Bob", i)));
      if (i == 100) {
        calls.add(map.fullBackup(vault));
      }
    }
    world.await(Future.all(calls));
    SortedMap<String, Invoice> all = entries();
    assertThat(all).hasSize(202).containsEntry("last", new Invoice("Bob", 199));
    SortedMap<String, Invoice> copied = new TreeMap<>(restored(vault).headMap("last"));
    assertThat(copied).isEqualTo(all.headMap(copied.lastKey() + "!"));
  }

  @Test
  @DisplayName("A simulation without folders is told how to get them")
  void withoutFolders() {
    try (World bare = World.fromSeed(1)) {
      Future<?> opening = DurableMap.open(bare.vertx(), HOME, Invoice.class);
      bare.runFor(Duration.ofSeconds(1));
      assertThat(opening.cause()).hasMessageContaining("SimulatedFolders.of(world)");
    }
  }

  private DurableMap<Invoice> open(Path folder) {
    return world.await(DurableMap.open(world.vertx(), folder, Invoice.class, KEPT));
  }

  /** Writes at most this much log, to three keys. */
  private void write(int bytes) {
    for (int i = 0; i < bytes / 400; i++) {
      world.await(map.put("key" + i % 3, new Invoice("x".repeat(300), written++)));
    }
  }

  private SortedMap<String, Invoice> entries() {
    return world.await(map.entries());
  }

  private SortedMap<String, Invoice> restored(BackupVault from) {
    Path folder = Path.of("restored" + restores++);
    world.await(from.restore(folder));
    return world.await(open(folder).entries());
  }

  private SortedMap<String, Invoice> restored(BackupVault from, Instant time) {
    Path folder = Path.of("restored" + restores++);
    world.await(from.restore(folder, time));
    return world.await(open(folder).entries());
  }

  private Throwable failure(Future<?> call) {
    world.await(call.otherwiseEmpty());
    assertThat(call.failed()).as("the call has failed").isTrue();
    return call.cause();
  }
}
