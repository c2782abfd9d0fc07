package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a member keeps follows its data, and not its history. */
class LongLifeScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMillis(150);
  private static final RaftOptions OPTIONS =
      RaftOptions.defaults().withElectionTimeout(TIMEOUT).withOperator("key"::equals);

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private final Map<String, RaftServer> servers = new TreeMap<>();

  private RaftServer start(RaftOptions options, String... names) {
    cluster.startEach(
        name ->
            servers.compute(name, (same, old) -> new RaftServer(new KeyValueMachine(), options)),
        names);
    cluster.runFor(Duration.ofSeconds(1));
    return servers.values().stream().filter(RaftServer::isLeader).findFirst().orElseThrow();
  }

  private Outcome<String> put(String value) {
    return cluster.await(cluster.client("alice").put("toy", value));
  }

  @Test
  @DisplayName("Large values cause snapshots after few entries, also while a member is down")
  void logIsLimitedInBytes() {
    RaftServer leader = start(OPTIONS.withSnapshotBytes(10_000), "athens", "byzantium", "cyrene");
    cluster.crash(leader.others.get(0));
    for (int i = 0; i < 60; i++) {
      put("v".repeat(1000));
      assertThat(leader.log.entries()).hasSizeLessThan(16);
    }
  }

  @Test
  @DisplayName("A message is limited in bytes, and so is all that a silent follower is sent")
  void batchesAreLimitedInBytes() {
    RaftServer leader = start(OPTIONS.withBatchBytes(2300), "athens", "byzantium", "cyrene");
    String silent = leader.others.get(0);
    cluster.pause(silent);
    for (int i = 0; i < 100; i++) {
      leader.resident().execute(new Command.Put("toy", "v".repeat(1000)));
    }
    assertThat(put("last").isOk()).isTrue();
    assertThat(leader.nextIndex.get(silent) - leader.matchIndex.get(silent)).isBetween(16L, 20L);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Many short-lived clients leave a limited number of sessions")
  void sessionsAreLimitedInNumber() {
    cluster.keep(Keep.NOTHING);
    RaftServer leader = start(OPTIONS.withSessionTimeout(Duration.ofDays(1)), "athens");
    Puppet crowd = cluster.join("crowd", new Puppet(ClientMessage.class));
    for (int i = 0; i < Requests.MOST_SESSIONS + 100; i++) {
      crowd.tell(
          "athens",
          new Request(
              "client" + i,
              1,
              new Command.Put("toy", ""),
              new Stamped(leader.commitIndex, "").text()));
    }
    cluster.runFor(Duration.ofSeconds(5));
    assertThat(leader.status().sessions()).isBetween(1, Requests.MOST_SESSIONS);
    assertThat(put("new").isOk()).isTrue();
  }

  @Test
  @DisplayName("Large results are dropped from old sessions, whose requests still count as applied")
  void sessionsAreLimitedInBytes() {
    Sessions sessions = new Sessions();
    Answer large = Answer.done("v".repeat(1 << 20));
    Function<Integer, Request> request =
        i -> new Request("client" + i, 1, new Command.Delete("toy"));
    IntStream.rangeClosed(1, 20).forEach(i -> sessions.remember(request.apply(i), i, large));
    assertThat(sessions.known(request.apply(1)).map(Answer::kind)).contains(Answer.Kind.FORGOTTEN);
    assertThat(sessions.known(request.apply(20)).map(Answer::kind)).contains(Answer.Kind.DONE);
  }

  @Test
  @DisplayName("A client outlives all members that it knew at its start")
  void clientsLearnOfLaterMembers() {
    start(OPTIONS, "athens");
    put("Bruno");
    start(OPTIONS.joining(), "byzantium");
    RaftAdmin admin = new RaftAdmin(cluster.client("olga"), "key");
    cluster.await(admin.add("byzantium"));
    put("Teddy");
    cluster.await(admin.remove("athens"));
    cluster.crash("athens");
    assertThat(put("Paddy")).isEqualTo(Outcome.ok("Teddy"));
  }

  @Test
  @DisplayName("A server continues the journal of a RaftNode, and compacts it")
  void continuesARaftNode() {
    RaftServer server = new RaftServer(new KeyValueMachine(), OPTIONS.withSnapshotEvery(2));
    cluster.start(List.of(new RaftNode(TIMEOUT), server).iterator()::next, "athens");
    cluster.await(cluster.client("alice").put("toy", "Bruno", "any wish"));
    cluster.await(cluster.client("alice").get("toy"));
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(put("Teddy")).isEqualTo(Outcome.ok("Bruno"));
    assertThat(server.status().logStart()).isPositive();
  }
}
