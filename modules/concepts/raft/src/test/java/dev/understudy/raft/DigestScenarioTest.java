package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.OffloadTime;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestScenarioTest {
  /** The fee is a setting of each member. No result shows it. */
  static final class Fees implements StateMachine<String, Void, Map<String, Integer>> {
    private final int fee;
    private Map<String, Integer> owed;
    private boolean isCopied;

    Fees(int fee, Map<String, Integer> owed) {
      this.fee = fee;
      this.owed = owed;
    }

    @Override
    public Void apply(String reader) {
      if (reader.isEmpty()) {
        throw new IllegalArgumentException("a reader needs a name");
      }
      owed.merge(reader, fee, Integer::sum);
      return null;
    }

    @Override
    public Map<String, Integer> snapshot() {
      return isCopied ? new TreeMap<>(owed) : owed;
    }

    @Override
    public boolean isSnapshotImmutable() {
      return isCopied;
    }

    @Override
    public void restore(Map<String, Integer> state) {
      owed = state;
    }
  }

  private static final RaftOptions QUICK =
      RaftOptions.defaults().withElectionTimeout(Duration.ofMillis(200));

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  @ParameterizedTest
  @ValueSource(strings = {"oslo", "riga", "bern", "none"})
  @DisplayName("States that are hashed on another thread are compared too, while writes continue")
  void immutable(String odd) {
    expectWarnings(cluster.offloadTime(OffloadTime.FIXED), odd);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  @Tag("thorough")
  @DisplayName("A follower also compares a digest that arrives before it has reached the index")
  void early(long seed) {
    try (Cluster own = Cluster.simulated(seed).offloadTime(OffloadTime.SEEDED)) {
      expectWarnings(own, "riga");
    }
  }

  /** Writes continue during the first round of digests, in which one member may differ. */
  private static void expectWarnings(Cluster cluster, String odd) {
    Map<String, RaftServer> servers = new TreeMap<>();
    for (String name : List.of("oslo", "riga", "bern")) {
      Fees fees = new Fees(name.equals(odd) ? 2 : 1, new TreeMap<>());
      fees.isCopied = true;
      servers.put(name, new RaftServer(fees, QUICK));
    }
    cluster.startEach(servers::get, "oslo", "riga", "bern");
    RaftClient<String, Void> client = RaftClient.of(Fees.class, cluster.client("alice"));
    while (cluster.now().toSeconds() < 3) {
      cluster.await(client.submit("ada"));
    }
    String leader = cluster.awaitLeader();
    servers.forEach((name, server) -> assertThat(server.health().warnings().isEmpty())
        .as(name)
        .isEqualTo(odd.equals("none")
            || !(name.equals(odd) || name.equals(leader) || leader.equals(odd))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"oslo", "riga", "bern"})
  @DisplayName("The member with another setting is named, whether it leads or follows")
  void differ(String odd) {
    cluster.startEach(
        name -> new RaftServer(new Fees(name.equals(odd) ? 3 : 2, new TreeMap<>()), QUICK),
        "oslo",
        "riga",
        "bern");
    cluster.await(RaftClient.of(Fees.class, cluster.client("ada")).submit("ada"));
    cluster.runFor(Duration.ofSeconds(5));
    assertThat(warnings().get(odd)).isNotEmpty();
    assertThat(warnings().get(cluster.awaitLeader()))
        .isNotEmpty()
        .allMatch(warning -> warning.contains(odd) && warning.contains("differ at entry"));
  }

  @Test
  @DisplayName(
      "Equal states raise no alarm under load, with lag, snapshots and maps in other orders")
  void equal() {
    cluster.startEach(
        name -> new RaftServer(
            new Fees(2, name.equals("oslo") ? new TreeMap<>() : new LinkedHashMap<>()),
            QUICK.withSnapshotEvery(30)),
        "oslo",
        "riga",
        "bern");
    RaftClient<String, Void> web =
        RaftClient.of(Fees.class, cluster.join("web", Client.concurrent()));
    cluster.reorder(true);
    cluster.duplicate(0.1);
    for (int round = 0; round < 12; round++) {
      cluster.pause(cluster.members().get(round % 3), Duration.ofMillis(50L * round + 1));
      cluster.await(Future.all(
          IntStream.range(0, 80).mapToObj(i -> web.submit("reader " + i % 13)).toList()));
      cluster.runFor(Duration.ofMillis(50L * round + 2));
    }
    assertThat(cluster.trace().toString()).contains("isAnswer=true").doesNotContain("differ");
  }

  @Test
  @DisplayName(
      "A refusal by the class has its own type, and the exception of the class as its cause")
  void refusal() {
    cluster.start(() -> new RaftServer(new Fees(2, new TreeMap<>()), QUICK), "oslo");
    Future<Void> call = RaftClient.of(Fees.class, cluster.client("ada")).submit("");
    cluster.await(call.otherwiseEmpty());
    assertThat(call.cause())
        .isInstanceOf(MachineRefusedException.class)
        .hasMessage("java.lang.IllegalArgumentException: a reader needs a name")
        .cause()
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("a reader needs a name");
  }

  private Map<String, List<String>> warnings() {
    return cluster.read(RaftServer.class, member -> member.health().warnings());
  }
}
