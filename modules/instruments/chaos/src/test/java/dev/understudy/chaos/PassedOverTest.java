package dev.understudy.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PassedOverTest {
  record Order(String what) {}

  record Bill(int price) {}

  static final class Shop extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Order.class, (from, order) -> {
        switch (order.what()) {
          case "json" -> throw new UncheckedIOException(new IOException("no object\nat line 1"));
          case "reply" -> replyWhen(Future.succeededFuture("two").map(Shop::bill));
          case "offload" -> offload(() -> bill("two"), unread -> {});
          case "ask" -> replyWhen(ask("alice", order, Duration.ofMillis(5), Bill.class));
          default -> save(order);
        }
      });
    }

    private static Bill bill(String price) {
      return new Bill(Integer.parseInt(price));
    }
  }

  private static void order(Cluster cluster, String what) {
    cluster.tell("alice", "athens", new Order(what));
  }

  private static Chaos ordering(String what) {
    return Chaos.of(Shop::new, "athens").once("an order", cluster -> order(cluster, what));
  }

  @Test
  @DisplayName("A node's own I/O exception fails no run, and the summary names it and its line")
  void ownInputOutput() {
    Findings findings = ordering("json").search(3);
    findings.assertKept();
    assertThat(findings.summary())
        .startsWith(
            "All 3 runs passed, but not without exceptions.\nPassed over 3 times: 'athens' stops")
        .containsPattern(
            "PassedOverTest.java:\\d+: java.io.UncheckedIOException: .*no object\nEach");
  }

  @Test
  @DisplayName("A failed reply and unread work are named, whether the promise is kept or broken")
  void failedFutures() {
    Findings kept = ordering("reply").always("all is well", cluster -> true).search(2);
    Findings broken = Chaos.seeds(2, "all is well", cluster -> {
      order(cluster.start(Shop::new, "athens"), "offload");
      cluster.runFor(Duration.ofSeconds(1));
      return false;
    });
    String named =
        "Passed over 2 times: .*PassedOverTest.java:\\d+: java.lang.NumberFormatException";
    assertThat(kept.summary()).startsWith("All 2 runs kept").containsPattern(named);
    assertThat(broken.report()).startsWith("2 of 2 runs broke").containsPattern(named);
  }

  @Test
  @DisplayName("A timeout of ask is no exception that was passed over")
  void timeout() {
    assertThat(ordering("ask").search(2).summary()).contains(Violation.NO_EXCEPTION);
  }

  @Test
  @DisplayName("An injected fault of a disk is no exception that was passed over")
  void diskFaults() {
    for (Fault fault : List.of(new Fault.DiskFull("athens", 0), new Fault.SyncFails("athens"))) {
      Findings findings = Chaos.seeds(1, "the disk stops its node", cluster -> {
        cluster.start(Shop::new, "athens").begin(fault);
        order(cluster, "tea");
        return cluster.waitFor(() -> cluster.failure("athens").isPresent(), Duration.ofSeconds(1));
      });
      assertThat(findings.summary()).startsWith("All 1 runs kept").hasLineCount(1);
    }
  }
}
