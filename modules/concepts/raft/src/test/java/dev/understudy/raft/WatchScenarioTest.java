package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.storage.Command;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WatchScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration ONE_WAY = Duration.ofMillis(20);

  /** A number that can be set, and read unless it is negative. */
  static final class Dial implements StateMachine<Dial.Order, Integer, Integer> {
    sealed interface Order {}

    record Turn(int to) implements Order {}

    record Look() implements Order {}

    private int value;

    @Override
    public Integer apply(Order order) {
      if (order instanceof Turn turn) {
        value = turn.to();
      } else if (value < 0) {
        throw new IllegalStateException("the dial is broken");
      }
      return value;
    }

    @Override
    public boolean isReadOnly(Order order) {
      return order instanceof Look;
    }

    @Override
    public Integer snapshot() {
      return value;
    }

    @Override
    public void restore(Integer state) {
      value = state;
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> servers = new TreeMap<>();
  private String leader;
  private String follower;

  private void start(String... names) {
    cluster.startEach(
        name -> servers.compute(name, (same, old) -> new RaftServer(new Dial())), names);
    leader = cluster.awaitLeader();
    follower = leader.equals(names[0]) ? names[names.length - 1] : names[0];
    cluster.runFor(SECOND);
  }

  private void startThree() {
    start("athens", "byzantium", "cyrene");
  }

  private List<Integer> watch(String member) {
    List<Integer> heard = new ArrayList<>();
    cluster.await(servers.get(member).<Integer>watch(new Dial.Look(), heard::add));
    return heard;
  }

  private Future<Integer> turn(Client client, int to) {
    return RaftClient.of(Dial.class, client).submit(new Dial.Turn(to));
  }

  private void turn(int... values) {
    for (int value : values) {
      cluster.await(turn(cluster.client("alice"), value));
    }
    cluster.runFor(SECOND);
  }

  @Test
  @DisplayName("A listener hears the present result and each change, until its watch is ended")
  void changes() {
    startThree();
    turn(1);
    List<Integer> onLeader = watch(leader);
    List<Integer> heard = new ArrayList<>();
    Runnable end = cluster.await(servers.get(follower).<Integer>watch(new Dial.Look(), heard::add));
    turn(2, 2, 3);
    end.run();
    turn(4);
    assertThat(heard).containsExactly(1, 2, 3);
    assertThat(onLeader).containsExactly(1, 2, 3, 4);
  }

  @Test
  @DisplayName("A listener sees neither the state before the replay of the log, nor its steps")
  void restart() {
    startThree();
    turn(1, 2, 3);
    cluster.crash(follower);
    cluster.restart(follower);
    List<Integer> heard = watch(follower);
    cluster.runFor(SECOND.multipliedBy(3));
    assertThat(heard).containsExactly(3);
  }

  @Test
  @DisplayName("A listener hears of changes that arrive in a snapshot")
  void snapshot() {
    startThree();
    List<Integer> heard = watch(follower);
    cluster.isolate(follower);
    turn(IntStream.rangeClosed(1, 20).toArray());
    long covered = cluster.await(servers.get(leader).snapshot());
    cluster.heal();
    cluster.runFor(LONG);
    assertThat(servers.get(follower).status().logStart()).isEqualTo(covered);
    assertThat(heard).containsExactly(0, 20);
  }

  @Test
  @DisplayName("Without a majority a watch has the last committed result, and no later write")
  void alone() {
    startThree();
    turn(1);
    List<Integer> before = watch(leader);
    servers.keySet().stream().filter(name -> !name.equals(leader)).forEach(cluster::crash);
    turn(cluster.client("alice"), 2);
    cluster.runFor(LONG);
    assertThat(servers.get(leader).status().isReady()).isFalse();
    assertThat(before).containsExactly(1);
    assertThat(watch(leader)).containsExactly(1);
  }

  @Test
  @DisplayName("A sole voter's listener hears of a write only when a crash cannot undo it")
  void soleVoter() {
    start("athens");
    List<Integer> heard = watch(leader);
    turn(1);
    cluster.begin(new Fault.SlowDisk(leader, SECOND));
    turn(cluster.client("alice"), 2);
    cluster.runFor(SECOND.dividedBy(2));
    assertThat(servers.get(leader).machine.data()).containsValue("2");
    cluster.begin(new Fault.Crash(leader, UnsyncedLoss.ALL));
    assertThat(heard).containsExactly(0, 1);
  }

  @Test
  @DisplayName("A query that throws is a warning until it has a result again")
  void throwing() {
    startThree();
    List<Integer> heard = watch(follower);
    turn(-1);
    assertThat(servers.get(follower).health().warnings())
        .singleElement()
        .asString()
        .contains("the watch of Look[] keeps its last result", "the dial is broken");
    turn(1);
    assertThat(servers.get(follower).health().warnings()).isEmpty();
    assertThat(heard).containsExactly(0, 1);
  }

  @Test
  @DisplayName("A write, another machine's command and a member that has ended cannot be watched")
  void refused() {
    startThree();
    RaftServer server = servers.get(follower);
    Future<Runnable> write = server.watch(new Dial.Turn(7), result -> {});
    Future<Runnable> foreign = server.watch(new Command.Get("paw"), result -> {});
    cluster.runFor(SECOND);
    assertThat(write.cause()).hasMessageContaining("isReadOnly is false");
    assertThat(foreign.cause()).isInstanceOf(IllegalArgumentException.class);
    assertThat(watch(follower)).containsExactly(0);
    cluster.crash(follower);
    assertThat(server.watch(new Dial.Look(), result -> {}).cause()).hasMessageContaining("ended");
  }

  @Test
  @DisplayName(
      "A follower's listener hears of a commit within a round trip, also from a new leader")
  void prompt() {
    startThree();
    cluster.begin(new Fault.Delay(Fault.Traffic.ALL, ONE_WAY, ONE_WAY, 0));
    Map<String, List<Integer>> heard = new TreeMap<>();
    servers.keySet().forEach(name -> heard.put(name, watch(name)));
    for (int value = 1; value <= 10; value++) {
      if (value == 6) {
        cluster.crash(leader);
        heard.remove(leader);
      }
      int written = value;
      turn(cluster.client("alice"), written);
      cluster.runUntil(() -> heard.values().stream().anyMatch(it -> it.contains(written)), LONG);
      cluster.runFor(ONE_WAY.multipliedBy(2));
      assertThat(heard.values()).allMatch(it -> it.contains(written));
      cluster.runFor(Duration.ofMillis(137));
    }
  }

  @Test
  @DisplayName("Commits cost a message only for a follower that watches, and none under load")
  void cost() {
    startThree();
    long heartbeats = emptyAppendsDuring(() -> cluster.runFor(SECOND));
    assertThat(emptyAppendsDuring(() -> writeEvery(100))).isCloseTo(heartbeats, within(2L));
    watch(follower);
    assertThat(emptyAppendsDuring(() -> writeEvery(100))).isCloseTo(heartbeats + 10, within(2L));
    cluster.begin(new Fault.Delay(Fault.Traffic.ALL, ONE_WAY, ONE_WAY, 0));
    assertThat(emptyAppendsDuring(() -> writeEvery(10))).isCloseTo(heartbeats, within(2L));
  }

  /** Writes for a second, without waiting for answers. */
  private void writeEvery(int millis) {
    Encoding<Dial.Order, Integer> encoding = Encoding.of(Dial.class);
    for (int value = 0; value < 1000 / millis; value++) {
      servers.get(leader).resident().execute(encoding.writeCommand().apply(new Dial.Turn(value)));
      cluster.runFor(Duration.ofMillis(millis));
    }
  }

  private long emptyAppendsDuring(Runnable story) {
    int before = cluster.trace().events().size();
    story.run();
    return cluster.trace().events().stream()
        .skip(before)
        .filter(event -> event instanceof TraceEvent.Sent sent
            && sent.message() instanceof AppendEntries append
            && append.entries().isEmpty())
        .count();
  }
}
