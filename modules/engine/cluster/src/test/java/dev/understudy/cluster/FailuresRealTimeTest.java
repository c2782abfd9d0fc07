package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("real-time")
@Timeout(600)
class FailuresRealTimeTest extends FailuresContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @Test
  @DisplayName("A callback that keeps failing is logged each time, and fails one call")
  void repeats() {
    Future<Pong> answer = till.ping();
    cluster.await(answer);
    for (int i = 0; i < 3; i++) {
      answer.onSuccess(pong -> bug());
    }
    assertThat(log).hasSize(3);
    assertThatThrownBy(() -> cluster.runFor(Duration.ZERO))
        .hasMessage("a callback failed: " + BUG + " [node 'till']");
    cluster.runFor(Duration.ZERO);
  }

  @Test
  @DisplayName("A failure for which nobody waited is thrown even by a wait whose condition holds")
  void beforeTheWait() throws InterruptedException {
    CountDownLatch stopped = new CountDownLatch(1);
    till.endOfLife().onComplete(end -> stopped.countDown());
    go(node -> bug());
    stopped.await();
    assertThat(log).singleElement().asString().startsWith("'till' stops after an exception");
    assertThatThrownBy(() -> cluster.runUntil(() -> true, LONG)).hasRootCauseMessage(BUG);
  }

  @ParameterizedTest
  @ValueSource(strings = {"call", "chain", "start"})
  @DisplayName("A wait that finds its future complete still throws what a running callback throws")
  void callbackIsRunning(String of) throws InterruptedException {
    CompletableFuture<Till> next = new CompletableFuture<>();
    CountDownLatch isRunning = new CountDownLatch(1);
    AtomicBoolean hasReturned = new AtomicBoolean();
    Thread test = Thread.currentThread();
    cluster.pause("bank");
    Future<?> future = switch (of) {
      case "call" -> till.ping();
      case "chain" -> till.ping().compose(pong -> till.ping());
      default -> cluster.startAsync(next::join, "shop");
    };
    future.onSuccess(result -> {
      isRunning.countDown();
      while (test.getState() != Thread.State.TIMED_WAITING && !hasReturned.get()) {
        Thread.onSpinWait(); // until the test awaits it
      }
      bug();
    });
    next.complete(new Till());
    cluster.resume("bank");
    isRunning.await();
    Throwable thrown = catchThrowable(() -> cluster.await(future));
    hasReturned.set(true);
    assertThat(thrown).hasRootCauseMessage(BUG);
  }
}
