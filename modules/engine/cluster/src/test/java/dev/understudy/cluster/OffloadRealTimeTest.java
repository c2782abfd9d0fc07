package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OffloadRealTimeTest {
  private static final Duration LIMIT = Duration.ofSeconds(30); // the machine may be busy

  private static final class Worker extends Node {
    final CompletableFuture<String> result = new CompletableFuture<>();
    private final Supplier<String> job;

    Worker(Supplier<String> job) {
      this.job = job;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      offload(job, done -> result.complete(done.result()));
    }
  }

  @Test
  @DisplayName("One node's blocked job does not delay another node's job")
  void independent() {
    CompletableFuture<String> begun = new CompletableFuture<>();
    CompletableFuture<String> released = new CompletableFuture<>();
    Worker blocked = new Worker(() -> {
      begun.complete("begun");
      return released.join();
    });
    Worker quick = new Worker(() -> "quick");
    try (Cluster cluster = Cluster.local()) {
      try {
        cluster.start(() -> blocked, "athens");
        assertThat(begun).succeedsWithin(LIMIT);
        cluster.start(() -> quick, "byzantium");
        assertThat(quick.result).succeedsWithin(LIMIT).isEqualTo("quick");
        assertThat(blocked.result).isNotDone();
      } finally {
        released.complete("released");
      }
      assertThat(blocked.result).succeedsWithin(LIMIT).isEqualTo("released");
    }
  }

  @Test
  @DisplayName("A job that outlives its node's event loop ends without an exception")
  void outlives() throws InterruptedException {
    CompletableFuture<Thread> begun = new CompletableFuture<>();
    CompletableFuture<String> released = new CompletableFuture<>();
    CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    Worker late = new Worker(() -> {
      begun.complete(Thread.currentThread());
      return released.join();
    });
    try (Cluster cluster = Cluster.local()) {
      cluster.start(() -> late, "athens");
      assertThat(begun).succeedsWithin(LIMIT);
    }
    Thread thread = begun.join();
    thread.setUncaughtExceptionHandler((same, thrown) -> uncaught.complete(thrown));
    released.complete("released");
    thread.join(LIMIT.toMillis());
    assertThat(thread.isAlive()).isFalse();
    assertThat(uncaught).isNotDone();
    assertThat(late.result).isNotDone();
  }
}
