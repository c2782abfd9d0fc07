package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A resident whose node passes its requests on, and whose answers come from another member. */
abstract class ResidentAnswerContract {
  record Answer() {}

  /** Keeps each request until it is told to answer the oldest, with its key. */
  private static final class Tail extends Node {
    final Queue<Request> open = new ArrayDeque<>(); // volatile

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Request.class, (_, request) -> open.add(request))
          .on(Answer.class, (_, _) -> {
            Request request = open.remove();
            send(
                request.client(), new Done(request.sequence(), request.command().key()));
          });
    }
  }

  private static final class Head extends Node {
    private final String next;

    Head(String next) {
      this.next = next;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Request.class, (_, request) -> send(next, request));
    }
  }

  @AutoClose
  private final Cluster cluster;

  ResidentAnswerContract(Cluster cluster) {
    this.cluster = cluster;
  }

  private void start(String tail) {
    cluster.startEach(name -> name.equals(tail) ? new Tail() : new Head(tail), "head", tail);
  }

  private Future<Outcome<String>> get(String key, String tail) {
    Future<Outcome<String>> read = cluster.nodeOf("head").resident().execute(new Command.Get(key));
    cluster.runUntil(() -> cluster.read(
        tail,
        Tail.class,
        it -> it.open.stream().anyMatch(one -> one.command().key().equals(key))));
    return read;
  }

  @Test
  @DisplayName("The answer arrives, and the trace shows it on the lane of the resident's node")
  void arrives() {
    start("tail");
    Future<Outcome<String>> read = get("toy", "tail");
    cluster.tell("test", "tail", new Answer());

    assertThat(cluster.await(read)).isEqualTo(Outcome.ok("toy"));
    assertThat(cluster.trace().lanes()).containsExactly("head", "tail", "test");
  }

  @Test
  @DisplayName("An answer to the resident of an earlier start is not taken for that of a new call")
  void earlierStart() {
    start("tail");
    get("old", "tail");
    cluster.crash("head");
    cluster.restart("head");
    Future<Outcome<String>> read = get("new", "tail");
    cluster.tell("test", "tail", new Answer());
    cluster.tell("test", "tail", new Answer());

    assertThat(cluster.await(read)).isEqualTo(Outcome.ok("new"));
  }

  @Test
  @DisplayName("The answer does not cross a cut link")
  void cut() {
    start("tail");
    Future<Outcome<String>> read = get("toy", "tail");
    cluster.cut("tail", "head");
    cluster.tell("test", "tail", new Answer());
    cluster.runUntil(
        () -> cluster.trace().events().stream().anyMatch(TraceEvent.Dropped.class::isInstance));

    assertThat(read.isComplete()).isFalse();
  }

  @Test
  @DisplayName("A node whose name looks like that of a resident still gets its own messages")
  void similarName() {
    start("head#2");
    Future<Outcome<String>> read = get("toy", "head#2");
    cluster.tell("test", "head#2", new Answer());

    assertThat(cluster.await(read)).isEqualTo(Outcome.ok("toy"));
  }
}
