package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.Version;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActiveActiveChaosTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  private final SortedMap<String, Outcome<String>> outcomes = new TreeMap<>(); // by item
  private final List<Version> written = new ArrayList<>();
  private int calls;
  private boolean hasContexts;

  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.ActiveActiveScenarioTest#strategies")
  @Tag("thorough")
  @DisplayName("A write is applied once if it is ok, never if it fails, and otherwise at most once")
  void atMostOnce(ConflictStrategy conflicts) {
    hasContexts = !(conflicts instanceof LastWriterWins);
    for (long seed = 1; seed <= 4; seed++) {
      outcomes.clear();
      written.clear();
      boolean losesDisks = seed % 2 == 0;
      Blueprint design = Blueprint.activeActive(conflicts);
      try (Cluster cluster = design.start(Cluster.simulated(seed), "a", "b", "c")) {
        play(cluster, new Random(seed), losesDisks);
        cluster.trace().events().forEach(this::observe);
        checkWrites(seed);
        List<SortedMap<String, String>> data =
            List.copyOf(cluster.read(ActiveReplica.class, ActiveReplica::data).values());
        assertThat(data).as("seed %d converges", seed).hasSize(3).containsOnly(data.get(0));
        if (!losesDisks && hasContexts) {
          assertThat(data.get(0).get("cart")).as("seed %d", seed).contains(acknowledgedAppends());
        }
      }
    }
  }

  private void play(Cluster cluster, Random random, boolean losesDisks) {
    cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(40));
    cluster.lose(0.1);
    cluster.duplicate(0.2);
    cluster.reorder(true);
    Queue<Client> idle = new ArrayDeque<>();
    idle.add(cluster.client("alice"));
    idle.add(cluster.join("bob", new Client("b", "c", "a")));
    idle.add(cluster.join("carol", new Client("c", "b", "a")));
    for (int step = 0; step < 300; step++) {
      if (!idle.isEmpty()) {
        call(idle.poll(), idle, random);
      }
      if (step % 15 == 14) {
        disturb(cluster, random, losesDisks);
      }
      cluster.runFor(Duration.ofMillis(30));
    }
    cluster.lose(0);
    cluster.heal();
    cluster.runUntil(() -> idle.size() == 3, Client.DEADLINE);
    cluster.runFor(Duration.ofSeconds(2));
  }

  /** Each write can be told by its item, which is the key of a delete and ends any other value. */
  private void call(Client client, Queue<Client> idle, Random random) {
    int kind = random.nextInt(4);
    String item = "<" + (kind < 2 ? "append " : "") + ++calls + ">";
    (kind < 2
            ? client.append("cart", item)
            : kind == 2 ? replace(client, "toy", item) : replace(client, item, null))
        .onSuccess(outcome -> {
          outcomes.put(item, outcome);
          idle.add(client);
        });
  }

  /** Puts the value, or deletes the key for null. */
  private Future<Outcome<String>> replace(Client client, String key, String value) {
    if (!hasContexts) {
      return value == null ? client.delete(key) : client.put(key, value);
    }
    return client.read(key).compose(read -> {
      if (read instanceof Outcome.Ok<Seen> ok) {
        return value == null ? client.delete(ok.value()) : client.put(ok.value(), value);
      }
      return Future.succeededFuture(read.as(String.class));
    });
  }

  private static void disturb(Cluster cluster, Random random, boolean losesDisks) {
    String victim = MEMBERS.get(random.nextInt(3));
    switch (random.nextInt(5)) {
      case 0 -> cluster.partition("a alice", "b c bob carol");
      case 1 -> cluster.partition("a b alice bob", "c carol");
      case 2 -> cluster.heal();
      case 3 -> cluster.pause(victim, Duration.ofMillis(400));
      default -> {
        cluster.crash(victim);
        if (losesDisks && random.nextBoolean()) {
          cluster.loseDisk(victim);
        }
        cluster.restart(victim);
      }
    }
  }

  /** Collects every version that any member saves. A second execution would have a new dot. */
  private void observe(TraceEvent event) {
    if (event instanceof TraceEvent.Saved saved && saved.saved() instanceof Update update) {
      update.versions().stream().filter(it -> !written.contains(it)).forEach(written::add);
    }
  }

  private void checkWrites(long seed) {
    assertThat(outcomes.values()).as("seed %d", seed).anyMatch(Outcome.Unknown.class::isInstance);
    assertThat(outcomes.values().stream().filter(Outcome::isOk).count()).isGreaterThan(50);
    outcomes.forEach((item, outcome) -> {
      long times = written.stream()
          .filter(it -> (it.value() == null ? it.key() : it.value()).endsWith(item))
          .count();
      assertThat(times)
          .as("seed %d: how often %s was applied, which ended with %s", seed, item, outcome)
          .isBetween(outcome.isOk() ? 1L : 0L, outcome instanceof Outcome.Fail ? 0L : 1L);
    });
  }

  private List<String> acknowledgedAppends() {
    return outcomes.keySet().stream()
        .filter(item -> item.startsWith("<append") && outcomes.get(item).isOk())
        .toList();
  }
}
