package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintBackups;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.MergingNode;
import dev.understudy.crdt.OrSet;
import dev.understudy.crdt.PnCounter;
import dev.understudy.display.Display;
import dev.understudy.display.Live;
import dev.understudy.election.BullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.SimulatedDisk;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a live picture shows of the lessons' nodes, and of a student's. */
class LivePictureTest {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Blueprint SHOP = Blueprint.of(Mode.ASYNC, () -> new BullyNode(TIMEOUT));

  record Lead(int term) {}

  record Stock(PnCounter bears) {}

  static final class Diary extends Node {
    String role = "follower";
    int term;
    final List<Lead> log = new ArrayList<>();

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Lead.class, (operator, lead) -> {
        role = "leader";
        term = lead.term();
        log.add(lead);
      });
    }
  }

  private final Cluster cluster = Cluster.simulated(1);
  private final Live live = Display.live(cluster, "");
  private int toys;

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<Supplier<Node>> replicas() {
    return Stream.of(() -> new LogReplica(Mode.ASYNC), () -> new Replica(Mode.ASYNC));
  }

  static Stream<Supplier<Node>> nodesWithLogs() {
    return Stream.concat(
        replicas(),
        Stream.of(
            SHOP::newMember,
            () -> new RaftNode(TIMEOUT),
            () -> new RaftServer(new KeyValueMachine())));
  }

  @ParameterizedTest
  @MethodSource("nodesWithLogs")
  @DisplayName("A follower has its role from the first frame on, and shows how far it is behind")
  void lag(Supplier<Node> nodes) {
    cluster.start(nodes, "a", "b", "c");
    assertThat(live.text()).doesNotContain(": up");
    run(3);
    put(3);
    run(1);
    cluster.isolate(cluster.awaitLeader().equals("b") ? "c" : "b");
    put(7);
    assertShows("7 behind", "follower");
    assertThat(live.text()).doesNotContain("drop");
  }

  @ParameterizedTest
  @MethodSource("replicas")
  @DisplayName("The entries that only the old leader has are marked, until it has dropped them")
  void divergence(Supplier<Node> nodes) {
    cluster.start(nodes, "a", "b", "c");
    put(3);
    run(1);
    cluster.partition("a alice", "b c");
    put(5);
    cluster.pause("a");
    cluster.await(cluster.join("operator", new Operator()).promoteAfter(TIMEOUT));
    assertShows("5 to drop");
    cluster.heal();
    cluster.resume("a");
    run(1);
    cluster.close();
    assertShows("a has dropped 5 writes");
    assertThat(live.text()).doesNotContain("to drop").doesNotContainPattern("Log of .*behind");
  }

  @Test
  @DisplayName("A frame never asks for a state that copies the log")
  void cheap() {
    List<String> copies = new ArrayList<>();
    cluster.start(
        () -> new RaftNode(TIMEOUT) {
          @Override
          public State state() {
            copies.add(self());
            return super.state();
          }
        },
        "a",
        "b");
    put(2);
    assertShows("2 writes");
    assertThat(Display.live(cluster, "").text()).contains("leads, term 1").doesNotContain("epoch");
    assertThat(copies).isEmpty();
  }

  @Test
  @DisplayName("A node that traces nothing shows the role, the term and the log in its fields")
  void ownNode() {
    cluster.start(Diary::new, "a", "b");
    cluster.tell("operator", "a", new Lead(4));
    run(5);
    assertShows("leader, term 4", "follower", "1 behind");
    assertThat(live.text()).contains("0.0 s  a leads, term 4");
  }

  static Stream<Supplier<Node>> subclassesWithOwnLog() {
    return Stream.of(
        () -> new RaftNode(TIMEOUT) {
          @SuppressWarnings("UnusedVariable") // only reflection can find it
          final List<String> log = List.of();
        },
        () -> new LogReplica(Mode.ASYNC) {
          @SuppressWarnings("UnusedVariable") // only reflection can find it
          final List<String> log = List.of();
        });
  }

  @ParameterizedTest
  @MethodSource("subclassesWithOwnLog")
  @DisplayName("Our nodes report their logs, whatever else has that name")
  void reportedLog(Supplier<Node> nodes) {
    lag(nodes);
  }

  @Test
  @DisplayName("A subclass of one of our nodes shows the role that it adds")
  void addedRole() {
    cluster.start(
        () -> new MergingNode<>(new Stock(PnCounter.ZERO), (mine, theirs) -> mine) {
          @SuppressWarnings("UnusedVariable") // only reflection can find it
          final String role = "depot";
        },
        "a");
    assertShows("depot", "bears: 0");
  }

  @Test
  @DisplayName("A backup, a lost disk and a restore appear, also in a picture that is made later")
  void backup() {
    var vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
    SHOP.start(cluster, "a");
    put(4);
    run(2);
    BlueprintBackups.of("shop", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
        .full(cluster);
    run(2);
    cluster.crash("a");
    cluster.loseDisk("a");
    assertShows("backup of 4 writes", "down, disk lost");
    assertThat(Display.live(cluster, "").text()).isEqualTo(live.text()).doesNotContain("Log of");
    cluster.restart("a");
    assertShows("a restarts with an empty disk");
    try (var restored = SHOP.restoring(Restore.from(vault)).start(Cluster.simulated(1), "a")) {
      assertThat(Display.live(restored, "").text()).contains("restored from a backup: 4 writes");
    }
  }

  @ParameterizedTest
  @EnumSource(Keep.class)
  @DisplayName("Each overwrite is counted, whatever the trace keeps, and all are one piece of news")
  void overwrites(Keep much) {
    cluster.keep(much);
    cutOffLeader(SHOP);
    cluster.crash("c");
    run(1);
    int count = cluster.state("storage", FencedStorage.State.class).overwritten();
    assertShows("c overwrites newer data in storage (" + count + " times)");
  }

  @Test
  @DisplayName("A refusal is no overwrite")
  void refusal() {
    cluster.attach(FencedStorage::new, "disk");
    cluster.tell("new", "disk", new StorageMessage.Write(2, 1));
    run(1);
    cluster.tell("old", "disk", new StorageMessage.Write(1, 1));
    run(1);
    assertShows("disk refuses a stale write of old");
    assertThat(live.text()).contains("highest epoch: 2").doesNotContain("overwr");
  }

  @Test
  @DisplayName("STONITH is no crash, and a crash is no STONITH")
  void stonith() {
    cutOffLeader(SHOP.fencedBy(FenceKind.STONITH));
    assertShows("c is switched off");
    assertThat(live.text())
        .contains("c: down, switched off", "power switch")
        .doesNotContain("crash");
    cluster.heal();
    cluster.restart("c");
    cluster.crash("c");
    assertShows("crash: c");
  }

  @Test
  @DisplayName("A lease has a holder until it ends, and one that wakes up without it is no leader")
  void lease() {
    SHOP.fencedBy(FenceKind.LEASE).start(cluster, "a", "b", "c");
    run(3);
    assertThat(live.text()).contains("lock: c holds the lease");
    cluster.pause("c");
    run(4);
    cluster.slow("c", Duration.ofMillis(20)); // its first turn is late, as on a busy machine
    cluster.resume("c");
    assertShows("b is granted a lease", "waking up");
    run(1);
    assertThat(live.text()).doesNotContain("Several");
    cluster.isolate(FenceKind.LEASE.node());
    run(2);
    assertShows("the lease of b runs out");
    assertThat(live.text()).contains("no lease is granted");
  }

  @Test
  @DisplayName("A leader that wakes up and goes on is a second leader, from the end of its pause")
  void wakesAndLeads() {
    SHOP.start(cluster, "a", "b", "c");
    run(1);
    cluster.isolate("c");
    cluster.pause("c");
    run(2);
    cluster.resume("c");
    cluster.runFor(Duration.ofMillis(5));
    assertShows("waking up");
    cluster.runFor(Duration.ofMillis(15));
    assertThat(live.text()).contains("2 leaders", "Several running leaders for 20 ms");
  }

  @Test
  @DisplayName("A conflict stays in view among other writes, and the write that loses is named")
  void lastWriterWins() {
    conflict(LastWriterWins.BY_WALL_CLOCK, "<i>", "bread");
    SteadyWriter.start(cluster, "carol");
    run(2);
    assertShows("The copies differ", "cart = <i>", "cart = bread");
    assertThat(live.frame().svg()).doesNotContain("<i>");
    cluster.heal();
    run(1);
    cluster.close();
    assertShows("a has dropped a write that it took: cart = <i>", "the copies agree: cart = bread");
  }

  @Test
  @DisplayName("A write that loses to an earlier one with a fast clock is named too")
  void skew() {
    Blueprint.activeActive(LastWriterWins.BY_WALL_CLOCK).start(cluster, "a", "b");
    cluster.skew("a", Duration.ofHours(1));
    cluster.await(cluster.join("alice", new Client("a")).put("cart", "apples"));
    run(1);
    cluster.await(cluster.join("bob", new Client("b")).put("cart", "bread"));
    assertShows("b has dropped a write that it took: cart = bread");
  }

  @Test
  @DisplayName("Long values are cut around their difference, and siblings drop nothing")
  void siblings() {
    String filler = "x".repeat(10_000);
    conflict(new ConflictStrategy.Siblings(), filler + "A" + filler, filler + "B" + filler);
    assertShows("…xxAx", "…xxBx");
    cluster.heal();
    run(1);
    assertThat(live.text()).contains("agree").doesNotContain("drop").hasSizeLessThan(2_000);
  }

  @Test
  @DisplayName("A CRDT shows both sides of the shortest partition, and then their merge")
  void crdt() {
    var nodes = Map.of("a", new CrdtNode<>(OrSet.EMPTY), "b", new CrdtNode<>(OrSet.EMPTY));
    cluster.startEach(nodes::get, "a", "b").isolate("a");
    cluster.await(nodes.get("a").update((set, replica) -> set.add(replica, "bear")));
    cluster.await(nodes.get("b").update((set, replica) -> set.add(replica, "fox")));
    cluster.heal();
    run(1);
    assertShows("{bear} vs {fox}", "the copies agree: {bear, fox}");
  }

  @Test
  @DisplayName("A value is present even if it reads like a missing one")
  void valueCalledNone() {
    conflict(LastWriterWins.BY_WALL_CLOCK, "apples", "bread");
    run(1);
    cluster.await(cluster.join("carol", new Client("a")).put("gift", "(none)"));
    cluster.await(cluster.join("dave", new Client("b")).put("gift", "fox"));
    assertThat(live.text()).contains("gift differs: (none) vs fox");
  }

  @Test
  @DisplayName("A node that calls its role \"down\" is running, so its crash is news")
  void roleCalledDown() {
    Diary sentinel = new Diary();
    sentinel.role = "down";
    cluster.start(() -> sentinel, "a");
    assertShows("down");
    cluster.crash("a");
    assertShows("crash: a");
  }

  @Test
  @DisplayName("A record of CRDTs shows their values")
  void ownValue() {
    cluster.start(() -> new MergingNode<>(new Stock(PnCounter.ZERO), (mine, theirs) -> mine), "a");
    assertShows("bears: 0");
  }

  @Test
  @DisplayName("The sides of a partition of seven stand apart")
  void sides() {
    cluster.start(Diary::new, "a", "b", "c", "d", "e", "f", "g").partition("a d g", "b c e f");
    assertThat(live.frame().svg())
        .containsSubsequence(
            ">a<", ">d<", ">g<", ">partition<", ">b<", ">c<", ">e<", ">f<", ">faults<");
  }

  private void conflict(ConflictStrategy strategy, String first, String second) {
    Blueprint.activeActive(strategy).start(cluster, "a", "b").partition("a", "b");
    cluster.await(cluster.join("alice", new Client("a")).put("cart", first));
    cluster.await(cluster.join("bob", new Client("b")).put("cart", second));
  }

  private void cutOffLeader(Blueprint design) {
    design.start(cluster, "a", "b", "c");
    run(1);
    cluster.partition("a b", "c");
    run(2);
  }

  private void put(int keys) {
    for (int key = 0; key < keys; key++) {
      cluster.await(cluster.client("alice").put("toy " + toys++, "bear"));
    }
  }

  private void run(int seconds) {
    cluster.runFor(Duration.ofSeconds(seconds));
  }

  /** Both the text form and the drawing have these words. */
  private void assertShows(String... words) {
    String drawn = live.frame()
        .svg()
        .replaceAll("(?s)<desc>.*?</desc>", "")
        .replaceAll("(<[^>]*>\\s*)+", " ")
        .replace("&lt;", "<")
        .replace("&gt;", ">");
    assertThat(live.text()).contains(words);
    assertThat(drawn).contains(words);
  }
}
