package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.cluster.internal.RefusalTag;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CauseScenarioTest {
  /** Refuses a put with its value as the reason, unless the key is "silent". */
  private static final class Refuser extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, (from, request) -> {
        if (request.command() instanceof Command.Put put && !put.key().equals("silent")) {
          send(request.client(), new Rejected(request.sequence(), put.value()));
        }
      });
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(7);

  private Client clientOf(Client client) {
    cluster.start(Refuser::new, "athens");
    return cluster.join("alice", client);
  }

  private static void assertCause(Cause cause, Outcome<?> outcome) {
    assertThat(outcome.cause()).isEqualTo(cause);
  }

  @ParameterizedTest
  @DisplayName("A user's text is never taken for one of our causes")
  @ValueSource(
      strings = {
        "no room: the hotel is full",
        "no answer within 10 s",
        "not sent: the parcel",
        "the client has stopped",
        "too stale: the bread",
        "lost: the key",
        "the key understudy:no-room is read-only",
        "no: read the key, and pass on the context of that read"
            + " (Client.read, the header Causal-Context, or ./lab client get KEY --context)"
      })
  void usersText(String text) {
    Client alice = clientOf(new Client());
    Resident resident = cluster.nodeOf("athens").resident();
    for (Future<Outcome<String>> put :
        List.of(alice.put("toy", text), resident.execute(new Command.Put("toy", text)))) {
      assertThat(cluster.await(put)).isEqualTo(Outcome.fail(text));
      assertCause(Cause.REJECTED, put.result());
    }
    assertCause(Cause.OTHER, Outcome.fail(text));
    assertCause(Cause.OTHER, Outcome.unknown(text));
  }

  @Test
  @DisplayName("A member's tag becomes the cause, and is no part of the reason")
  void tag() {
    Outcome<String> outcome =
        cluster.await(clientOf(new Client()).put("toy", RefusalTag.NO_ROOM.before("full")));
    assertThat(outcome).hasToString("fail(full)");
    assertCause(Cause.NO_ROOM, outcome.as(Integer.class));
  }

  @Test
  @DisplayName("A client tells a timeout from its own full queue")
  void timeoutAndOverload() {
    Client alice = clientOf(new Client());
    Future<Outcome<String>> write = alice.put("silent", "");
    Future<Outcome<String>> behind = alice.offer(new Command.Get("toy"));
    Future<Outcome<String>> read = alice.get("toy");
    assertCause(Cause.TIMEOUT, cluster.await(write));
    assertCause(Cause.OVERLOADED, cluster.await(behind));
    assertCause(Cause.TIMEOUT, cluster.await(read));
  }

  @Test
  @DisplayName("A client that stops says so, whether it has sent the operation or not")
  void stopped() {
    Client alice = clientOf(new Client());
    Future<Outcome<String>> sent = alice.put("silent", "");
    Future<Outcome<String>> waiting = alice.put("toy", "");
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash("alice");
    assertCause(Cause.STOPPED, cluster.await(sent));
    assertCause(Cause.STOPPED, cluster.await(waiting));
  }
}
