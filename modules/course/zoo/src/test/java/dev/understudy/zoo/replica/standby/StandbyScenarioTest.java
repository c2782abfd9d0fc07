package dev.understudy.zoo.replica.standby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.replica.Replica;
import dev.understudy.replica.ReplicaData.Counts;
import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.standby.Downstreams;
import dev.understudy.replication.standby.Standby;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.TreeRules;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios with standbys below three members. */
class StandbyScenarioTest extends WithCluster {
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final Duration SETTLED = Duration.ofSeconds(2);

  private void members(Mode mode) {
    members(() -> new Replica(mode));
  }

  private void members(Supplier<Replica> replicas) {
    cluster.start(replicas, "athens", "byzantium", "cyrene");
  }

  /** Attaches a standby, and returns its first life. */
  private Standby standby(String name, String... upstreams) {
    List<Standby> lives = new ArrayList<>();
    cluster.attach(
        () -> {
          lives.add(new Standby(upstreams));
          return lives.get(lives.size() - 1);
        },
        name);
    return lives.get(0);
  }

  private Standby.State state(String name) {
    return cluster.state(name, Standby.State.class);
  }

  private Replica.State member(String name) {
    return cluster.state(name, Replica.State.class);
  }

  private void settle() {
    cluster.runFor(SETTLED);
  }

  /** Begins this number of writes, and returns the future of the last. */
  private Future<Outcome<String>> write(String client, int many) {
    Client writer = cluster.client(client);
    Future<Outcome<String>> last = Future.succeededFuture(Outcome.ok(""));
    for (int i = 0; i < many; i++) {
      last = writer.append("toy", ".");
    }
    return last;
  }

  private Duration until(Supplier<Boolean> isSo) {
    Duration begin = cluster.now();
    while (!isSo.get()) {
      cluster.runFor(MOMENT);
      assertThat(cluster.now().minus(begin)).isLessThan(Duration.ofSeconds(30));
    }
    return cluster.now();
  }

  @Test
  @DisplayName("The lag of a chain of standbys adds up")
  void lagAddsUp() {
    members(Mode.QUORUM);
    standby("delphi", "athens");
    standby("ephesus", "delphi");
    standby("faiyum", "ephesus");
    List<String> chain = List.of("athens", "delphi", "ephesus", "faiyum");
    List<Duration> ways =
        List.of(Duration.ofMillis(10), Duration.ofMillis(40), Duration.ofMillis(90));
    for (int i = 0; i < 3; i++) {
      cluster.network().latency(chain.get(i), chain.get(i + 1), ways.get(i), ways.get(i));
    }
    settle();
    long next = member("athens").lastIndex() + 1;
    write("alice", 1);
    Duration before = until(() -> member("athens").committed() >= next);
    for (int i = 0; i < 3; i++) {
      String below = chain.get(i + 1);
      Duration now = until(() -> state(below).lastIndex() >= next);
      assertThat(now.minus(before))
          .as("from " + chain.get(i) + " to " + below)
          .isBetween(ways.get(i).minus(MOMENT), ways.get(i).plusMillis(5));
      assertThat(state(below).label().depth()).isEqualTo(i + 1);
      before = now;
    }
  }

  @Test
  @DisplayName("The status of a standby shows its lag, in entries and in time")
  void status() {
    members(Mode.QUORUM);
    Standby delphi = standby("delphi", "byzantium");
    standby("ephesus", "delphi");
    settle();
    Standby.Status even = cluster.await(delphi.status());
    assertThat(even)
        .isEqualTo(new Standby.Status(
            "delphi",
            "standby",
            "byzantium",
            2,
            1,
            1,
            0,
            Duration.ZERO,
            false,
            new Counts(0, 0, 0),
            List.of("ephesus")));
    cluster.isolate("delphi");
    cluster.await(write("alice", 5));
    cluster.runFor(SETTLED);
    assertThat(cluster.await(delphi.status()).isCutOff()).isTrue();
  }

  /** A member that keeps its log, and has few entries under way. */
  private static Replica narrow() {
    ReplicaRules rules = new ReplicaRules() {
      @Override
      protected TreeRules tree() {
        return new NarrowRules();
      }
    };
    return new Replica(Mode.QUORUM, rules) {};
  }

  @Test
  @DisplayName(
      "R9 The number of entries under way to a slow downstream is bounded, however large its lag")
  void backpressure() {
    members(StandbyScenarioTest::narrow);
    standby("delphi", "athens");
    settle();
    cluster.slow("delphi", Duration.ofMillis(30));
    Future<Outcome<String>> last = write("alice", 200);
    long mostUnderWay = 0;
    long mostBehind = 0;
    while (!last.isComplete()) {
      cluster.runFor(MOMENT);
      Downstreams.State downstream = member("athens").root().downstreams().get(0);
      mostUnderWay = Math.max(mostUnderWay, downstream.next() - 1 - downstream.taken());
      mostBehind = Math.max(mostBehind, member("athens").lastIndex() - downstream.taken());
    }
    assertThat(mostUnderWay).isEqualTo(3);
    assertThat(mostBehind).isGreaterThan(30);
    cluster.slow("delphi", Duration.ZERO);
    settle();
    assertThat(state("delphi").content()).isEqualTo(member("athens").content());
  }

  @Test
  @DisplayName("R7 Two standbys that know only each other follow nobody until a member is back")
  void twoOrphans() {
    members(Mode.QUORUM);
    standby("delphi", "athens", "ephesus");
    standby("ephesus", "delphi");
    settle();
    assertThat(state("ephesus").upstream()).isEqualTo("delphi");
    cluster.partition("athens byzantium cyrene", "delphi ephesus");
    for (int i = 0; i < 200; i++) {
      cluster.runFor(Duration.ofMillis(10));
      assertThat(state("delphi").upstream()).isNotEqualTo("ephesus");
    }
    assertThat(state("delphi").search().staleBeats()).isGreaterThan(20);
    cluster.heal();
    settle();
    assertThat(state("delphi").search().staleBeats()).isLessThan(3);
    assertThat(state("ephesus").search().staleBeats()).isLessThan(3);
  }

  @Test
  @DisplayName("A standby that was down continues from its own position, and gets no entry twice")
  void restart() {
    members(Mode.QUORUM);
    standby("delphi", "athens");
    settle();
    cluster.await(write("alice", 20));
    cluster.runFor(Duration.ofMillis(100));
    cluster.crash("delphi");
    long had = state("delphi").lastIndex();
    cluster.await(write("alice", 20));
    Duration back = cluster.now();
    cluster.restart("delphi");
    assertThat(state("delphi").content()).as("before anybody feeds it").containsKey("toy");
    settle();
    assertThat(state("delphi").log()).isEqualTo(member("athens").log());
    List<Feed> fed = feedsTo("delphi", back);
    assertThat(fed).isNotEmpty().allMatch(feed -> feed.previousIndex() >= had);
    assertThat(fed.stream().mapToInt(feed -> feed.entries().size()).sum()).isEqualTo(20);
  }

  @Test
  @DisplayName("S3 A standby that is added late gets a snapshot in chunks while clients write,"
      + " and then the log")
  void late() {
    members(() -> new NarrowReplica(Mode.QUORUM));
    cluster.await(write("alice", 100));
    assertThat(member("athens").logStart()).isGreaterThan(0);
    cluster.attach(() -> new NarrowStandby("athens"), "delphi");
    cluster.attach(() -> new NarrowStandby("delphi"), "ephesus");
    Future<Outcome<String>> last = write("alice", 100);
    cluster.await(last);
    settle();
    assertThat(cluster.trace().text())
        .contains("sends delphi a snapshot", "sends ephesus a snapshot");
    for (String standby : List.of("delphi", "ephesus")) {
      assertThat(state(standby).content()).isEqualTo(member("athens").content());
      assertThat(state(standby).lastIndex()).isEqualTo(member("athens").lastIndex());
    }
  }

  private List<Feed> feedsTo(String name, Duration from) {
    List<Feed> feeds = new ArrayList<>();
    cluster.trace().between(from, cluster.now()).events().forEach(event -> {
      if (event instanceof Sent sent
          && sent.to().equals(name)
          && sent.message() instanceof Feed feed) {
        feeds.add(feed);
      }
    });
    return feeds;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("R5 A standby that has followed a later leader does not go back to an earlier one")
  void earlierEpoch(boolean isSound) {
    members(() -> isSound
        ? new Replica(Mode.ASYNC)
        : new NarrowReplica(Mode.ASYNC, new ForgetsTheEpoch.Indexes()));
    cluster.attach(() -> isSound ? new Standby("athens") : new ForgetsTheEpoch("athens"), "delphi");
    Operator operator = cluster.join("operator", new Operator());
    List.of("alice", "bob").forEach(cluster::client);
    settle();
    cluster.partition("athens alice", "byzantium cyrene operator delphi bob");
    write("alice", 20);
    cluster.await(operator.promoteAfter(MOMENT));
    cluster.await(write("bob", 3));
    settle();
    assertThat(state("delphi").label().epoch()).isEqualTo(2);
    List<Entry> later = state("delphi").log();
    cluster.partition("athens alice delphi", "byzantium cyrene operator bob");
    settle();
    assertThat(state("delphi").log().equals(later)).isEqualTo(isSound);
    assertThat(state("delphi").upstream().equals("athens")).isEqualTo(!isSound);
  }

  @Test
  @DisplayName(
      "When all members are lost, a promoted standby serves clients, and its downstreams follow it")
  void promote() {
    members(Mode.ASYNC);
    Standby delphi = standby("delphi", "athens");
    standby("ephesus", "delphi");
    settle();
    cluster.await(write("alice", 10));
    settle();
    List.of("athens", "byzantium", "cyrene").forEach(cluster::crash);
    Client bob = cluster.join("bob", new Client("delphi"));
    assertThat(cluster.await(bob.get("toy")).isOk()).as("nobody leads").isFalse();
    long epoch = cluster.await(delphi.promote());
    assertThat(epoch).isGreaterThan(1);
    assertThat(cluster.await(bob.append("toy", "!"))).isEqualTo(Outcome.ok(".........."));
    settle();
    assertThat(state("ephesus").content()).containsEntry("toy", "..........!");
    crashAndRestart("delphi");
    assertThat(state("delphi").role()).as("also after a restart").isEqualTo("leader");
    assertThat(cluster.await(bob.get("toy"))).isEqualTo(Outcome.ok("..........!"));
    settle();
    assertThat(state("ephesus").log()).isEqualTo(state("delphi").log());
  }

  @Test
  @DisplayName("A promoted standby has lost only entries that had not arrived yet, and its"
      + " downstreams truncate them")
  void promotedTooEarly() {
    members(Mode.ASYNC);
    Standby delphi = standby("delphi", "athens");
    standby("ephesus", "athens", "delphi");
    settle();
    cluster.await(write("alice", 5));
    settle();
    cluster.isolate("delphi");
    cluster.await(write("alice", 5));
    cluster.runFor(Duration.ofMillis(200));
    List.of("athens", "byzantium", "cyrene").forEach(cluster::crash);
    cluster.heal();
    cluster.await(delphi.promote());
    settle();
    assertThat(state("ephesus").content()).containsEntry("toy", ".....");
    assertThat(state("ephesus").log()).isEqualTo(state("delphi").log());
  }
}
