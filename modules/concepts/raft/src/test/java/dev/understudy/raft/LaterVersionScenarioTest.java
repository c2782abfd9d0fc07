package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.ServerMessage.InstallSnapshot;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member gets what only a later version of the library could have written. */
class LaterVersionScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> servers = new TreeMap<>();
  private String leader;
  private String follower;

  private void start(Supplier<StateMachine<?, ?, ?>> machines) {
    cluster.startEach(
        name -> servers.compute(name, (same, old) -> new RaftServer(machines.get())),
        "athens",
        "byzantium",
        "cyrene");
    leader = cluster.awaitLeader();
    follower = leader.equals("athens") ? "byzantium" : "athens";
    cluster.runFor(SECOND);
  }

  private static Request ofKind(String wish) {
    return new Request("", 0, new Command.Put("level", "2"), wish);
  }

  private void append(long term, String wish) {
    RaftServer.Status now = servers.get(follower).status();
    List<Entry> entries = List.of(new Entry(term, ofKind(wish)));
    cluster.tell(
        leader,
        follower,
        new AppendEntries(term, now.lastIndex(), now.term(), entries, now.lastIndex() + 1));
    cluster.runFor(SECOND);
  }

  private void assertWaits(String member, String cause) {
    RaftServer server = servers.get(member);
    assertThat(cluster.isRunning(member)).isTrue();
    assertThat(server.status().isReady()).isFalse();
    assertThat(server.health().warnings())
        .singleElement()
        .asString()
        .contains("waits for its upgrade", cause);
    assertThat(server.data()).doesNotContainKey("level");
  }

  @ParameterizedTest
  @CsvSource({"raft level", "since 1 raft level"})
  @DisplayName("An unknown kind of entry suspends a follower, which neither stores nor applies it")
  void entry(String wish) {
    start(KeyValueMachine::new);
    RaftServer.Status before = servers.get(follower).status();
    append(before.term(), wish);
    assertWaits(follower, wish);
    assertThat(servers.get(follower).status().lastIndex()).isEqualTo(before.lastIndex());
    assertThat(cluster.await(cluster.client("alice").put("paw", "left")).isOk()).isTrue();
  }

  @Test
  @DisplayName("The entry of a deposed leader suspends nobody")
  void deposed() {
    start(KeyValueMachine::new);
    append(0, "raft level");
    assertThat(servers.get(follower).status().isReady()).isTrue();
  }

  @Test
  @DisplayName("A member that finds such an entry in its own log waits too, and never leads")
  void rolledBack() {
    start(KeyValueMachine::new);
    cluster.isolate(leader);
    RaftServer later = servers.get(leader);
    cluster.read(leader, RaftServer.class, it -> it.propose(ofKind("raft level")));
    later.resident().execute(new Command.Put("paw", "left")); // a turn, which syncs the log
    cluster.runFor(SECOND);
    cluster.crash(follower); // the last member cannot win without this one, whose log is longer
    cluster.crash(leader);
    cluster.heal();
    cluster.restart(leader);
    cluster.runFor(SECOND.multipliedBy(20));
    assertWaits(leader, "raft level");
  }

  @ParameterizedTest(name = "[{2}] as piece {1}")
  @CsvSource({
    "true, 1, level 2, does not know a piece of a snapshot: level 2",
    "false, 1, level 2, does not know a piece of a snapshot: level 2",
    "false, 2, level 2, does not know a piece of a snapshot: level 2",
    "false, 3, level 2, does not know a piece of a snapshot: level 2",
    "true, 2, level 2, a snapshot",
    "true, 3, level 2, a snapshot",
    "false, 5, level 2, a snapshot",
    "true, 1, {}, a snapshot",
    "false, 3, {}, a snapshot"
  })
  @DisplayName("An unknown piece of a snapshot suspends a follower, wherever it stands")
  void piece(boolean isStore, int position, String piece, String cause) {
    start(isStore ? KeyValueMachine::new : WatchScenarioTest.Dial::new);
    cluster.isolate(follower);
    if (isStore) {
      cluster.await(cluster.client("alice").put("level", "2"));
    } else {
      cluster.await(RaftClient.of(WatchScenarioTest.Dial.class, cluster.client("alice"))
          .submit(new WatchScenarioTest.Dial.Turn(2)));
    }
    RaftServer.Status at = servers.get(leader).status();
    List<Piece> pieces =
        new ArrayList<>(servers.get(leader).captures.takeNow(List.of()).result());
    pieces.add(position, new Piece(piece));
    servers.keySet().stream().filter(name -> !name.equals(follower)).forEach(cluster::crash);
    cluster.heal();
    var before = servers.get(follower).data();
    for (int number = 0; number < pieces.size(); number++) {
      String text = pieces.get(number).text();
      boolean isLast = number + 1 == pieces.size();
      cluster.tell(
          "later",
          follower,
          new InstallSnapshot(at.term(), at.commitIndex(), at.term(), number, text, isLast));
      cluster.runFor(Duration.ofMillis(20));
    }
    assertWaits(follower, cause);
    assertThat(servers.get(follower).data()).isEqualTo(before);
  }
}
