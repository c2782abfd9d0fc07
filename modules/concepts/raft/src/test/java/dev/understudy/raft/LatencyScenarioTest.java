package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ConnectionRefused;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.storage.Command;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What {@link RaftServer} does so that clients wait less, and that it costs no safety. */
class LatencyScenarioTest {
  private static final Duration SYNC = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Command PUT = new Command.Put("paw", "left");

  private final Map<String, RaftServer> nodes = new TreeMap<>();
  private Cluster cluster;

  /** Tells a story about a group with an election timeout of a second. It gets the leader. */
  private void play(List<String> founders, Consumer<String> story) {
    RaftOptions options = RaftOptions.defaults().withFounders(founders).withOperator(any -> true);
    for (int seed = 1; seed <= 3; seed++) {
      try (Cluster simulated = Cluster.simulated(seed)) {
        cluster = simulated;
        cluster.startEach(
            name ->
                nodes.compute(name, (same, old) -> new RaftServer(new KeyValueMachine(), options)),
            "athens",
            "byzantium",
            "cyrene");
        cluster.await(cluster.client("alice").put("toy", "bear"));
        cluster.runFor(Duration.ofSeconds(1));
        story.accept(cluster.awaitLeader());
      }
    }
  }

  private void play(Consumer<String> story) {
    play(List.of("athens", "byzantium", "cyrene"), story);
  }

  private List<String> others(String node) {
    return nodes.keySet().stream().filter(name -> !name.equals(node)).toList();
  }

  private Future<Outcome<String>> put(String node) {
    return nodes.get(node).resident().execute(PUT);
  }

  private Duration timeOf(Future<Outcome<String>> write) {
    Duration began = cluster.now();
    assertThat(cluster.await(write).isOk()).isTrue();
    return cluster.now().minus(began);
  }

  @Test
  @DisplayName("A write waits for one sync, because the leader syncs while its followers do")
  void oneSync() {
    play(leader -> {
      nodes.keySet().forEach(node -> cluster.begin(new Fault.SlowDisk(node, SYNC)));
      assertThat(timeOf(put(leader))).isBetween(SYNC, SYNC.plusMillis(50));
    });
  }

  @Test
  @DisplayName("The leader's copy counts only when it is durable, however fast a follower is")
  void slowLeader() {
    play(leader -> {
      cluster.crash(others(leader).get(0));
      cluster.begin(new Fault.SlowDisk(leader, SYNC));
      assertThat(timeOf(put(leader))).isGreaterThanOrEqualTo(SYNC);
    });
  }

  @Test
  @DisplayName("A sole voter tells its learner of no commit that a crash can undo")
  void soleVoter() {
    play(List.of("athens"), leader -> {
      RaftServer voter = nodes.get(leader);
      RaftServer learner = nodes.get("byzantium");
      new RaftAdmin(cluster.client("olga"), "").add("byzantium");
      cluster.runUntil(() -> !voter.status().members().learners().isEmpty(), LONG);
      cluster.crash("olga"); // so that nobody promotes the learner
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(voter.status().members().learners()).containsExactly("byzantium");
      put(leader);
      cluster.runFor(Duration.ofSeconds(1));
      long durable = voter.status().lastIndex();
      assertThat(learner.status().commitIndex()).isEqualTo(durable);

      cluster.begin(new Fault.SlowDisk(leader, SYNC));
      put(leader);
      cluster.runFor(SYNC.dividedBy(2));
      cluster.begin(new Fault.Crash(leader, UnsyncedLoss.ALL));
      assertThat(learner.status().commitIndex()).isEqualTo(durable);
    });
  }

  @Test
  @DisplayName("If the leader's process has ended, its successor is elected without a timeout")
  void processEnded() {
    play(leader -> {
      List<String> followers = others(leader);
      cluster.begin(
          new Fault.Loss(new Fault.Traffic(leader, "", AppendEntries.class.getSimpleName()), 1));
      cluster.runFor(Duration.ofMillis(20));
      followers.forEach(follower -> cluster.tell(leader, follower, new ConnectionRefused()));
      cluster.runFor(Duration.ofMillis(150));
      assertThat(nodes.get(followers.get(0)).isLeader()).isTrue();
    });
  }

  @Test
  @DisplayName("A wrong hint to one follower deposes nobody")
  void wrongHint() {
    play(leader -> {
      long term = nodes.get(leader).status().term();
      for (String follower : others(leader)) {
        cluster.tell(leader, follower, new ConnectionRefused());
        cluster.runFor(Duration.ofSeconds(3));
      }
      assertThat(nodes.values()).allMatch(node -> node.status().term() == term);
      assertThat(nodes.get(leader).isLeader()).isTrue();
    });
  }

  @Test
  @DisplayName("A client that asks during an election is served as soon as there is a leader")
  void held() {
    play(leader -> {
      cluster.crash(leader);
      cluster.runUntil(
          () -> others(leader).stream()
              .anyMatch(node -> nodes.get(node).role == RaftNode.Role.CANDIDATE),
          LONG);
      String[] candidate = others(leader).stream()
          .filter(node -> nodes.get(node).role == RaftNode.Role.CANDIDATE)
          .toArray(String[]::new);
      assertThat(timeOf(cluster.join("bob", new Client(candidate)).execute(PUT)))
          .isLessThan(Duration.ofMillis(50));
    });
  }
}
