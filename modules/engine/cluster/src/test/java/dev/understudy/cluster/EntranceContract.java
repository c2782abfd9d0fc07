package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Probe.Message.Keep;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In every world a call into a node ends, and what a node does outside a turn gets one. */
abstract class EntranceContract {
  static final Duration LIMIT = Duration.ofSeconds(50);

  record Toys(List<String> names) {}

  @AutoClose
  Cluster cluster;

  Node athens;

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster().start(Probe::new, "athens", "byzantium");
    athens = cluster.nodeOf("athens");
  }

  final Future<String> neverDone() {
    return athens.begin(never -> {});
  }

  final void inTurn(Runnable action) {
    cluster.await(athens.<Void>begin(done -> {
      action.run();
      done.complete();
    }));
  }

  final void awaitKept(String name, long number) {
    cluster.runUntil(() -> cluster.state(name, Probe.State.class).kept() == number, LIMIT);
  }

  private void end(String name, String how) {
    if (how.equals("crash")) {
      cluster.crash(name);
    } else {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "close"})
  @DisplayName(
      "An open call fails when its node ends, whether a callback waits or it is read later")
  void openCalls(String how) {
    List<Throwable> heard = new CopyOnWriteArrayList<>();
    neverDone().onFailure(heard::add);
    athens.promiseForCaller().future().onFailure(heard::add);
    cluster.read("athens", Probe.class, probe -> neverDone().onFailure(heard::add));
    Future<String> readLater = neverDone();
    Future<String> listenedToLater = neverDone();
    end("athens", how);
    listenedToLater.onFailure(heard::add);
    heard.add(readLater.cause());
    assertThat(heard)
        .hasSize(5)
        .allSatisfy(cause -> assertThat(cause)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("'athens' has crashed or stopped during this call"));
    assertThat(neverDone().cause()).hasMessageContaining("this call has no effect");
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "close"})
  @DisplayName("A caller's chain ends with the node, and the node's own chain does not go on")
  void chains(String how) {
    List<String> ended = new CopyOnWriteArrayList<>();
    inTurn(() -> athens
        .<Void>begin(Promise::complete)
        .compose(first -> neverDone())
        .onComplete(result -> ended.add("own")));
    cluster.pause("athens"); // so that the second call is made on its event loop
    athens
        .<Void>begin(Promise::complete)
        .compose(first -> neverDone())
        .onComplete(result -> ended.add("caller's"));
    cluster.resume("athens");
    inTurn(() -> {});
    end("athens", how);
    assertThat(ended).containsExactly("caller's");
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "close"})
  @DisplayName("A client that ends knows which operation it has not sent, and refuses later ones")
  void client(String how) {
    Client alice = cluster.join("alice", Client.concurrent(Duration.ofHours(1), 10));
    cluster.isolate("alice");
    var puts =
        IntStream.rangeClosed(0, 128).mapToObj(lane -> alice.put("toy", "bear")).toList();
    var chains =
        puts.stream().map(put -> put.compose(outcome -> alice.get("toy"))).toList();
    cluster.await(alice.position());
    end("alice", how);
    assertThat(puts.get(127).result()).isEqualTo(Outcome.unknown("the client has stopped"));
    assertThat(puts.get(128).result()).isEqualTo(Outcome.fail("not sent: the client has stopped"));
    assertThat(chains).allMatch(Future::failed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "close"})
  @DisplayName("A callback that does not expect the end fails no run, and harms no other caller")
  void surprisedCallbacks(String how) {
    neverDone().onComplete(done -> assertThat(done.result()).isNotNull());
    Future<?> other = neverDone().mapEmpty();
    end("athens", how);
    neverDone().mapEmpty().onFailure(cause -> {
      throw new IllegalStateException(cause);
    });
    if (how.equals("crash")) {
      cluster.runFor(Duration.ofMillis(1));
    }
    assertThat(other.failed()).isTrue();
  }

  @Test
  @DisplayName(
      "A bug in the callback of a call that has succeeded fails the run, also after a crash")
  void bugsStillCount() {
    Future<Void> done = athens.begin(Promise::complete);
    cluster.await(done);
    cluster.crash("athens");
    done.onSuccess(result -> InvariantBroken.unless(false, "no bugs", "there is one"));
    assertThatThrownBy(() -> cluster.runFor(Duration.ofMillis(1))).hasMessageContaining("no bugs");
  }

  @Test
  @DisplayName("If a callback crashes its node, the node's next callback does not run")
  void crashInCallback() {
    AtomicInteger later = new AtomicInteger();
    Future<Void> end = athens.begin(never -> {
      athens.<Void>begin(Promise::complete).onSuccess(first -> cluster.crash("athens"));
      athens.<Void>begin(Promise::complete).onSuccess(second -> later.incrementAndGet());
    });
    cluster.runUntil(end::failed, LIMIT);
    cluster.restart("athens"); // waits for its last turn
    assertThat(later).hasValue(0);
  }

  @Test
  @DisplayName("A caller that hears of a crash may restart the node at once")
  void restartInCallback() {
    neverDone().onFailure(down -> cluster.restart("athens"));
    cluster.crash("athens");
    cluster.tell("byzantium", "athens", new Keep(3));
    awaitKept("athens", 3);
  }

  @Test
  @DisplayName("A call before the start fails, and a loop of retries goes on after the start")
  void beforeStart() {
    Probe late = new Probe();
    assertThat(Probes.timer(late, LIMIT).cause()).hasMessageContaining("before it has started");
    assertThatThrownBy(() -> late.send("athens", new Keep(1))).hasMessageContaining("onStart()");
    AtomicInteger attempts = new AtomicInteger();
    Future<Void> retried = retry(late, attempts, Integer.MAX_VALUE);
    cluster.join("late", late);
    cluster.await(retried);
    assertThat(attempts).hasValueBetween(2, 60);
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "close"})
  @DisplayName("A few retries end at once, and endless ones are slowed down")
  void retries(String how) {
    end("athens", how);
    assertThat(retry(athens, new AtomicInteger(), 50).failed()).isTrue();
    AtomicInteger attempts = new AtomicInteger();
    assertThat(retry(athens, attempts, 5000).isComplete()).isFalse();
    attempts.set(5000); // ends the loop
    assertThat(neverDone().failed()).isTrue();
  }

  static Future<Void> retry(Node node, AtomicInteger attempts, int limit) {
    Future<Void> attempt = node.begin(Promise::complete);
    return attempts.incrementAndGet() >= limit
        ? attempt
        : attempt.recover(down -> retry(node, attempts, limit));
  }

  @Test
  @DisplayName("A node remembers neither a finished call nor one for which nobody waits")
  void noLeak() {
    List<WeakReference<Future<?>>> calls = List.of(
        new WeakReference<>(neverDone()),
        new WeakReference<>(athens.<Void>begin(Promise::complete).onComplete(AsyncResult::result)));
    inTurn(() -> {});
    inTurn(() -> {});
    System.gc();
    assertThat(calls).allMatch(call -> call.refersTo(null));
  }

  @Test
  @DisplayName(
      "An idle node's sends outside a turn leave in order, after what it saved before them")
  void sendAndSave() {
    athens.save(new Probe.Number(7));
    IntStream.rangeClosed(1, 3).forEach(number -> athens.send("byzantium", new Keep(number)));
    awaitKept("byzantium", 3);
    assertThat(cluster.state("byzantium", Probe.State.class).log()).containsExactly(1L, 2L, 3L);
    assertThat(DurableBeforeVisible.violation(cluster.trace())).isEmpty();
  }

  @Test
  @DisplayName("An idle node's save outside a turn becomes durable, as it was at the call")
  void saveAlone() {
    List<String> names = new ArrayList<>(List.of("bear"));
    athens.save(new Toys(names));
    names.clear();
    cluster.runUntil(
        () -> cluster.trace().events().stream().anyMatch(TraceEvent.Flushed.class::isInstance),
        LIMIT);
    assertThat(cluster.trace().text()).contains("[bear]");
  }

  @Test
  @DisplayName("A promise that is completed outside a turn reaches the caller of an idle node")
  void completedOutside() {
    Promise<Promise<String>> given = Promise.promise();
    Future<String> call = athens.begin(given::complete);
    inTurn(() -> {});
    given.future().result().complete("bear");
    assertThat(cluster.await(call)).isEqualTo("bear");
  }
}
