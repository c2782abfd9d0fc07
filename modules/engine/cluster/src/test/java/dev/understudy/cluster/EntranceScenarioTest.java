package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Probe.Message.Keep;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.storage.UnsyncedLoss;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntranceScenarioTest extends EntranceContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  @DisplayName("A send and a save during a sync wait for a sync of their own")
  void duringSync() {
    cluster.begin(new Fault.SlowDisk("athens", Duration.ofMillis(100)));
    athens.save(new Probe.Number(1));
    cluster.runFor(Duration.ofMillis(50));
    announceAndSave(2);
    assertDurableOnceHeard(2);
  }

  @Test
  @DisplayName("A turn that a handler has begun waits for the sync of that handler's turn")
  void turnAfterTurn() {
    cluster.begin(new Fault.SlowDisk("athens", Duration.ofMillis(100)));
    athens.begin(first -> {
      athens.save(new Probe.Number(1));
      athens.begin(second -> announceAndSave(2));
    });
    assertDurableOnceHeard(2);
  }

  private void announceAndSave(long number) {
    athens.send("byzantium", new Keep(number));
    athens.save(new Probe.Number(number));
  }

  private void assertDurableOnceHeard(long number) {
    awaitKept("byzantium", number);
    cluster.begin(new Fault.Crash("athens", UnsyncedLoss.ALL));
    cluster.restart("athens");
    assertThat(cluster.state("athens", Probe.State.class).kept()).isEqualTo(number);
  }

  @Test
  @DisplayName("A loop of retries gets one refusal a second, and so reaches its limit")
  void pace() {
    cluster.crash("athens");
    AtomicInteger attempts = new AtomicInteger();
    Future<Void> retried = retry(athens, attempts, 100);
    int atOnce = attempts.get();
    cluster.runFor(Duration.ofSeconds(10));
    assertThat(attempts).hasValue(atOnce + 10);
    cluster.runFor(Duration.ofMillis(500));
    assertThat(retry(athens, new AtomicInteger(), 3).failed())
        .as("another caller")
        .isTrue();
    cluster.runUntil(retried::failed, Duration.ofSeconds(100));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("thorough")
  @DisplayName("A long chain of calls is no loop: it ends without pauses, and overflows no stack")
  void longChain(boolean closes) {
    Future<String> chain = neverDone();
    for (int call = 0; call < 3000; call++) {
      chain = chain.transform(ended -> neverDone());
    }
    if (closes) {
      cluster.close();
    } else {
      cluster.crash("athens");
      cluster.runFor(Duration.ofMillis(500));
    }
    assertThat(chain.cause()).hasMessageContaining("this call has no effect");
  }

  @Test
  @DisplayName("Retries in ever new turns of another node let time pass")
  void retriesOfANode() {
    cluster.crash("athens");
    AtomicInteger attempts = new AtomicInteger();
    retryInTurns(attempts);
    cluster.runFor(Duration.ofSeconds(10));
    assertThat(attempts).hasValueBetween(10, 1100);
  }

  private void retryInTurns(AtomicInteger attempts) {
    if (attempts.incrementAndGet() < 5000) {
      cluster
          .nodeOf("byzantium")
          .begin(turn -> neverDone().onFailure(down -> retryInTurns(attempts)));
    }
  }

  @Test
  @DisplayName(
      "A closed simulation can be read as it was at its end, and frees its nodes for another")
  void afterClose() {
    inTurn(() -> athens.traceRole("leader", 1));
    cluster.close();
    assertThat(cluster.leaders()).containsExactly("athens");
    assertThat(cluster.deploy(new Probe()).cause()).hasMessageContaining("is closed");
    assertThat(cluster.read(Probe.class, Probe::state)).hasSize(2);
    cluster = Cluster.simulated(2).start(() -> athens, "athens");
    cluster.await(athens.<Void>begin(Promise::complete));
  }
}
