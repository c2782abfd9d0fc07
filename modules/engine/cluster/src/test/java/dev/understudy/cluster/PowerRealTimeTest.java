package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In real time the victim may be in the middle of a turn. These tests hold it there. */
@Tag("real-time")
class PowerRealTimeTest extends PowerContract {
  private final AtomicInteger held = new AtomicInteger();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @AfterEach
  void releaseAndClose() {
    released.complete(null);
    cluster.close();
  }

  private void hold() {
    held.incrementAndGet();
    released.join();
  }

  private void awaitHeld(int nodes) {
    cluster.runUntil(() -> held.get() == nodes, LIMIT);
  }

  private void holdAthensInATurn() {
    cluster.await(inTurnOf("athens", it -> it.write("kept")));
    inTurnOf("athens", it -> {
      it.write("unflushed");
      hold();
      it.write("late");
      it.send("storage", new Word("late"));
    });
    awaitHeld(1);
  }

  @Test
  @DisplayName("The rest of the victim's turn has no effect, and its next start waits for it")
  void shotInATurn() {
    holdAthensInATurn();
    order(() -> cluster.end(cluster.begin(new Fault.PowerOff("athens"))));
    cluster.runFor(DOWN);
    assertThat(cluster.isRunning("athens")).isFalse();
    cluster.pause("athens");
    cluster.resume("athens");
    released.complete(null);
    awaitStart("athens", 2);
    cluster.await(inTurnOf("athens", it -> it.write("new")));
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(wordsOf("athens")).containsExactly("kept", "new");
    assertThat(wordsOf("storage")).isEmpty();
    assertThat(cluster.trace().text()).doesNotContain("late");
  }

  @Test
  @DisplayName("A victim that is shot between two messages of a turn does not send the second")
  void shotWhileSending() {
    cluster.crash("storage");
    cluster.listen(event -> {
      if (event instanceof TraceEvent.Dropped) {
        hold();
      }
    });
    inTurnOf("athens", it -> {
      it.send("storage", new Word("dropped"));
      it.send("power", new Word("late"));
    });
    awaitHeld(1);
    order(() -> cluster.reboot("athens", Duration.ZERO));
    released.complete(null);
    awaitStart("athens", 2);
    assertThat(wordsOf("power")).isEmpty();
    assertThat(cluster.trace().text()).doesNotContain("late");
  }

  @Test
  @DisplayName("A crash does not return while one of the victim's messages is being handed over")
  void killWaitsForADelivery() throws InterruptedException {
    Life life = new Probe().instance.life();
    Thread crash = new Thread(life::kill);
    boolean wasAlive = life.unlessKilled(() -> {
      crash.start();
      cluster.runUntil(() -> crash.getState() != Thread.State.RUNNABLE, LIMIT);
      return !life.isKilled();
    });
    crash.join();
    assertThat(wasAlive).isTrue();
    assertThat(life.unlessKilled(() -> true)).isFalse();
  }

  @Test
  @DisplayName("A disk that is lost during a turn is empty at the next start")
  void diskLostInATurn() {
    holdAthensInATurn();
    order(() -> cluster.end(cluster.begin(new Fault.DiskLost("athens"))));
    released.complete(null);
    awaitStart("athens", 2);
    assertThat(wordsOf("athens")).isEmpty();
  }

  @Test
  @DisplayName("A start returns if the node is shot in its first turn, and the next one works")
  void shotWhileStarting() {
    CompletableFuture<Cluster> attached = CompletableFuture.supplyAsync(
        () -> cluster.attach(
            () -> new Machine() {
              @Override
              protected void onStart() {
                hold();
              }
            },
            "delphi"),
        Thread.ofPlatform().daemon()::start);
    awaitHeld(1);
    order(() -> cluster.reboot("delphi", DOWN));
    released.complete(null);
    assertThat(attached).succeedsWithin(LIMIT);
    awaitStart("delphi", 2);
    assertThat(wordsOf("delphi")).isEmpty();
  }

  @Test
  @DisplayName("Two nodes that shoot each other at the same time both come back")
  void duel() {
    List<String> both = List.of("athens", "power");
    both.forEach(name -> inTurnOf(name, it -> {
      hold();
      cluster.reboot(both.get(1 - both.indexOf(name)), DOWN);
    }));
    awaitHeld(2);
    released.complete(null);
    both.forEach(name -> awaitStart(name, 2));
  }

  @Test
  @DisplayName("A shot waits for a restart that is half done, and then hits the new incarnation")
  void shotDuringARestart() throws InterruptedException {
    AtomicInteger created = new AtomicInteger();
    cluster.attach(
        () -> {
          if (created.incrementAndGet() == 2) {
            hold();
          }
          return new Machine();
        },
        "delphi");
    cluster.crash("delphi");
    Thread restart = new Thread(() -> cluster.restart("delphi"));
    Thread shot = new Thread(() -> cluster.crash("delphi"));
    restart.start();
    awaitHeld(1);
    shot.start();
    cluster.runUntil(() -> shot.getState() != Thread.State.RUNNABLE, LIMIT);
    released.complete(null);
    restart.join();
    shot.join();
    assertThat(cluster.nodeOf("delphi").instance.life().isKilled()).isTrue();
  }

  @Test
  @DisplayName("A shutdown waits for the victim's turn, and cancels the start that would follow")
  void shutdownDuringARestart() {
    holdAthensInATurn();
    order(() -> cluster.end(cluster.begin(new Fault.PowerOff("athens"))));
    Future<Void> closed = cluster.shutdown();
    assertThat(closed.isComplete()).isFalse();
    released.complete(null);
    cluster.await(closed);
    assertThat(cluster.nodeOf("athens").instance.dispatcher().handlers()).isNull();
  }

  @Test
  @DisplayName("A node that reboots another during a shutdown continues, and starts nothing")
  void rebootDuringAShutdown() {
    CountDownLatch continued = new CountDownLatch(1);
    inTurnOf("power", it -> {
      hold();
      cluster.reboot("athens", Duration.ZERO);
      cluster.end(cluster.begin(new Fault.PowerOff("storage")));
      continued.countDown();
    });
    awaitHeld(1);
    Future<Void> closed = cluster.shutdown();
    released.complete(null);
    cluster.await(closed);
    assertThat(continued.getCount()).isZero();
    assertThat(starts("athens")).isEqualTo(1);
    assertThat(cluster.nodeOf("storage").instance.dispatcher().handlers()).isNull();
  }
}
