package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.replication.Entry;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas forget idle clients, and still apply no command twice. */
class SessionExpiryScenarioTest extends WithReplicas {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private Client alice;

  @BeforeEach
  void start() {
    cluster.start(
        () -> Replica.withExpiringSessions(Mode.QUORUM, TIMEOUT), "athens", "byzantium", "cyrene");
    alice = cluster.client("alice");
    cluster.await(alice.put("word", "a"));
  }

  @ParameterizedTest(name = "with a new leader: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("The retry of a forgotten client has an unknown outcome, and is not applied again")
  void forgotten(boolean hasNewLeader) {
    Future<Outcome<String>> append = appendWithoutAnswer();
    cluster.cut("alice", "athens");
    cluster.runFor(TIMEOUT.multipliedBy(3));
    if (hasNewLeader) {
      cluster.crash("athens");
      cluster.await(cluster.join("operator", new Operator()).promoteAfter(Duration.ZERO));
    }
    cluster.heal();
    assertThat(cluster.await(append))
        .isInstanceOf(Outcome.Unknown.class)
        .asString()
        .contains("expired");
    assertThat(cluster.await(alice.get("word"))).isEqualTo(Outcome.ok("ab"));
  }

  @Test
  @DisplayName("In ASYNC a stamp may name a lost entry, and its request is still not applied twice")
  void lostStamp() {
    useSeed(1);
    cluster.start(() -> Replica.withExpiringSessions(Mode.ASYNC, TIMEOUT), MEMBERS);
    cluster.join("bob", new Repeater(new Stamped(1000, "").text()));
    cluster.runFor(TIMEOUT.multipliedBy(7));
    assertThat(state("athens").content().getOrDefault("word", "")).hasSizeLessThan(2);
  }

  @Test
  @DisplayName("An entry that is neither a write nor an expiry is never applied")
  void unknownKind() {
    cluster.runFor(TIMEOUT.dividedBy(4));
    long last = state("cyrene").lastIndex();
    Entry later =
        new Entry(1, new Request("", 1, new Command.Put("level", "2"), "raise the level"));
    cluster.tell(
        "athens", "cyrene", new ReplicationMessage.Append(1, last, 1, List.of(later), last + 1));
    assertThatThrownBy(() -> cluster.runFor(TIMEOUT))
        .hasMessageContainingAll("waits for its upgrade", "raise the level");
  }

  @Test
  @DisplayName("A client that is in use keeps its session from one period to the next")
  void active() {
    cluster.runFor(TIMEOUT.dividedBy(2));
    Future<Outcome<String>> append = appendWithoutAnswer();
    cluster.runFor(TIMEOUT.dividedBy(2));
    cluster.heal();
    assertThat(cluster.await(append)).isEqualTo(Outcome.ok("a"));
  }

  @Test
  @DisplayName("The next write of a forgotten client is applied")
  void idle() {
    cluster.runFor(TIMEOUT.multipliedBy(3));
    assertThat(cluster.await(alice.append("word", "b"))).isEqualTo(Outcome.ok("a"));
  }

  @Test
  @DisplayName("A client class that knows no stamps is served, and its late retry is not applied")
  void ownClient() {
    cluster.join("bob", new Repeater(""));
    cluster.runFor(TIMEOUT.multipliedBy(7));
    assertThat(cluster.await(alice.get("word"))).isEqualTo(Outcome.ok("ab"));
  }

  /** Sends the same request again whenever its session has expired. */
  private static final class Repeater extends Node {
    private final Request request;

    Repeater(String wish) {
      request = new Request("bob", 1, new Command.Append("word", "b"), wish);
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Done.class, (member, done) -> {});
    }

    @Override
    protected void onStart() {
      send("athens", request);
      setTimer("again", TIMEOUT.multipliedBy(3), this::onStart);
    }

    @Override
    public Request state() {
      return request;
    }
  }

  private Future<Outcome<String>> appendWithoutAnswer() {
    cluster.cut("athens", "alice");
    Future<Outcome<String>> append = alice.append("word", "b");
    cluster.runFor(Duration.ofMillis(100));
    return append;
  }
}
