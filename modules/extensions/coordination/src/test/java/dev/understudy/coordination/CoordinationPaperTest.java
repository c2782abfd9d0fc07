package dev.understudy.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.coordination.Coordination.Change;
import dev.understudy.coordination.Coordination.SessionExpired;
import dev.understudy.raft.RaftNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CoordinationPaperTest {
  private static final int SEEDS = 10;
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(1);
  private static final List<String> NODES = List.of("athens", "byzantium", "cyrene");

  private static void withNodes(Consumer<Cluster> story) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      try (Cluster cluster = Cluster.simulated(seed)) {
        cluster.start(
            () -> new CoordinationNode(Duration.ofMillis(150)), NODES.toArray(String[]::new));
        story.accept(cluster);
      } catch (AssertionError wrong) {
        throw new AssertionError("seed " + seed + ": " + wrong.getMessage(), wrong);
      }
    }
  }

  private static Session join(Cluster cluster, String name) {
    return cluster.join(name, new Session(TIME_TO_LIVE));
  }

  private static String leader(Cluster cluster) {
    return NODES.stream()
        .filter(cluster::isRunning)
        .filter(node -> cluster.state(node, RaftNode.State.class).role() == RaftNode.Role.LEADER)
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("A new leader gives every session its full time, whenever it heard from it before")
  void fullTimeAfterFailover() {
    withNodes(cluster -> {
      Session alice = join(cluster, "alice");
      cluster.await(alice.claim("server/alice"));
      // Each node that alice asks notes when; most of them hear nothing of her afterwards.
      cluster.runFor(TIME_TO_LIVE.multipliedBy(3));
      cluster.crash(leader(cluster));
      cluster.runFor(TIME_TO_LIVE.multipliedBy(3));
      assertThat(cluster.await(alice.changes("server/", 0)))
          .extracting(Change::value)
          .containsExactly("alice");
    });
  }

  @Test
  @DisplayName("A client that restarts releases what it held in its last life, and can lock again")
  void newLife() {
    withNodes(cluster -> {
      cluster.attach(
          () -> new Session(TIME_TO_LIVE) {
            @Override
            protected void onSession() {
              lock("lock");
            }
          },
          "alice");
      cluster.runFor(TIME_TO_LIVE);
      cluster.crash("alice");
      cluster.restart("alice");
      cluster.runFor(TIME_TO_LIVE.dividedBy(2));
      assertThat(cluster.await(join(cluster, "bob").changes("lock", 0)))
          .extracting(Change::value)
          .containsExactly("alice", null, "alice");
    });
  }

  @Test
  @DisplayName("What a program asks for when its session is over is not done in the next session")
  void deletesOnlyItsOwnLock() {
    withNodes(cluster -> {
      Session alice = join(cluster, "alice");
      Session bob = join(cluster, "bob");
      cluster.await(alice.lock("lock"));
      alice.pause(Duration.ofMillis(300)).onSuccess(over -> alice.delete("lock"));
      Future<Long> bobs = bob.lock("lock");
      cluster.runFor(Duration.ofMillis(10));
      cluster.slow(
          "alice", Duration.ofMillis(5)); // so that both timers are due before either is done
      cluster.pause("alice", TIME_TO_LIVE.multipliedBy(3));
      cluster.await(bobs);
      cluster.runFor(TIME_TO_LIVE.multipliedBy(3));
      assertThat(cluster.await(bob.get("lock"))).isEqualTo("bob");
    });
  }

  @Test
  @DisplayName("When its session expires a client is told, and a new session has begun")
  void tellsOfTheEnd() {
    withNodes(cluster -> {
      Session alice = join(cluster, "alice");
      cluster.await(alice.claim("server/alice"));
      Future<List<Change>> never = alice.changes("nothing", 0);
      cluster.isolate("alice");
      cluster.runFor(TIME_TO_LIVE.multipliedBy(2));
      assertThat(never.cause()).isInstanceOf(SessionExpired.class).hasMessageContaining("alice");
      cluster.heal();
      assertThat(cluster.await(alice.get("server/alice"))).isNull();
    });
  }

  @Test
  @DisplayName("A session with a time to live that is none is refused, and the cluster goes on")
  void badTimeToLive() {
    withNodes(cluster -> {
      for (String bad : List.of("soon", "", "5", "PT-1S")) {
        Outcome<String> outcome = cluster.await(cluster.client("mallory").put("session/x", bad));
        assertThat(outcome.toString()).startsWith("fail(session/x takes a time to live");
      }
      Session alice = join(cluster, "alice");
      Future<Long> refused = alice.put("session/x", "soon");
      assertThat(cluster.await(alice.put("x", "1"))).isPositive();
      assertThat(refused.cause()).hasMessageContaining("takes a time to live");
    });
  }
}
