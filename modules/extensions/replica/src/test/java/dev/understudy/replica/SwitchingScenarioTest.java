package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Survey;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The mode changes while clients write, and no promised write is lost, whichever replica crashes.
 */
class SwitchingScenarioTest extends WithReplicas {

  private static Stream<Arguments> pairs() {
    return Stream.of(Mode.values())
        .flatMap(from ->
            Stream.of(Mode.values()).filter(to -> to != from).map(to -> Arguments.of(from, to)));
  }

  @ParameterizedTest
  @MethodSource("pairs")
  @DisplayName("The mode can be switched from any to any other while clients write")
  void everyPair(Mode from, Mode to) {
    useSeed(from.ordinal() * 4 + to.ordinal());
    Operator operator = startWithOperator(() -> new Replica(from));
    List<Future<Outcome<String>>> writes = writes("alice", 60);
    cluster.runFor(ofMillis(100));
    assertThat(cluster.await(operator.switchTo(to))).isEqualTo(to);
    assertThat(writes.get(59).isComplete()).as("still writing").isFalse();
    cluster.await(writes.get(59));
    assertThat(writes).allMatch(write -> write.result().isOk());
    cluster.runFor(ofMillis(200));
    for (String member : MEMBERS) {
      Configuration known = state(member).configuration();
      assertThat(known.mode()).as(member).isEqualTo(to);
      assertThat(known.members()).hasSize(3);
    }
    assertThat(cluster.await(operator.switchTo(to))).as("once more").isEqualTo(to);
  }

  @Test
  @DisplayName("From the request on both modes must be satisfied; a client may still request less")
  void joint() {
    Operator operator = startWithOperator(() -> new Replica(Mode.ASYNC));
    Client alice = cluster.client("alice");
    assertThat(cluster.await(alice.put("toy", "here")).isOk()).isTrue();
    cluster.crash("byzantium");
    cluster.crash("cyrene");
    Future<Mode> switched = operator.switchTo(Mode.QUORUM);
    cluster.runFor(ofMillis(50));
    Future<Outcome<String>> write = alice.put("toy", "there");
    Future<Outcome<String>> wish =
        cluster.client("bob").put("paw", "left", Durability.of(Mode.ASYNC).wish());
    cluster.runFor(ofSeconds(2));
    assertThat(wish.isComplete()).isTrue();
    assertThat(write.isComplete()).isFalse();
    assertThat(switched.isComplete()).isFalse();
    assertThat(state("athens").configuration().mode()).isEqualTo(Mode.ASYNC);
    cluster.restart("cyrene");
    assertThat(cluster.await(switched)).isEqualTo(Mode.QUORUM);
    assertThat(cluster.await(write).isOk()).isTrue();
  }

  @Test
  @DisplayName("R1 Until a majority has saved the new configuration, writes must satisfy the old"
      + " one, too, because a replica may still be promoted by it")
  void untilItIsKnown() {
    Operator operator = startWithOperator(() -> new Replica(Mode.SYNC));
    cluster.crash("cyrene");
    assertThat(cluster.await(operator.promoteAfter(Duration.ZERO))).isEqualTo("athens");
    cluster.runFor(ofMillis(500));
    assertThat(state("athens").configuration().members()).containsExactly("athens", "byzantium");
    long nobodyHears = cluster.begin(new Loss(new Traffic("athens", "", "Configure"), 1));
    Future<Mode> switched = operator.switchTo(Mode.QUORUM);
    cluster.runFor(ofMillis(100));
    assertThat(state("athens").configuration().mode()).as("saved").isEqualTo(Mode.QUORUM);
    cluster.crash("byzantium");
    cluster.restart("cyrene");
    Future<Outcome<String>> write = cluster.client("alice").put("toy", "here");
    cluster.runFor(ofSeconds(2));
    assertThat(state("cyrene").log()).as("a majority has it").hasSize((int)
        state("athens").lastIndex());
    assertThat(write.isComplete()).isFalse();
    assertThat(switched.isComplete()).isFalse();
    cluster.restart("byzantium");
    assertThat(cluster.await(write).isOk()).isTrue();
    assertThat(switched.isComplete()).isFalse();
    cluster.end(nobodyHears);
    assertThat(cluster.await(switched)).isEqualTo(Mode.QUORUM);
  }

  @Test
  @DisplayName(
      "A follower that lags when SYNC begins is not in sync, and is added when it has caught up")
  void toSync() {
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    cluster.crash("cyrene");
    writes("alice", 10);
    cluster.runFor(ofMillis(300));
    assertThat(cluster.await(operator.switchTo(Mode.SYNC))).isEqualTo(Mode.SYNC);
    assertThat(state("athens").configuration().members()).containsExactly("athens", "byzantium");
    cluster.restart("cyrene");
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").configuration().members()).containsExactly(MEMBERS);
  }

  @Test
  @DisplayName("The new mode remains after the leader fails, and applies in the next epoch")
  void outlives() {
    Operator operator = startWithOperator(() -> new Replica(Mode.ASYNC));
    cluster.await(operator.switchTo(Mode.QUORUM));
    cluster.crash("athens");
    cluster.await(operator.promoteAfter(ofMillis(10)));
    cluster.restart("athens");
    cluster.runFor(ofSeconds(1));
    for (String member : MEMBERS) {
      assertThat(state(member).configuration())
          .isEqualTo(new Configuration(2, 0, Mode.QUORUM, List.of(MEMBERS)));
    }
  }

  @Test
  @DisplayName(
      "An operator is told why the mode is not switched: no leader, another switch, or no majority")
  void refused() {
    Operator operator = startWithOperator(() -> new Replica(Mode.QUORUM));
    Operator rival = cluster.join("rival", new Operator());
    cluster.crash("byzantium");
    cluster.crash("cyrene");
    Future<Mode> never = operator.switchTo(Mode.ASYNC);
    assertThatThrownBy(() -> cluster.await(operator.switchTo(Mode.SYNC)))
        .hasMessageContaining("operator is switching the mode already");
    cluster.runFor(ofMillis(20));
    assertThatThrownBy(() -> cluster.await(rival.switchTo(Mode.SYNC)))
        .hasMessageContaining(
            "a switch to ASYNC is under way: wait for it; no leader has switched");
    assertThatThrownBy(() -> cluster.await(never))
        .hasMessageContaining("no leader has switched to ASYNC within 10 s");

    useSeed(2);
    Operator alone = startWithOperator(() -> new Replica(Mode.QUORUM));
    Puppet voice = cluster.join("voice", new Puppet(ReplicationMessage.class, ClientMessage.class));
    for (String member : MEMBERS) {
      cluster.await(voice.tell(member, new Survey(2)));
    }
    cluster.runFor(ofMillis(100));
    assertThatThrownBy(() -> cluster.await(alone.switchTo(Mode.SYNC)))
        .hasMessageContaining("nobody leads: promote somebody, then switch the mode");
  }
}
