package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("real-time")
@Timeout(120)
class LateSyncRealTimeTest {
  @Test
  @DisplayName(
      "A sync that ends after its Vert.x has closed prints no stack trace, and tells nobody")
  void afterClose() throws InterruptedException {
    Vertx vertx = Vertx.vertx();
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    Semaphore disk = new Semaphore(0);
    List<Object> heard = new CopyOnWriteArrayList<>();
    RealDisk.Machine<Void> slowSync = () -> {
      worker.complete(Thread.currentThread());
      disk.acquireUninterruptibly();
      return null;
    };
    RealDisk.offTheLoop(vertx, slowSync).onComplete(result -> heard.add(result));
    worker.join().setUncaughtExceptionHandler((thread, thrown) -> heard.add(thrown));

    vertx.close().await();
    disk.release();
    worker.join().join();

    assertThat(heard).isEmpty();
  }
}
