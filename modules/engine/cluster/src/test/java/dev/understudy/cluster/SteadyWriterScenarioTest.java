package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.SteadyWriter.Receipt;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SteadyWriterScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  record Copy(Command command) {}

  record Lead() {}

  /** Keeps its data in memory only, and passes each write on after a second. */
  static class Store extends Node {
    private final KeyValueStore data = new KeyValueStore();

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Request.class, this::onRequest)
          .on(Copy.class, (peer, copy) -> data.apply(copy.command()))
          .on(Lead.class, (operator, lead) -> traceRole("leader", 1));
    }

    void onRequest(String client, Request request) {
      reply(new Done(request.sequence(), data.apply(request.command())));
      Copy copy = new Copy(request.command());
      setTimer(client + request.sequence(), SECOND, () -> peers().forEach(it -> send(it, copy)));
    }
  }

  private final Cluster cluster = Cluster.simulated(1);

  @AfterEach
  void close() {
    cluster.close();
  }

  private SteadyWriter writeToByzantium() {
    cluster.start(Store::new, "athens", "byzantium");
    cluster.join("alice", new Client("byzantium"));
    SteadyWriter alice = SteadyWriter.start(cluster, "alice");
    cluster.runFor(SECOND.multipliedBy(3));
    return alice;
  }

  @Test
  @DisplayName("Exactly the writes that a crashed member had not passed on are lost")
  void lost() {
    SteadyWriter alice = writeToByzantium();
    Duration passedOn = cluster.now().minus(SECOND);
    cluster.crash("byzantium");
    List<Receipt> late = alice.receipts().stream()
        .filter(receipt -> receipt.acknowledged().compareTo(passedOn) > 0)
        .toList();
    assertThat(late).hasSizeBetween(15, 20);
    assertThat(alice.lost()).isEqualTo(late);
  }

  @Test
  @DisplayName("A write that the asked member only has not received yet is not lost")
  void catchingUp() {
    assertThat(writeToByzantium().lost()).isEmpty();
  }

  @Test
  @DisplayName("An idle writer writes just as often as it is told")
  void idle() {
    SteadyWriter alice = SteadyWriter.idle(cluster.start(Store::new, "athens"), "alice");
    alice.write(2);
    cluster.runFor(SECOND);
    assertThat(alice.tryWrite(1, SECOND)).isOne();
    assertThat(alice.receipts())
        .extracting(Receipt::key)
        .containsExactly("alice/1", "alice/2", "alice/3");
    assertThatThrownBy(() -> alice.write(-1)).hasMessageContaining("at least 0 writes");
  }

  @Test
  @DisplayName("It gives up at its timeout, and a later answer brings no receipt")
  void givesUp() {
    SteadyWriter alice = SteadyWriter.idle(cluster.start(Store::new, "athens"), "alice");
    cluster.hold("athens", Done.class);
    Duration start = cluster.now();
    assertThat(alice.tryWrite(5, SECOND)).isZero();
    assertThat(cluster.now().minus(start).toMillis()).isBetween(1000L, 1010L);
    assertThatThrownBy(() -> alice.write(3)).hasMessageContainingAll("0 of 3", "tryWrite", "10 s");
    cluster.heal();
    alice.write(1);
    assertThat(alice.receipts()).extracting(Receipt::key).containsExactly("alice/3");
  }

  @Test
  @DisplayName("A key with another value is lost")
  void replaced() {
    SteadyWriter alice = writeToByzantium();
    cluster.await(cluster.client("bob").put("alice/2", "other"));
    assertThat(alice.lost()).extracting(Receipt::key).containsExactly("alice/2");
  }

  @Test
  @DisplayName("It gives no count while two members lead, a partition lasts or nobody answers")
  void cannotTell() {
    SteadyWriter alice = writeToByzantium();
    alice.stop();
    cluster.partition("athens", "byzantium");
    assertThatThrownBy(alice::lost).hasMessageContainingAll("cut off", "End the faults");
    cluster.heal();
    cluster.members().forEach(member -> cluster.tell("operator", member, new Lead()));
    cluster.runFor(SECOND);
    assertThatThrownBy(alice::lost).hasMessageContaining("each take themselves for the leader");
    cluster.members().forEach(cluster::crash);
    assertThatThrownBy(alice::lost).hasMessageContaining("the read of alice/1 ends with");
  }

  @Test
  @DisplayName("A refused write gets no receipt, and time passes although there is no pause")
  void refused() {
    cluster.start(
        () -> new Store() {
          @Override
          void onRequest(String client, Request request) {
            reply(new Rejected(request.sequence(), "read-only"));
          }
        },
        "athens");
    SteadyWriter alice = SteadyWriter.start(cluster, "alice", Duration.ZERO);
    cluster.runFor(SECOND);
    assertThat(alice.receipts()).isEmpty();
    assertThat(cluster.trace().calls()).hasSizeBetween(15, 21);
  }

  @Test
  @DisplayName("It stops when it is told to, and a second writer of the client takes new keys")
  void twice() {
    SteadyWriter first = writeToByzantium();
    SteadyWriter second = SteadyWriter.start(cluster, "alice");
    cluster.runFor(SECOND);
    first.stop();
    cluster.runFor(SECOND);
    List<Receipt> all = first.receipts();
    cluster.runFor(SECOND);
    assertThat(first.receipts()).isEqualTo(all);
    assertThat(second.receipts())
        .hasSizeGreaterThan(45)
        .extracting(Receipt::key)
        .doesNotContainAnyElementsOf(all.stream().map(Receipt::key).toList());
  }

  @Test
  @DisplayName("It refuses to start before the members, or as the auditor")
  void mistakes() {
    assertThatThrownBy(() -> SteadyWriter.start(cluster, "alice"))
        .hasMessageContaining("start the members first");
    assertThatThrownBy(() -> SteadyWriter.start(cluster, SteadyWriter.AUDITOR))
        .hasMessageContaining("give another name");
  }
}
