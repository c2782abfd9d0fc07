package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.display.Display;
import dev.understudy.display.Live;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.election.BullyNode;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.storage.SimulatedDisk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a student can read from the last frame of a live picture alone. */
class LastFrameTest {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Blueprint ASYNC = Blueprint.of(Mode.ASYNC, () -> new BullyNode(TIMEOUT));
  private static final Pattern LABEL = Pattern.compile("<text\\b[^>]*>([^<]*)</text>");

  /** Grants a lease to anybody at any time. */
  static final class Generous extends Node {
    String holder = "";
    Duration expiry = Duration.ZERO;

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Renew.class, (leader, renew) -> {
        holder = leader;
        expiry = now().plusMinutes(1);
        reply(new Granted(renew.epoch(), renew.askedAt()));
      });
    }
  }

  private final Cluster cluster = Cluster.simulated(1);
  private final Live live = Display.live(cluster, "");

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("A server had thirty writes, then none, and then the twenty of its backup")
  void restore() {
    var vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    var backups = BlueprintBackups.of("shop", vault, new SettableClock());
    SteadyWriter alice = SteadyWriter.idle(Blueprint.oneServer().start(cluster, "a"), "alice");
    alice.write(20);
    backups.full(cluster);
    alice.write(10);
    destroy("a");
    run(1000);
    backups.restore(cluster);
    assertThat(alice.lost()).hasSize(10);
    assertThat(labels())
        .contains("backup of 20 writes", "had 30 writes", "disk lost", "has 20 writes", "20 writes")
        .contains("Lost writes of alice: 10")
        .doesNotContain("faults", "storage")
        .noneMatch(label -> label.matches(".*(lead|follow|epoch|entr|key).*"));
  }

  @Test
  @DisplayName("Two losses are told and drawn apart, each with what the server had at that moment")
  void twoLosses() {
    var vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    var backups = BlueprintBackups.of("shop", vault, new SettableClock());
    SteadyWriter alice = SteadyWriter.idle(Blueprint.oneServer().start(cluster, "a"), "alice");
    for (int lost = 2; lost <= 3; lost++) {
      alice.write(40);
      backups.full(cluster);
      alice.write(lost);
      cluster.await(cluster.client("bob").put("last", "second"));
      destroy("a");
      run(1000); // a label stands only where it covers no acknowledged write
      backups.restore(cluster);
    }
    alice.lost();
    assertThat(labels()).contains("had 43 writes", "had 84 writes", "2 lost", "3 lost");
    assertThat(live.text()).contains("its disk, with 43 writes", "its disk, with 84 writes");
  }

  @Test
  @DisplayName(
      "Leaders that switch each other off: the first fence is listed, and no loss is denied")
  void duel() {
    ASYNC.fencedBy(FenceKind.STONITH).start(cluster, "a", "b", "c");
    SteadyWriter alice = SteadyWriter.start(cluster, "alice");
    run(3000);
    cluster.cutOff("c");
    run(6000);
    alice.stop();
    assertThatThrownBy(alice::lost).hasMessageContaining("take turns to lead");
    assertThat(labels().stream().filter(label -> label.startsWith("STONITH: ")))
        .first()
        .isEqualTo("STONITH: c is switched off");
  }

  @Test
  @DisplayName("A lease that runs out after a handover has fenced nobody")
  void handover() {
    ASYNC.fencedBy(FenceKind.LEASE).start(cluster, "a", "b", "c");
    run(3000);
    cluster.crash("c");
    run(3000);
    cluster.restart("c");
    run(3000);
    cluster.close();
    assertThat(live.text())
        .contains("c: leader", "lease of c runs out")
        .doesNotContain("of b runs");
  }

  @Test
  @DisplayName("Each period in which copies differed is drawn, whichever key it was")
  void twoPartitions() {
    Blueprint.activeActive(LastWriterWins.BY_WALL_CLOCK).start(cluster, "a", "b");
    Client carol = cluster.join("carol", new Client("a"));
    for (String key : List.of("toy", "zoo")) {
      cluster.cutOff("b");
      cluster.await(carol.put(key, "bear"));
      run(1000);
      cluster.heal();
      run(1000);
    }
    assertThat(labels()).filteredOn("differ"::equals).hasSize(2);
    assertThat(live.text()).contains("The copies differed 2 times");
  }

  @Test
  @DisplayName("A backup of keys that were written several times does not pass them off as writes")
  void backupOfOverwrittenKeys() {
    Blueprint.oneServer().start(cluster, "a");
    List.of("bear", "fox").forEach(toy -> cluster.await(cluster.client("alice").put("toy", toy)));
    var vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    BlueprintBackups.of("shop", vault, new SettableClock()).full(cluster);
    assertThat(labels()).contains("1 key", "backup of 1 key");
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.worlds.LivePictureTest#nodesWithLogs")
  @DisplayName("Look-ups and repeated requests add nothing to a box, to the lag or to the writes")
  void lookUps(Supplier<Node> nodes) {
    cluster.start(nodes, "a", "b", "c");
    run(3000);
    cluster.duplicate(1);
    SteadyWriter.idle(cluster, "alice").write(4);
    run(500);
    cluster.isolate(cluster.awaitLeader().equals("b") ? "c" : "b");
    for (int read = 0; read < 6; read++) {
      cluster.await(cluster.client("alice").get("alice/1"));
      run(100);
    }
    assertThat(labels())
        .contains("4 acknowledged writes", "6 look-ups")
        .noneMatch(label -> label.contains("behind"))
        .filteredOn("4 writes"::equals)
        .hasSize(3);
  }

  @ParameterizedTest
  @MethodSource("dev.understudy.worlds.LivePictureTest#nodesWithLogs")
  @DisplayName("A server whose keys were all deleted looks empty")
  void deletes(Supplier<Node> nodes) {
    cluster.start(nodes, "a", "b", "c");
    run(3000);
    SteadyWriter.idle(cluster, "alice").write(2);
    cluster.isolate(cluster.awaitLeader().equals("b") ? "c" : "b");
    List.of("alice/1", "alice/2")
        .forEach(key -> cluster.await(cluster.client("alice").delete(key)));
    run(100);
    assertThat(labels())
        .contains("2 keys", "2 writes behind")
        .filteredOn("0 keys"::equals)
        .hasSize(2);
  }

  @Test
  @DisplayName("Writes that were compacted before anybody counted them are not guessed")
  void compacted() {
    try (Cluster old = Cluster.simulated(1)) {
      RaftOptions options = RaftOptions.defaults().withSnapshotEvery(10);
      old.start(() -> new RaftServer(new KeyValueMachine(), options), "a");
      SteadyWriter.idle(old, "alice").write(60);
      assertThat(Display.live(old, "").text()).containsPattern("Log of a: \\d+ entries");
    }
  }

  @Test
  @DisplayName("The followers were five behind when the leader died, however quickly that came")
  void lagAtDeath() {
    SteadyWriter alice = SteadyWriter.idle(ASYNC.start(cluster, "a", "b", "c"), "alice");
    alice.write(10);
    cluster.hold("c", Append.class);
    for (int toy = 0; toy < 5; toy++) {
      cluster.await(cluster.client("alice").put("toy " + toy, "bear"));
    }
    destroy("c");
    cluster.awaitLeaderOtherThan("c");
    run(1000);
    assertThat(String.join(" ", labels()))
        .contains(
            "followers are 5 writes behind when c goes down", "c loses its disk, with 15 writes");
    assertThat(labels()).filteredOn("5 writes behind"::equals).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"crash, 3", "crash, 40", "pause, 3", "pause, 40"})
  @DisplayName("A follower that was away has been behind, however quickly it catches up")
  void lagWhileAway(String fault, int writes) {
    SteadyWriter alice = SteadyWriter.idle(ASYNC.start(cluster, "a", "b", "c"), "alice");
    alice.write(5);
    run(50);
    if (fault.equals("crash")) {
      cluster.crash("a");
      alice.write(writes);
      cluster.restart("a");
    } else {
      cluster.pause("a");
      alice.write(writes);
      cluster.resume("a");
    }
    run(1000);
    assertThat(String.join(" ", labels())).contains("a was up to " + writes + " writes behind");
  }

  @Test
  @DisplayName("A server that lost its disk is seen to catch up")
  void catchingUp() {
    SteadyWriter.idle(ASYNC.start(cluster, "a", "b", "c"), "alice").write(3);
    destroy("a");
    cluster.restart("a");
    run(2000);
    assertThat(labels())
        .contains("a loses its disk, with 3 writes", "a has caught up with the others");
  }

  @Test
  @DisplayName("Nobody catches up once all disks are lost")
  void nothingToCatchUp() {
    SteadyWriter alice = SteadyWriter.idle(ASYNC.start(cluster, "a", "b", "c"), "alice");
    alice.write(3);
    cluster.members().forEach(this::destroy);
    cluster.members().forEach(cluster::restart);
    alice.write(1);
    assertThat(labels()).contains("1 write").noneMatch(label -> label.contains("caught up"));
  }

  @Test
  @DisplayName("A lag that has ended leaves a trace, and writes in flight leave none")
  void pastLag() {
    SteadyWriter alice =
        SteadyWriter.start(ASYNC.start(cluster, "a", "b", "c"), "alice", Duration.ZERO);
    run(1000);
    alice.stop();
    run(100);
    assertThat(live.text()).doesNotContain("up to");
    cluster.cut("c", "a");
    alice.write(7);
    run(150);
    cluster.heal();
    run(2000);
    assertThat(labels()).contains("a was up to 7 writes behind");
  }

  @Test
  @DisplayName("STONITH is drawn as protection, and is no fault")
  void stonith() {
    pauseLeader(ASYNC.fencedBy(FenceKind.STONITH));
    assertThat(labels()).contains("No stale write got into storage").doesNotContain("faults");
    assertThat(colourOf("STONITH: c is switched off")).isEqualTo(Palette.BLUE);
    assertThat(live.text()).doesNotContain("In effect");
  }

  @Test
  @DisplayName("A lease is seen to run out, one length after its holder was paused")
  void lease() {
    pauseLeader(ASYNC.fencedBy(FenceKind.LEASE));
    assertThat(labels()).contains("c holds the lease", "paused as leader");
    assertThat(colourOf("the lease of c runs out")).isEqualTo(Palette.BLUE);
    assertThat(live.text()).contains("At 4.0 s: the lease of c runs out").doesNotContain("everal");
  }

  @Test
  @DisplayName("A lease that a broken server takes away early has not run out")
  void stolenLease() {
    cluster.attach(Generous::new, "lock");
    for (String leader : List.of("old", "new")) {
      cluster.tell(leader, "lock", new Renew(1, Duration.ZERO));
      run(500);
    }
    assertThat(labels()).contains("old holds the lease").noneMatch(it -> it.contains("runs out"));
  }

  @Test
  @DisplayName("A refusal protects")
  void refusal() {
    delayWrites(ASYNC.fencedBy(FenceKind.EPOCH));
    assertThat(colourOf("epoch fence: storage refuses")).isEqualTo(Palette.BLUE);
    assertThat(labels()).contains("No stale write got into storage");
  }

  @Test
  @DisplayName("A fence that has acted in vain is shown together with the damage")
  void damage() {
    delayWrites(ASYNC.fencedBy(FenceKind.STONITH));
    assertThat(colourOf("STONITH: c is switched off")).isEqualTo(Palette.BLUE);
    assertThat(colourOf("c overwrites newer data")).isEqualTo(Palette.RUST);
    assertThat(live.text())
        .containsSubsequence(": STONITH", ": delayed messages arrive", ": c over");
    assertThat(live.text()).doesNotContain("No stale write");
  }

  @Test
  @DisplayName("A storage without a fence appears once it is damaged")
  void storage() {
    ASYNC.start(cluster, "a", "b", "c");
    run(1000);
    assertThat(live.frame().svg()).doesNotContain("storage");
    cluster.cutOff("c");
    run(2000);
    assertThat(labels()).contains("storage", "overwritten");
  }

  @Test
  @DisplayName("The copies differed from here to here, and the last writer's value is left")
  void lastWriterWins() {
    Blueprint.activeActive(LastWriterWins.BY_WALL_CLOCK)
        .start(cluster, "a", "b")
        .cutOff("b");
    run(1000);
    cluster.await(cluster.join("carol", new Client("a")).put("cart", "bear"));
    cluster.await(cluster.join("bob", new Client("b")).put("cart", "fox"));
    run(1000);
    cluster.heal();
    run(1000);
    assertThat(labels())
        .contains("cart = bear", "dropped", "differ", "Now the copies agree: cart = fox")
        .anyMatch(label -> label.matches("The copies differed from 1.[01] s to 2.[012] s"));
    assertThat(live.text()).doesNotContain("merged");
  }

  @Test
  @DisplayName("The rows of a CRDT have each side's value, and then the merge")
  void crdt() {
    var nodes = Map.of("a", new CrdtNode<>(OrSet.EMPTY), "b", new CrdtNode<>(OrSet.EMPTY));
    cluster.startEach(nodes::get, "a", "b").cutOff("b");
    cluster.await(nodes.get("a").update((set, replica) -> set.add(replica, "bear")));
    cluster.await(nodes.get("b").update((set, replica) -> set.add(replica, "fox")));
    run(1000);
    cluster.heal();
    run(1000);
    assertThat(labels())
        .containsSubsequence("{bear, fox}", "{bear}", "a", "{bear, fox}", "{fox}", "b", "differ");
    assertThat(live.text()).contains("and were then merged");
  }

  private void pauseLeader(Blueprint design) {
    design.start(cluster, "a", "b", "c");
    run(3000);
    cluster.pause("c");
    cluster.awaitLeaderOtherThan("c");
    run(500);
    cluster.resume("c");
    run(500);
  }

  private void delayWrites(Blueprint design) {
    design.start(cluster, "a", "b", "c");
    run(1000);
    cluster.hold("c", Write.class);
    cluster.cutOff("c");
    cluster.awaitLeaderOtherThan("c");
    run(500);
    cluster.heal();
    run(100);
  }

  private void destroy(String server) {
    cluster.crash(server);
    cluster.loseDisk(server);
  }

  private void run(long millis) {
    cluster.runFor(Duration.ofMillis(millis));
  }

  private String lastFrame() {
    cluster.close();
    return live.frame().svg();
  }

  private List<String> labels() {
    return LABEL.matcher(lastFrame()).results().map(label -> label.group(1)).toList();
  }

  /** Of the first text that begins with these words. */
  private String colourOf(String words) {
    var text = Pattern.compile("fill=\"([^\"]*)\">" + Pattern.quote(words)).matcher(lastFrame());
    assertThat(text.find()).as("%s among %s", words, labels()).isTrue();
    return text.group(1);
  }
}
