package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an exception does in a cluster in one process, in virtual and in real time. */
@Isolated("it reads the log, which all clusters share")
abstract class FailuresContract {
  static final Duration LONG = Duration.ofMinutes(1);
  static final String BUG = new InvariantBroken("no debts", "it is -1").getMessage();

  record Go() {}

  record Ping() {}

  record Pong() {}

  record Receipt(String item) {}

  record Anything(Object item) {}

  /** Runs a script in the handler of {@link Go}. */
  static final class Till extends Node {
    volatile Consumer<Till> script = till -> {};

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Go.class, (from, go) -> script.accept(this))
          .on(Ping.class, (from, ping) -> reply(new Pong()))
          .answers(Pong.class, Receipt.class);
    }

    Future<Pong> ping() {
      return ask("bank", new Ping(), LONG, Pong.class);
    }
  }

  /** The shapes of callbacks that count like a handler. */
  static List<Named<Consumer<Till>>> shapes() {
    return List.of(
        named("one callback", till -> till.ping().onSuccess(pong -> bug())),
        named("two callbacks", till -> till.ping().onSuccess(pong -> bug()).onFailure(late -> {})),
        named(
            "a derived future",
            till -> till.ping()
                .compose(pong -> till.ping())
                .map(pong -> 1)
                .onSuccess(one -> bug())
                .onFailure(late -> {})),
        named(
            "a timeout",
            till -> till.ask("nobody", new Ping(), Duration.ofMillis(1), Pong.class)
                .onFailure(late -> bug())),
        named(
            "all, with one callback",
            till -> Future.all(till.ping(), till.ping()).onComplete(all -> bug())),
        named(
            "a map that is read",
            till -> till.ping().map(pong -> bug()).onFailure(cause -> {
              throw new IllegalStateException(cause);
            })),
        named("a map in replyWhen", till -> till.replyWhen(till.ping().map(pong -> bug()))));
  }

  @AutoClose
  Cluster cluster;

  Till till;
  final List<String> log = new CopyOnWriteArrayList<>();
  private final Logger logger = Logger.getLogger(Cluster.class.getName());

  abstract Cluster newCluster();

  static Pong bug() {
    InvariantBroken.unless(false, "no debts", "it is -1");
    return new Pong();
  }

  @BeforeEach
  void start() {
    logger.setFilter(entry -> !log.add(entry.getMessage()));
    cluster = newCluster().start(Till::new, "till", "bank");
    till = cluster.read("till", Till.class, node -> node);
  }

  @AfterEach
  void leaveLog() {
    logger.setFilter(null);
  }

  final void go(Consumer<Till> script) {
    till.script = script;
    cluster.tell("anna", "till", new Go());
  }

  /** Runs until the script has completed the promise, and its turn has ended. */
  private void play(Consumer<Promise<Void>> script) {
    cluster.await(till.<Void>begin(script));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  @DisplayName("An exception in a callback stops the node and fails the run, once")
  void callback(Consumer<Till> shape) {
    go(shape);
    assertThatThrownBy(() -> cluster.runFor(LONG)).hasRootCauseMessage(BUG);
    assertThat(cluster.isRunning("till")).isFalse();
    cluster.runFor(Duration.ZERO);
  }

  @Test
  @DisplayName("Vert.x still swallows the shapes that the manual lists")
  void swallowed() {
    play(done -> till.ping().map(pong -> bug()).onComplete(ignored -> done.complete()));
    play(done -> Future.all(till.ping(), till.ping())
        .onSuccess(all -> bug())
        .onSuccess(all -> done.complete()));
    assertThat(cluster.isRunning("till")).isTrue();
  }

  @Test
  @DisplayName("The turn of a callback that throws sends nothing")
  void halfDoneTurn() {
    go(node -> node.ping().onSuccess(pong -> {
      node.send("bank", new Receipt("tea"));
      bug();
    }));
    assertThatThrownBy(() -> cluster.runFor(LONG)).hasRootCauseMessage(BUG);
    assertThat(cluster.trace().events())
        .noneMatch(
            event -> event instanceof TraceEvent.Sent sent && sent.message() instanceof Receipt);
  }

  @Test
  @DisplayName("An exception in a caller's callback fails the run, but stops no node")
  void callersCallback() {
    cluster.pause("bank");
    Future<Pong> answer = till.ping().onSuccess(pong -> bug()).onFailure(late -> {});
    cluster.resume("bank");
    assertThatThrownBy(() -> cluster.await(answer)).hasRootCauseMessage(BUG);
    cluster.await(till.ping());
  }

  @Test
  @DisplayName("Awaiting a future does not hide the exception of its only callback")
  void awaited() {
    Promise<Void> later = Promise.promise();
    later.future().onSuccess(done -> bug());
    Thread test = Thread.currentThread();
    boolean isRealTime = !cluster.world.isSimulated();
    go(node -> {
      while (isRealTime && test.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait(); // until the test awaits it
      }
      later.complete();
    });
    assertThatThrownBy(() -> cluster.await(later.future())).hasRootCauseMessage(BUG);
  }

  @Test
  @DisplayName("The first of two answers may complete a promise")
  void firstAnswerWins() {
    play(done -> {
      Promise<Pong> first = Promise.promise();
      Future.all(till.ping().onComplete(first), till.ping().onSuccess(first::complete))
          .onSuccess(both -> done.complete());
    });
    assertThat(cluster.isRunning("till")).isTrue();
  }

  @Test
  @DisplayName("A callback that completes a promise again is cut short, and the run goes on")
  void lateAnswer() {
    play(done -> {
      Promise<Void> majority = Promise.promise();
      List<Future<Pong>> answers = List.of(till.ping(), till.ping(), till.ping());
      answers.forEach(answer -> answer.onSuccess(pong -> majority.complete()));
      Future.all(answers).onSuccess(all -> done.complete());
    });
    assertThat(cluster.isRunning("till")).isTrue();
  }

  @Test
  @DisplayName("A callback that the test itself runs is logged, since no call may follow")
  void callbackOfCompleteFuture() {
    Future<Pong> answer = till.ping();
    cluster.await(answer);
    answer.onSuccess(pong -> bug());
    assertThat(log).singleElement().asString().contains("'till'", BUG);
    assertThatThrownBy(() -> cluster.runFor(Duration.ZERO)).hasRootCauseMessage(BUG);
  }

  @Test
  @DisplayName("A message that cannot be sent stops its node, also after a flush")
  void unsendable() {
    go(node -> {
      node.save(new Pong());
      node.send("bank", new Anything(new Object()));
    });
    assertThatThrownBy(() -> cluster.runFor(LONG)).hasMessageContaining("cannot hash");
    assertThat(cluster.isRunning("till")).isFalse();
  }

  @Test
  @DisplayName("A question that cannot be asked is more than a failed future")
  void refusedQuestion() {
    go(node -> node.ask("bank", new Ping(), null, Pong.class).onSuccess(pong -> {}));
    assertThatThrownBy(() -> cluster.runFor(LONG))
        .hasRootCauseInstanceOf(NullPointerException.class);
  }

  @Test
  @DisplayName("A handler's own I/O error stops its node, and the run goes on")
  void ownFile() {
    go(node -> {
      throw new UncheckedIOException(new IOException("no prices"));
    });
    cluster.runUntil(() -> cluster.failure("till").isPresent(), LONG);
    assertThat(cluster.failure("till").orElseThrow()).hasRootCauseMessage("no prices");
  }

  @Test
  @DisplayName("A node may handle the failure of its offloaded work, and a timeout is no bug")
  void handledFailures() {
    play(done -> till.offload(FailuresContract::bug, result -> {
      assertThat(result.cause()).hasMessage(BUG);
      done.complete();
    }));
    play(done -> till.offload(FailuresContract::bug, result -> {
      assertThat(result.result()).isNull();
      done.complete();
    }));
    Promise<Void> over = Promise.promise();
    go(node -> {
      node.replyWhen(Future.failedFuture(new TimeoutException()));
      node.begin(Promise::complete).onComplete(turn -> over.complete());
    });
    cluster.await(over.future());
    assertThat(log).isEmpty();
  }

  @Test
  @DisplayName("A reply that fails on purpose stops no node, and each line draws one warning")
  void refusedReplies() {
    Promise<Void> over = Promise.promise();
    go(node -> {
      for (int i = 0; i < 3; i++) {
        node.replyWhen(Future.failedFuture(new NoSuchElementException("no toy " + i)));
        node.replyWhen(Future.failedFuture(new IllegalStateException("read-only")));
      }
      node.begin(Promise::complete).onComplete(turn -> over.complete());
    });
    cluster.await(over.future());
    assertThat(cluster.isRunning("till")).isTrue();
    assertThat(log)
        .satisfiesExactly(
            line -> assertThat(line).contains("'till'", "NoSuchElementException: no toy 0"),
            line -> assertThat(line).contains("IllegalStateException"));
  }

  @Test
  @DisplayName("A reply that fails with an unsupported operation counts as a bug")
  void unsupportedReply() {
    assertThatThrownBy(() -> {
          go(node -> node.replyWhen(Future.succeededFuture(List.of(1)).map(fixed -> {
            fixed.clear();
            return new Pong();
          })));
          cluster.runUntil(() -> false, LONG);
        })
        .hasRootCauseInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  @DisplayName("A node may read the failure of its offloaded work in a later turn")
  void resultReadLater() {
    play(done -> till.offload(
        () -> Integer.parseInt("seven"),
        first -> till.offload(() -> 8, second -> {
          assertThat(first.cause()).isInstanceOf(NumberFormatException.class);
          done.complete();
        })));
    assertThat(cluster.isRunning("till")).isTrue();
  }

  @Test
  @DisplayName("A timeout of ask is the failure of a future, and not of a node")
  void timeout() {
    assertThatThrownBy(
            () -> cluster.await(till.ask("nobody", new Ping(), Duration.ofMillis(1), Pong.class)))
        .hasMessageStartingWith("the awaited future failed: no answer from nobody")
        .hasCauseInstanceOf(TimeoutException.class);
    assertThat(log).isEmpty();
  }

  @Test
  @DisplayName("What a reader throws reaches its caller as it is")
  void reader() {
    assertThatThrownBy(() -> cluster.read("till", Till.class, node -> bug()))
        .isInstanceOf(InvariantBroken.class);
    cluster.await(till.ping());
  }

  @Test
  @DisplayName("A wait for a node to be down throws what has stopped it")
  void waitForStop() {
    go(node -> bug());
    assertThatThrownBy(() -> cluster.runUntil(() -> !cluster.isRunning("till"), LONG))
        .hasRootCauseMessage(BUG);
  }

  @Test
  @DisplayName("After a repair, a second exception shows as itself")
  void repair() {
    for (String why : List.of("first", "second")) {
      go(node -> {
        throw new IllegalStateException(why);
      });
      assertThatThrownBy(() -> cluster.runFor(LONG)).hasRootCauseMessage(why);
      assertThatThrownBy(() -> cluster.restart("till"))
          .hasMessage("'till' has stopped by itself, and has not crashed: crash it first");
      cluster.crash("till");
      cluster.restart("till");
      till = cluster.read("till", Till.class, node -> node);
      cluster.await(till.ping());
    }
  }
}
