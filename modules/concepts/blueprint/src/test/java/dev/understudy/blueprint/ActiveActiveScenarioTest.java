package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.ConflictStrategy.Merge;
import dev.understudy.activeactive.ConflictStrategy.Siblings;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActiveActiveScenarioTest {
  static final Duration SETTLE = Duration.ofSeconds(1);
  static final Merge UNION =
      new Merge((a, b) -> String.join("", new TreeSet<>(List.of((a + b).split("(?<=>)")))));

  static List<ConflictStrategy> strategies() {
    return List.of(
        LastWriterWins.BY_WALL_CLOCK, LastWriterWins.BY_HYBRID_CLOCK, new Siblings(), UNION);
  }

  static Cluster start(ConflictStrategy conflicts) {
    return Blueprint.activeActive(conflicts).start(Cluster.simulated(1), "a", "b", "c");
  }

  /** Puts a value in place of all that the client reads, or deletes that for null. */
  static Future<Outcome<String>> replace(Client client, String key, String value) {
    return client.read(key).compose(read -> {
      if (read instanceof Outcome.Ok<Seen> ok) {
        return value == null ? client.delete(ok.value()) : client.put(ok.value(), value);
      }
      return value == null ? client.delete(key) : client.put(key, value); // last writer wins
    });
  }

  /** Starts a put at a, and returns when a has applied it. The answer is lost. */
  private static Future<Outcome<String>> putWithoutAnswer(Cluster cluster) {
    cluster.network().latency(Duration.ofMillis(5), Duration.ofMillis(5));
    Future<Outcome<String>> put = cluster.client("alice").put("toy", "bear");
    cluster.runFor(Duration.ofMillis(13));
    cluster.cut("a", "alice");
    cluster.runFor(Duration.ofMillis(50));
    assertThat(cluster.read("a", ActiveReplica.class, ActiveReplica::data)).containsKey("toy");
    assertThat(put.isComplete()).isFalse();
    return put;
  }

  @ParameterizedTest
  @MethodSource("strategies")
  @DisplayName("The ordinary client works, and goes on at once when its member is gone")
  void commands(ConflictStrategy conflicts) {
    try (Cluster cluster = start(conflicts)) {
      Client alice = cluster.client("alice");
      assertThat(cluster.await(alice.put("toy", "a | b"))).isEqualTo(Outcome.ok(null));
      assertThat(cluster.await(alice.compareAndSet("toy", "a | b", "c")).toString())
          .startsWith("fail(without a leader");
      cluster.runFor(Duration.ofMillis(500));
      cluster.crash("a");
      assertThat(cluster.await(alice.append("toy", "!"))).isEqualTo(Outcome.ok("a | b"));
      cluster.runFor(Duration.ofMillis(500));
      cluster.isolate("b");
      assertThat(cluster.await(replace(alice, "toy", "fox"))).isEqualTo(Outcome.ok("a | b!"));
      assertThat(cluster.await(replace(alice, "toy", null))).isEqualTo(Outcome.ok("fox"));
      assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok(null));
    }
  }

  @ParameterizedTest
  @MethodSource("strategies")
  @DisplayName("A put that is retried elsewhere is unknown, and does not undo a later write")
  void retryElsewhere(ConflictStrategy conflicts) {
    try (Cluster cluster = start(conflicts)) {
      Future<Outcome<String>> put = putWithoutAnswer(cluster);
      cluster.await(replace(cluster.client("bob"), "toy", "fox"));
      assertThat(cluster.await(put)).isInstanceOf(Outcome.Unknown.class);
      cluster.runFor(SETTLE);
      assertThat(cluster.await(cluster.client("alice").put("toy", "owl")))
          .isEqualTo(Outcome.ok("fox"));
    }
  }

  @Test
  @DisplayName("A put that is retried at the same member after its restart is not applied again")
  void retryAfterRestart() {
    try (Cluster cluster = Blueprint.activeActive(UNION).start(Cluster.simulated(1), "a")) {
      Future<Outcome<String>> put = putWithoutAnswer(cluster);
      cluster.crash("a");
      cluster.restart("a");
      cluster.heal();
      cluster.await(replace(cluster.client("bob"), "toy", null));
      assertThat(cluster.await(put)).isInstanceOf(Outcome.Unknown.class);
      assertThat(cluster.await(cluster.client("bob").get("toy"))).isEqualTo(Outcome.ok(null));
    }
  }

  @Test
  @DisplayName("A lost answer is repeated, although the client asks another member")
  void lostAnswer() {
    try (Cluster cluster = start(UNION)) {
      Future<Outcome<String>> put = putWithoutAnswer(cluster);
      cluster.heal();
      assertThat(cluster.await(put)).isEqualTo(Outcome.ok(null));
    }
  }

  @Test
  @DisplayName("Both sides append to a cart, and an append to the siblings extends one of them")
  void cart() {
    try (Cluster cluster = start(new Siblings())) {
      Client alice = cluster.join("alice", new Client("a"));
      Client bob = cluster.join("bob", new Client("b"));
      cluster.isolate("c");
      cluster.partition("a", "b");
      cluster.await(alice.append("cart", "tea | milk"));
      cluster.await(bob.append("cart", "jam"));
      cluster.heal();
      cluster.runFor(SETTLE);
      assertThat(cluster.await(bob.append("cart", ",egg")).isOk()).isTrue();
      cluster.runFor(SETTLE);
      String siblings = "siblings(tea \\| milk | jam,egg)";
      assertThat(cluster.await(alice.get("cart"))).isEqualTo(Outcome.ok(siblings));
      assertThat(cluster.await(alice.put("cart", siblings))).isInstanceOf(Outcome.Fail.class);
      assertThat(cluster.await(replace(alice, "cart", "all"))).isEqualTo(Outcome.ok(siblings));
      assertThat(cluster.await(alice.get("cart"))).isEqualTo(Outcome.ok("all"));
    }
  }

  @Test
  @DisplayName("A value that would not fit into the journal is refused")
  void tooLong() {
    try (Cluster cluster = Blueprint.activeActive(UNION).start(Cluster.simulated(1), "a")) {
      Client alice = cluster.client("alice");
      String most = "\1".repeat(ActiveReplica.MAX_LENGTH - 1);
      assertThat(cluster.await(alice.put("k", most)).isOk()).isTrue();
      assertThat(cluster.await(alice.append("k", "!")) instanceof Outcome.Fail).isTrue();
    }
  }

  @Test
  @DisplayName("Any values can be read back from the text of their siblings")
  void siblingText() {
    Random random = new Random(1);
    List<String> parts = List.of("", " ", "|", " | ", "\\", ")", "x", SiblingText.PREFIX);
    for (int run = 0; run < 5000; run++) {
      List<String> values = Stream.generate(() -> String.join(
              "", random.ints(3, 0, parts.size()).mapToObj(parts::get).toList()))
          .limit(random.nextInt(4))
          .toList();
      assertThat(SiblingText.parse(SiblingText.of(values))).isEqualTo(values);
    }
  }
}
