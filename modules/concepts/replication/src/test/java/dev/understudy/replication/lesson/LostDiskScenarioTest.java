package dev.understudy.replication.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Survey;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The member a leads first. */
class LostDiskScenarioTest extends WithCluster {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private Operator operator;
  private Client alice;

  @ParameterizedTest
  @EnumSource
  @DisplayName("No leader leads on without its disk, and each gets the log of its successor")
  void leadersRejoin(Mode mode) {
    start(mode, "a", "b", "c");
    String leader = "a";
    for (int round = 0; round < 3; round++) {
      put("bear " + round);
      cluster.runFor(SECOND);
      loseDisk(leader);
      loseDisk(leader);
      restart(leader);
      assertThat(cluster.await(alice.get("toy")).isOk()).isFalse();
      assertThat(cluster.leaders()).isEmpty();
      String successor = cluster.await(promote());
      assertThat(successor).isNotEqualTo(leader);
      assertToy("bear " + round);
      cluster.runFor(SECOND);
      assertThat(state(leader).log()).isEqualTo(state(successor).log());
      leader = successor;
    }
  }

  @Test
  @DisplayName("An emptied member is no part of a majority, also after another restart")
  void isNoWitness() {
    start(Mode.QUORUM, "a", "b", "c");
    cluster.partition("a b", "c");
    put("bear");
    loseDisk("a");
    cluster.heal();
    cluster.crash("b");
    Future<String> promotion = promote();
    cluster.runFor(SECOND);
    restart("a");
    cluster.runFor(SECOND.multipliedBy(3));
    assertThat(promotion.isComplete()).isFalse();
    cluster.restart("b");
    assertThat(cluster.await(promotion)).isEqualTo("b");
    assertToy("bear");
  }

  @Test
  @DisplayName("A member that has caught up counts again, also after a restart")
  void countsAgain() {
    start(Mode.QUORUM, "a", "b", "c");
    put("bear");
    loseDisk("c");
    cluster.runFor(SECOND);
    cluster.crash("a");
    restart("c");
    cluster.await(promote());
    assertToy("bear");
  }

  @Test
  @DisplayName("An emptied member gives no majority to a leader that it had replaced")
  void followsNoReplacedLeader() {
    start(Mode.QUORUM, "a", "b", "c");
    put("bear");
    cluster.partition("a", "b c operator alice");
    String successor = cluster.await(promote());
    put("owl");
    String third = successor.equals("b") ? "c" : "b";
    cluster.heal();
    cluster.partition("a " + successor, third);
    loseDisk(successor);
    Client bob = cluster.join("bob", new Client("a"));
    assertThat(cluster.await(bob.get("toy")).isOk()).isFalse();

    cluster.heal();
    cluster.partition("a", third);
    assertThat(cluster.await(bob.get("toy")).isOk()).isFalse();
  }

  @Test
  @DisplayName("An emptied member refuses a promotion while a peer has a more recent log")
  void refusesPromotion() {
    start(Mode.ASYNC, "a", "b", "c");
    put("bear");
    cluster.runFor(SECOND);
    loseDisk("a");
    cluster.tell("test", "a", new Survey(1));
    cluster.runFor(SECOND);
    cluster.tell("test", "a", new Promote(new Configuration(1, 0, Mode.ASYNC, List.of("a"))));
    cluster.runFor(SECOND);
    assertThat(cluster.leaders()).isEmpty();
  }

  @Test
  @DisplayName("If all members answer, the best log is promoted although no majority has its disk")
  void allAnswer() {
    start(Mode.SYNC, "a", "b");
    put("bear");
    loseDisk("a");
    assertThat(cluster.await(promote())).isEqualTo("b");
    assertToy("bear");
    loseDisk("a");
    loseDisk("b");
    cluster.await(promote());
    assertToy(null);
  }

  @Test
  @DisplayName("A member without peers starts again without its data")
  void alone() {
    start(Mode.ASYNC, "a");
    put("bear");
    loseDisk("a");
    assertToy(null);
  }

  @Test
  @DisplayName("A subclass that does not notice a lost disk leads on, and shows the harm")
  void notNoticed() {
    cluster.start(
        () -> new LogReplica(Mode.ASYNC) {
          @Override
          protected boolean noticesLostDisk() {
            return false;
          }
        },
        "a",
        "b");
    alice = cluster.client("alice");
    put("bear");
    loseDisk("a");
    cluster.tell("b", "a", new Flushed(1, 2)); // was in flight
    cluster.runFor(SECOND);
    assertToy(null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b c", "a b c d e"})
  @DisplayName("A promise is void if its disk is lost during the promotion")
  void duringPromotion(String members) {
    start(Mode.QUORUM, members.split(" "));
    put("bear");
    cluster.runFor(SECOND);
    List<String> surveyedLate = members.contains("e") ? List.of("c", "d") : List.of("c");
    cluster.partition(members.contains("e") ? "a e" : "a", "operator");
    Duration delay = Duration.ofMillis(400);
    for (String member : surveyedLate) {
      cluster.cut("a", member);
      cluster.begin(new Fault.Delay(new Fault.Traffic("operator", member, ""), delay, delay, 0));
    }
    Future<String> promotion = promote();
    cluster.runFor(Duration.ofMillis(20));
    loseDisk("b");
    put("owl");
    surveyedLate.forEach(this::restart);

    cluster.runUntil(() -> operator.state().pending() == 0 || operator.state().epoch() > 2, SECOND);
    assertThat(operator.state().answers()).containsOnlyKeys(surveyedLate);
    assertThat(cluster.await(promotion)).isEqualTo("b");
    assertToy("owl");
  }

  @Test
  @DisplayName(
      "An operator that is behind does not lead an emptied member back to a replaced leader")
  void operatorIsBehind() {
    start(Mode.QUORUM, "a", "b", "c");
    assertThat(cluster.await(promote())).isEqualTo("a");
    put("bear");
    cluster.partition("a", "b c operator alice");
    cluster.await(promote());
    put("owl");
    cluster.crash("c");
    loseDisk("b");
    cluster.tell("colleague", "b", new Survey(state("a").epoch().number()));
    cluster.runFor(SECOND);
    cluster.heal();

    assertThat(cluster
            .await(cluster.join("bob", new Client("a")).put("toy", "fox"))
            .isOk())
        .isFalse();
  }

  @Test
  @DisplayName("A late survey and a late promotion of a replaced epoch give its leader no majority")
  void lateSurveyAndPromotion() {
    start(Mode.QUORUM, "a", "b", "c");
    put("bear");
    cluster.members().forEach(member -> cluster.tell("colleague", member, new Survey(2)));
    cluster.runFor(SECOND);
    cluster.partition("a", "b c operator alice");
    cluster.await(promote());
    put("owl");
    cluster.crash("c");
    loseDisk("b");
    cluster.heal();
    cluster.runFor(SECOND);

    cluster.tell("colleague", "b", new Survey(2));
    cluster.tell(
        "colleague", "a", new Promote(new Configuration(2, 0, Mode.QUORUM, cluster.members())));

    Client bob = cluster.join("bob", new Client("a"));
    assertThat(cluster.await(bob.put("toy", "fox")).isOk()).isFalse();
    assertThat(cluster.leaders()).containsExactly("a");
  }

  private void start(Mode mode, String... names) {
    cluster.start(() -> new LogReplica(mode), names);
    operator = cluster.join("operator", new Operator());
    alice = cluster.client("alice");
  }

  private void put(String toy) {
    assertThat(cluster.await(alice.put("toy", toy)).isOk()).isTrue();
  }

  private void assertToy(String toy) {
    assertThat(cluster.await(alice.get("toy"))).isEqualTo(Outcome.ok(toy));
  }

  private Future<String> promote() {
    return operator.promoteAfter(Duration.ZERO);
  }

  private void loseDisk(String name) {
    cluster.crash(name);
    cluster.loseDisk(name);
    cluster.restart(name);
  }

  private void restart(String name) {
    cluster.crash(name);
    cluster.restart(name);
  }

  private LogReplica.State state(String name) {
    return cluster.state(name, LogReplica.State.class);
  }
}
