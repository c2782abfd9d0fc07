package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.SessionMessage.Forgotten;
import dev.understudy.cluster.SessionMessage.Stamped;
import dev.understudy.cluster.WithCluster;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Refused" means that nothing changed, so a bug in apply is no refusal. */
class BugInApplyScenarioTest extends WithCluster {
  private static final class Disguised extends NullPointerException {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      return "harmless";
    }
  }

  /** Counts a command, and then throws what it names. */
  private static final class Buggy implements StateMachine<String, Integer, Integer> {
    private int count;

    @Override
    public Integer apply(String word) {
      count++;
      return switch (word) {
        case "null" -> throw new NullPointerException();
        case "index" -> throw new ArrayIndexOutOfBoundsException(3);
        case "cast" -> throw new ClassCastException();
        case "zero" -> throw new ArithmeticException();
        case "fixed" -> throw new UnsupportedOperationException();
        case "walk" -> throw new ConcurrentModificationException();
        case "assert" -> throw new AssertionError();
        case "invariant" -> throw new InvariantBroken("all is well", "it is not");
        case "own" -> throw new Disguised();
        default -> count;
      };
    }

    @Override
    public Integer snapshot() {
      return count;
    }

    @Override
    public void restore(Integer state) {
      count = state;
    }
  }

  /** Answers as a leader of 1.6.0 does if apply throws. */
  private static final class OldLeader extends Node {
    private final String thrown;

    OldLeader(String thrown) {
      this.thrown = thrown;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(
              Request.class,
              (from, it) -> send(from, new Rejected(it.sequence(), "apply threw " + thrown)));
    }
  }

  private RaftServer server;

  private void start() {
    cluster.start(() -> server = new RaftServer(new Buggy()), "athens");
    cluster.awaitLeader();
  }

  private Future<Integer> submit(String word) {
    Future<Integer> answer = RaftClient.of(Buggy.class, cluster.client("alice")).submit(word);
    cluster.await(answer.otherwiseEmpty());
    return answer;
  }

  private static Command command(String word) {
    return Encoding.<String, Integer>of(Buggy.class).writeCommand().apply(word);
  }

  private Object lastAnswerTo(Puppet bob, Request request) {
    bob.tell("athens", request);
    cluster.runFor(Duration.ofMillis(100));
    List<Object> received = cluster.state("bob", Puppet.State.class).received();
    return received.get(received.size() - 1);
  }

  private void restartFromSnapshot() {
    cluster.await(server.snapshot());
    cluster.runFor(Duration.ofMillis(100));
    crashAndRestart("athens");
    cluster.awaitLeader();
  }

  @ParameterizedTest
  @DisplayName("A bug gives an unknown outcome that names it, and the cluster goes on")
  @CsvSource({
    "null, NullPointerException",
    "index, ArrayIndexOutOfBoundsException",
    "cast, ClassCastException",
    "zero, ArithmeticException",
    "fixed, UnsupportedOperationException",
    "walk, ConcurrentModificationException",
    "assert, AssertionError",
    "invariant, InvariantBroken",
    "own, Disguised"
  })
  void unknown(String word, String exception) {
    start();
    assertThat(submit(word).cause())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining(exception);
    assertThat(submit("count").result()).isEqualTo(2);
  }

  @Test
  @DisplayName("The member's own client is told too")
  void resident() {
    start();
    assertThat(cluster.await(server.resident().execute(command("null"))))
        .isInstanceOfSatisfying(
            Outcome.Unknown.class, it -> assertThat(it.reason()).contains("NullPointerException"));
  }

  @Test
  @DisplayName("A retry gets the same answer, also after a snapshot and a restart")
  void retry() {
    start();
    Puppet bob = cluster.join("bob", new Puppet(ClientMessage.class, SessionMessage.class));
    Request request = new Request("bob", 1, command("own"), new Stamped(0, "").text());
    Object first = lastAnswerTo(bob, request);
    assertThat(first).isInstanceOf(Forgotten.class);
    assertThat(lastAnswerTo(bob, request)).isEqualTo(first);
    restartFromSnapshot();
    assertThat(lastAnswerTo(bob, request)).isEqualTo(first);
    assertThat(submit("count").result()).isEqualTo(2);
  }

  @Test
  @DisplayName("A bug that a snapshot of 1.6.0 remembers as a refusal is not repeated as one")
  void oldSnapshot() {
    start();
    submit("count");
    Puppet bob = cluster.join("bob", new Puppet(ClientMessage.class, SessionMessage.class));
    Request request = new Request("bob", 1, command("own"), new Stamped(0, "").text());
    Answer old = Answer.refused("apply threw " + new Disguised());
    server.sessions.remember(request, 1, old);
    restartFromSnapshot();
    assertThat(lastAnswerTo(bob, request))
        .isInstanceOfSatisfying(
            Forgotten.class, it -> assertThat(it.reason()).contains("Disguised"));
    assertThat(cluster
            .read("athens", RaftServer.class, it -> new Requests(it).apply(request, 9))
            .kind())
        .as("a copy of the request that is in the log")
        .isEqualTo(Answer.Kind.FORGOTTEN);
  }

  @ParameterizedTest
  @DisplayName("A client tells a bug from a refusal if a leader of 1.6.0 does not")
  @CsvSource({
    "java.lang.NullPointerException, OutcomeUnknownException",
    "java.lang.StringIndexOutOfBoundsException: 3, OutcomeUnknownException",
    "dev.understudy.raft.BugInApplyScenarioTest$Disguised: harmless, OutcomeUnknownException",
    "java.lang.IllegalStateException: java.lang.NullPointerException, MachineRefusedException",
    "java.lang.StackOverflowError, MachineRefusedException",
    "shop.SoldOut: no bears, MachineRefusedException",
    "not sent: no answer within 10 s, MachineRefusedException",
    "understudy:no-room no room: for bears, MachineRefusedException"
  })
  void oldLeader(String thrown, String told) {
    cluster.start(() -> new OldLeader(thrown), "athens");
    Throwable cause = submit("count").cause();
    assertThat(cause.getClass().getSimpleName()).isEqualTo(told);
    assertThat(cause).hasMessageContaining(thrown);
  }
}
