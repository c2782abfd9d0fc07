package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A store of more than 1 MiB is encoded on another thread. Here that always takes 400 ms, so that a
 * test can act in the middle of it.
 */
class LargeSnapshotScenarioTest {
  private static final String BALLAST = "x".repeat(100_000);
  private static final RaftOptions OPTIONS = RaftOptions.defaults()
      .withElectionTimeout(ofMillis(100))
      .withOperator(Group.CREDENTIAL::equals)
      .withFounders(VOTERS);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1).offloadTime(OffloadTime.FIXED);

  private final Map<String, RaftServer> nodes = new TreeMap<>();
  private Client alice;
  private RaftServer leader;
  private RaftServer follower;
  private int written;

  private void start(int values, RaftOptions options) {
    cluster.keep(Keep.NOTHING);
    cluster.startEach(
        name -> nodes.compute(name, (same, old) -> new RaftServer(new KeyValueMachine(), options)),
        "athens",
        "byzantium",
        "cyrene",
        "delphi");
    alice = cluster.client("alice");
    for (int i = 0; i < values; i++) {
      cluster.await(alice.put("ballast " + i, BALLAST));
    }
    leader = nodes.get(cluster.awaitLeader());
    follower = nodes.get(leader.others.get(0));
    write(1);
  }

  /** A command that is lost or applied twice shows in the value. */
  private void write(int times) {
    for (int i = 0; i < times; i++, written++) {
      assertThat(cluster.await(alice.execute(new Command.Append("tally", "|"))).isOk())
          .isTrue();
    }
  }

  private Future<Long> beginSnapshot(RaftServer node) {
    Future<Long> taken = node.snapshot();
    until(node.captures::isBusy);
    return taken;
  }

  private void until(BooleanSupplier condition) {
    cluster.runUntil(condition, ofSeconds(20));
  }

  private void expectAllWrites(String member) {
    write(1);
    long index = nodes.get(cluster.awaitLeader()).commitIndex;
    until(() -> nodes.get(member).commitIndex >= index);
    assertThat(nodes.get(member).data().get("tally")).hasSize(written);
    assertThat(nodes.get(member).data().get("ballast 0")).isEqualTo(BALLAST);
  }

  /** The leader's log no longer has what the follower needs. */
  private long leaveBehind() {
    cluster.isolate(follower.self());
    cluster.runFor(ofSeconds(4));
    write(40);
    long index = cluster.await(leader.snapshot());
    write(5);
    return index;
  }

  @Test
  @DisplayName("Writes continue during a snapshot, and it contains none of them")
  void continues() {
    start(11, OPTIONS);
    long index = leader.commitIndex;
    Future<Long> taken = beginSnapshot(leader);
    write(5);
    assertThat(leader.captures.isBusy()).isTrue();
    assertThat(cluster.await(taken)).isEqualTo(index);
    expectAllWrites(leader.self());
    cluster.crash(leader.self());
    cluster.restart(leader.self());
    assertThat(nodes.get(leader.self()).data().get("tally")).isEqualTo("|");
    assertThat(nodes.get(leader.self()).log.storedSnapshot(Piece.class)).isPresent();
    expectAllWrites(leader.self());
  }

  @Test
  @DisplayName("A crash or a new leader during a snapshot loses nothing")
  void interrupted() {
    start(11, OPTIONS);
    beginSnapshot(follower);
    Future<Long> taken = beginSnapshot(leader);
    cluster.crash(follower.self());
    cluster.restart(follower.self());
    cluster.isolate(leader.self());
    until(() -> !leader.isLeader());
    assertThat(leader.captures.isBusy()).isTrue();
    cluster.heal();
    write(3);
    cluster.await(taken);
    VOTERS.forEach(this::expectAllWrites);
  }

  @Test
  @DisplayName(
      "A lagging follower gets the snapshot on the disk, and drops the one it was encoding")
  void fromDisk() {
    start(11, OPTIONS);
    long index = leaveBehind();
    beginSnapshot(follower);
    cluster.heal();
    until(() -> follower.snapshots.last().index() == index);
    assertThat(follower.captures.isBusy()).isTrue();
    assertThat(leader.captures.isBusy()).isFalse();
    until(() -> !follower.captures.isBusy());
    assertThat(follower.snapshots.last().index()).isEqualTo(index);
    expectAllWrites(follower.self());
  }

  @Test
  @DisplayName("If the leader's file is damaged, the follower gets a new snapshot")
  void damaged() {
    start(11, OPTIONS);
    long index = leaveBehind();
    for (int i = 0; i < 20; i++) {
      cluster.begin(new Fault.BitRot(leader.self()));
    }
    cluster.heal();
    expectAllWrites(follower.self());
    assertThat(follower.snapshots.last().index()).isGreaterThan(index);
  }

  @Test
  @DisplayName("A new member and a backup get their turn, however often the leader compacts")
  void queued() {
    start(11, OPTIONS.withSnapshotEvery(1));
    Future<?> added = admin().add("delphi");
    Future<List<Piece>> backup = Exports.fetch(cluster.client("bob"), Group.CREDENTIAL);
    long acknowledged = leader.commitIndex;
    while (!added.isComplete() || !backup.isComplete()) {
      write(1);
    }
    assertThat(added.cause()).isNull();
    assertThat(Snapshots.header(backup.result()).last().index())
        .isGreaterThanOrEqualTo(acknowledged);
    expectAllWrites("delphi");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Members whose snapshots are due at the same entry take them one after the other")
  void turns() {
    start(43, OPTIONS.withSnapshotBytes(6 << 20));
    List<Long> first =
        VOTERS.stream().map(name -> cluster.await(nodes.get(name).snapshot())).toList();
    cluster.afterEachTurn(() -> assertThat(
            nodes.values().stream().filter(node -> node.captures.isBusy()).count())
        .isLessThanOrEqualTo(1));
    while (VOTERS.stream()
        .anyMatch(name -> first.contains(nodes.get(name).snapshots.last().index()))) {
      cluster.await(alice.put("ballast 0", BALLAST));
      cluster.runFor(ofMillis(100));
    }
  }

  @Test
  @DisplayName("The log keeps a long tail behind a snapshot only for a follower that needs it")
  void tail() {
    start(11, OPTIONS.withSnapshotBytes(4 << 20));
    cluster.await(leader.snapshot());
    rewriteBallast(24);
    assertThat(cluster.await(leader.snapshot()) - leader.log.start()).isEqualTo(3);

    rewriteBallast(18);
    cluster.crash(follower.self());
    long stored = leader.matchIndex.get(follower.self());
    rewriteBallast(6);
    assertThat(cluster.await(leader.snapshot())).isGreaterThanOrEqualTo(stored + 6);
    assertThat(leader.log.start()).isLessThanOrEqualTo(stored);
  }

  private void rewriteBallast(int times) {
    for (int i = 0; i < times; i++) {
      cluster.await(alice.put("ballast 0", BALLAST));
    }
  }

  private RaftAdmin admin() {
    return new RaftAdmin(cluster.client("olga"), Group.CREDENTIAL);
  }
}
