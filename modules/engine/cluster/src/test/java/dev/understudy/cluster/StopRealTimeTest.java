package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node answers in {@code stop()} reaches its callers, and only the other calls fail. */
@Tag("real-time")
@Timeout(300)
class StopRealTimeTest {
  private static final Duration LIMIT = Duration.ofSeconds(50);

  enum Ending {
    UNDEPLOY,
    CRASH,
    CRASH_BY_A_NODE,
    CLOSE,
    SHUTDOWN
  }

  /** A long poll. */
  static final class News extends Node {
    final List<Promise<String>> waiting = new CopyOnWriteArrayList<>();
    volatile Callable<Future<?>> atStop = () -> Future.succeededFuture(answerAll());
    boolean savesAtEndOfTurn;

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void endOfTurn() {
      if (savesAtEndOfTurn) {
        save(new Probe.Number(1));
      }
    }

    Future<String> next() {
      Promise<String> promise = promiseForCaller();
      waiting.add(promise);
      return promise.future();
    }

    Future<String> nextDurable() {
      return begin(waiting::add);
    }

    boolean answerAll() {
      waiting.forEach(promise -> promise.complete("no news"));
      return true;
    }

    Future<?> answerLater() {
      return vertx.timer(20).map(due -> answerAll());
    }

    @Override
    public Future<?> stop() throws Exception {
      super.stop();
      return atStop.call();
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.local().start(Probe::new, "athens");

  private final News news = cluster.join("news", new News());

  private void end(Ending how) {
    cluster.await(news.<Void>begin(Promise::complete));
    switch (how) {
      case UNDEPLOY -> cluster.await(cluster.undeploy(news));
      case CRASH -> cluster.crash("news");
      case CRASH_BY_A_NODE -> {
        Future<?> last = news.begin(never -> {}).otherwiseEmpty();
        cluster.nodeOf("athens").begin(turn -> cluster.crash("news"));
        cluster.await(last);
      }
      case CLOSE -> cluster.close();
      case SHUTDOWN -> cluster.shutdown().await();
    }
  }

  private static Future<String> heard(Future<String> call) {
    return call.otherwise(Throwable::getMessage);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The answers of stop() arrive however the node ends, and then the other calls fail")
  void answers(Ending how) {
    Future<String> unanswered = heard(news.<String>promiseForCaller().future());
    List<Future<String>> calls =
        List.of(heard(news.next()), heard(news.nextDurable()), news.next());
    end(how);
    assertThat(calls).extracting(Future::result).containsOnly("no news");
    assertThat(unanswered.result()).contains("has crashed or stopped during this call");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A stop() may take its time, and new calls are refused meanwhile")
  void answersLater(Ending how) {
    Future<String> readMeanwhile = news.next();
    List<String> meanwhile = new CopyOnWriteArrayList<>();
    news.atStop = () -> {
      Thread caller = new Thread(() -> {
        meanwhile.add("complete: " + readMeanwhile.isComplete());
        meanwhile.add(news.nextDurable().cause().getMessage());
      });
      caller.start();
      caller.join();
      return news.answerLater();
    };
    Future<String> call = heard(news.nextDurable());
    end(how);
    assertThat(List.of(call.result(), readMeanwhile.result())).containsOnly("no news");
    assertThat(meanwhile).first().isEqualTo("complete: false");
    assertThat(meanwhile).last().asString().contains("this call has no effect");
  }

  @Test
  @DisplayName("A guest answers in its stop() too")
  void guest() {
    News inside = new News();
    Node host = cluster.join("host", new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of().hosts("news", inside, role -> {});
      }
    });
    Future<String> call = heard(inside.next());
    cluster.await(cluster.undeploy(host));
    assertThat(call.result()).isEqualTo("no news");
  }

  @Test
  @DisplayName("An answer to begin is withheld if stop() saves, because no flush follows")
  void savesInStop() {
    news.atStop = () -> {
      news.answerAll();
      news.save(new Probe.Number(1));
      return Future.succeededFuture();
    };
    Future<String> call = heard(news.nextDurable());
    end(Ending.UNDEPLOY);
    assertThat(call.result()).contains("may or may not have taken effect");
  }

  @Test
  @DisplayName("An answer to begin is withheld if the crash has come before the flush")
  void crashBeforeFlush() {
    Future<String> call = heard(news.begin(promise -> {
      news.waiting.add(promise);
      news.save(new Probe.Number(1));
      cluster.crash("news");
    }));
    assertThat(cluster.await(call)).contains("may or may not have taken effect");
  }

  @ParameterizedTest
  @CsvSource({"false, no news", "true, may or may not have taken effect"})
  @DisplayName(
      "After a crash within a turn, an answer to begin arrives unless that turn would save")
  void crashInTurn(boolean savesAtEndOfTurn, String answer) {
    cluster.pause("news"); // so that both calls share a turn
    Future<String> call = heard(news.begin(promise -> {
      news.waiting.add(promise);
      news.savesAtEndOfTurn = savesAtEndOfTurn;
      cluster.crash("news");
    }));
    news.begin(never -> {});
    cluster.resume("news");
    assertThat(cluster.await(call)).contains(answer);
  }

  @Test
  @DisplayName("If stop() throws, the open calls still fail")
  void stopThrows() {
    news.atStop = () -> {
      throw new IllegalStateException("no goodbye");
    };
    Future<String> call = heard(news.next());
    cluster.await(cluster.undeploy(news).otherwiseEmpty());
    assertThat(call.result()).contains("has crashed or stopped during this call");
  }

  @Test
  @DisplayName("A node that stops by itself gets no stop(), so its calls fail in that turn")
  void stopsByItself() {
    Future<String> call = heard(news.next());
    news.begin(turn -> {
      throw new UncheckedIOException(new IOException("the disk is gone"));
    });
    cluster.runUntil(() -> cluster.failure("news").isPresent(), LIMIT);
    String afterThatTurn = cluster.read("news", News.class, node -> call.result());
    assertThat(afterThatTurn).contains("during this call");
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A call that stop() waits for ends at once, unless stop() has answered it")
  void drains(Ending how) {
    Future<String> answered = news.next();
    Future<String> answeredDurably = news.nextDurable();
    Future<String> inFlight = news.begin(never -> {});
    Promise<Boolean> hasEndedInNextTask = Promise.promise();
    news.atStop = () -> {
      Future<?> drained = Future.join(answered, answeredDurably, inFlight).otherwiseEmpty();
      news.answerAll();
      Vertx.currentContext().runOnContext(next -> hasEndedInNextTask.complete(inFlight.failed()));
      return Future.all(drained, hasEndedInNextTask.future());
    };
    end(how);
    assertThat(hasEndedInNextTask.future().await()).isTrue();
    assertThat(answered.result()).isEqualTo("no news");
    assertThat(answeredDurably.result()).isEqualTo("no news");
  }

  @Test
  @DisplayName("An answer to begin is also withheld if a stop() that waits for the call saves")
  void drainsAndSaves() {
    Future<String> call = news.nextDurable();
    news.atStop = () -> {
      Future<String> drained = heard(call);
      news.answerAll();
      news.save(new Probe.Number(1));
      return drained;
    };
    end(Ending.CRASH);
    assertThat(call.cause()).hasMessageContaining("may or may not have taken effect");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A stop() that waits for an open call indirectly goes on in the end, with a warning")
  void waitsForItsCall() {
    Logger log = Logger.getLogger(Node.class.getName());
    List<String> warnings = new CopyOnWriteArrayList<>();
    Handler reader = new StreamHandler() {
      @Override
      public synchronized void publish(LogRecord entry) {
        warnings.add(entry.getMessage());
      }
    };
    Future<String> call = heard(news.next());
    news.atStop = () -> call;
    News uncalled = cluster.join("uncalled", new News());
    uncalled.atStop = () -> call;
    log.addHandler(reader);
    try {
      cluster.undeploy(uncalled);
      cluster.runUntil(() -> uncalled.endOfLife().isComplete(), LIMIT); // so its time is up first
      end(Ending.CRASH);
    } finally {
      log.removeHandler(reader);
    }
    assertThat(call.result()).contains("has crashed or stopped during this call");
    assertThat(warnings)
        .anyMatch(it -> it.startsWith("The stop() of 'news' has not finished within 10 s"))
        .noneMatch(it -> it.contains("'uncalled'"));
  }
}
